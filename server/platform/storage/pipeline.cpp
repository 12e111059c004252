#include "platform/storage/databaseprivate.h"

#include "base/try.h"

#include <QScopeGuard>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

bool keepsReadsAhead(const QString &sql)
{
    return sql.startsWith("SELECT"_L1) || sql == "BEGIN"_L1;
}

bool mayWaitForRow(const QString &sql)
{
    return keepsReadsAhead(sql) ? sql.contains("{forupdate}"_L1) : !sql.startsWith("SET"_L1);
}

} // namespace

Error Database::Private::outdated()
{
    doomed = inTransaction;
    return failed(SqlFailure::Conflict);
}

Result<void> Database::Private::defer(Queued write)
{
    constexpr std::size_t maxDeferred = 12;
    readsAhead.clear();
    if (isPipelined && inTransaction && deferred.size() < maxDeferred && std::ranges::none_of(write.values, &SqlValue::hasNul)) {
        TRY(requireAllowed(write.sql));
        deferred.push_back(std::move(write));
        return {};
    }
    const Running running = TRY(execute(write.sql, write.values, false));
    return write.isGuard && running.statement().next() ? tl::unexpected(outdated()) : Result<void>();
}

Result<void> Database::Private::sendDeferred()
{
    return deferred.empty() ? Result<void>() : execute(u"SELECT 1"_s, {}, true).map([](const Running &) {});
}

std::optional<Database::Private::Running> Database::Private::takeReadAhead(const QString &sql, const SqlValues &values)
{
    if (!keepsReadsAhead(sql))
        readsAhead.clear();
    const auto found = std::ranges::find_if(readsAhead, [&](const Queued &each) { return each.sql == sql && each.values == values; });
    if (found == readsAhead.end())
        return std::nullopt;
    const auto erasing = qScopeGuard([&] { readsAhead.erase(found); }); // GCC 12 reports a local optional as uninitialised
    return std::move(found->running);
}

Result<Database::Private::Running> Database::Private::executeWithQueued(const QString &sql, const SqlValues &values)
{
    std::list<Queued> batch = std::exchange(deferred, {});
    const bool restoresAutocommit = !inTransaction && !batch.empty();
    const auto own = batch.insert(batch.end(), {sql, values});
    if (hasReadsToSend())
        batch.splice(batch.end(), readsAhead);
    statementCount.fetch_add(std::ssize(batch) - 1, std::memory_order_relaxed);
    if (options.kind == DatabaseKind::Mysql)
        protectMariadbBatch(batch);
    const auto watched = watchCommit(sql);
    if (const auto done = sendBatch(batch).and_then([&] { return receiveBatch(batch); }); !done) {
        const auto &first = batch.front().running;
        if (restoresAutocommit && (!batch.back().running || first->statement().error().isValid()))
            close();
        return tl::unexpected(done.error());
    }
    readsAhead.splice(readsAhead.end(), batch, std::next(own), batch.end());
    return *std::move(own->running);
}

void Database::Private::protectMariadbBatch(std::list<Queued> &batch)
{
    // If each statement waited for its own lock timeout, a frozen node could take a lock long after it froze.
    bool followsLock = false;
    for (auto each = batch.begin(); each != batch.end(); ++each) {
        if (std::exchange(followsLock, mayWaitForRow(each->sql)) && std::ranges::any_of(each, batch.end(), mayWaitForRow, &Queued::sql))
            batch.insert(each, {u"SET innodb_lock_wait_timeout=IF(@@error_count > 0, 0, @@innodb_lock_wait_timeout)"_s});
    }
    // After a deadlock, MariaDB has ended the transaction and would autocommit the rest of the batch.
    if (inTransaction && !std::exchange(isAutocommitOff, true))
        batch.push_front({u"SET autocommit=0"_s});
}

Result<void> Database::Private::sendBatch(std::list<Queued> &batch)
{
    for (Queued &each : batch) {
        auto statement = TRY(prepare(each.sql));
        each.running.emplace(std::move(statement), WriterQueue::Turn{});
    }
    for (const Queued &each : batch) {
        if (Statement &statement = each.running->statement();
            !statement.send(each.values, {&each == &batch.front(), &each == &batch.back()})) {
            const Error error = failed(statement.error(), each.sql);
            close(); // responses are still in flight
            return tl::unexpected(error);
        }
    }
    return {};
}

Result<void> Database::Private::receiveBatch(const std::list<Queued> &batch)
{
    const Queued *culprit = nullptr;
    for (const Queued &each : batch) {
        Statement &statement = each.running->statement();
        const bool isDone = statement.receive({&each == &batch.front(), &each == &batch.back()});
        if (!isDone && classify(options.kind, statement.error()) == SqlFailure::ConnectionLost)
            return tl::unexpected(failed(statement.error(), each.sql));
        if (!culprit && (!isDone || (each.isGuard && statement.next())))
            culprit = &each;
    }
    if (!culprit)
        return {};
    const QSqlError &error = culprit->running->statement().error();
    return tl::unexpected(error.isValid() ? failed(error, culprit->sql) : outdated());
}

} // namespace mdash
