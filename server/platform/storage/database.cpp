#include "platform/storage/database.h"

#include "base/computation.h"
#include "base/try.h"
#include "platform/storage/databaseprivate.h"
#include "platform/storage/drivers/serverhandle.h"
#include "platform/storage/idletimeout.h"
#include "platform/storage/interruptibleread.h"
#include "platform/storage/serverchoice.h"

#include <QRandomGenerator>
#include <QScopedValueRollback>
#include <QThread>

#include <bit>
#include <poll.h>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

constexpr int maxAttempts = 5;
constexpr int maxLockAttempts = 3; // together, they outlast the locks of a frozen node

/// Of a table without statistics PostgreSQL takes any index that begins with the organisation, reads all its rows for each one that is
/// asked for, and keeps that plan. Autovacuum ends this only a minute later: too late for a first import.
bool hasDoubledYoungTable(qint64 lastId, qint64 newRows)
{
    const auto doubled = static_cast<qint64>(std::bit_floor(static_cast<quint64>(std::clamp<qint64>(lastId, 0, 8'192))));
    return doubled >= 64 && doubled > lastId - newRows;
}

} // namespace

Database::Database(std::unique_ptr<Private> state) : d(std::move(state)) {}

Database::~Database()
{
    d->close();
}

Result<std::unique_ptr<Database>> Database::open(const DatabaseOptions &options)
{
    auto state = std::make_unique<Private>(options);
    auto connection = openChosenServer(options, state->name);
    if (!connection) {
        const SqlFailure failure = connection.error().failure;
        const bool isFinal = failure == SqlFailure::Refused || failure == SqlFailure::Damaged;
        return fail(isFinal ? ErrorCode::InvalidInput : ErrorCode::Unavailable, connection.error().sentence,
                    isFinal ? databaseRefused : u"database.unavailable"_s);
    }
    state->use(*connection);
    return std::unique_ptr<Database>(new Database(std::move(state)));
}

const Dialect &Database::dialect() const
{
    return d->dialect;
}

Result<qint64> Database::execute(const QString &sql, const SqlValues &values)
{
    return d->execute(sql, values, false).map([](const auto &running) {
        return running.statement().rowsAffected();
    });
}

Result<qint64> Database::insert(const QString &sql, const SqlValues &values)
{
    const bool returnsId = d->dialect.returnsInsertedId();
    const auto id =
        d->execute(returnsId ? sql + " RETURNING id"_L1 : sql, values, false).and_then([&](const auto &running) -> Result<qint64> {
            if (!returnsId)
                return running.statement().lastInsertId();
            if (!running.statement().next())
                return fail(ErrorCode::Internal, u"the database returned no id for a new row"_s);
            return running.statement().integer(0);
        });
    if (!id || d->options.kind != DatabaseKind::Postgres || !hasDoubledYoungTable(*id, 1))
        return id;
    const auto analysed = run(u"ANALYZE (SKIP_LOCKED) "_s + sql.section(u' ', 2, 2)); // INSERT INTO name …
    return analysed || !d->inTransaction ? id : tl::unexpected(analysed.error());
}

Result<void> Database::noteGrowth(const QString &table, qint64 rows)
{
    if (d->options.kind != DatabaseKind::Postgres || rows == 0)
        return {};
    const auto lastId = TRY(selectOne(u"SELECT MAX(id) FROM "_s + table, {}, [](const Row &row) { return row.integer(0); }));
    return hasDoubledYoungTable(lastId.value_or(0), rows) ? run(u"ANALYZE (SKIP_LOCKED) "_s + table) : Result<void>();
}

Result<void> Database::writeUnlessLocked(const QString &table, const std::function<Result<void>()> &write)
{
    DatabaseGate *const gate = d->options.gate.get();
    if (gate && !gate->lockedTables.mayTry(table, std::chrono::steady_clock::now()))
        return tl::unexpected(toError(SqlFailure::LockTimeout));
    auto written = write();
    if (gate)
        gate->lockedTables.record(table, !written && d->lastFailure == SqlFailure::LockTimeout, std::chrono::steady_clock::now());
    return written;
}

bool Database::hasMissedTable() const
{
    return d->hasMissedTable;
}

Result<bool> Database::insertIfAbsent(const QString &table, const QStringList &columns, const SqlValues &values)
{
    // MySQL counts a row that is left alone as one row, so there the unique index itself has to tell.
    const bool isMysql = d->options.kind == DatabaseKind::Mysql;
    if (const auto sent = isMysql ? d->sendDeferred() : Result<void>(); !sent) // their conflicts are not this row's
        return tl::unexpected(sent.error());
    const bool wasDoomed = d->doomed;
    const auto done = execute(isMysql ? d->dialect.insert(table, columns) : d->dialect.insertIfAbsent(table, columns, {}), values);
    if (!done && isMysql && d->lastFailure == SqlFailure::Conflict) {
        d->doomed = wasDoomed;
        return false;
    }
    return done.map([](qint64 rows) { return rows > 0; });
}

Result<void> Database::executePublishing(const ClusterEvent &event, const QString &sql, const SqlValues &values)
{
    return transact([&](Transaction &transaction) {
        transaction.publish(event.topic, event.payload);
        return defer(sql, values);
    });
}

Result<void> Database::run(const QString &sql)
{
    return d->run(sql);
}

Result<void> Database::defer(const QString &sql, SqlValues values)
{
    return d->defer({sql, std::move(values)});
}

Result<void> Database::deferGuard(const QString &sql, SqlValues values)
{
    return d->defer({sql, std::move(values), true});
}

void Database::readAhead(const std::function<void()> &reads)
{
    d->readsAhead.clear();
    const QScopedValueRollback noting(d->isNotingReads, true);
    if (reads && d->isPipelined)
        reads();
}

bool Database::isPipelined() const
{
    return d->isPipelined;
}

Result<void> Database::forEach(const QString &sql, const SqlValues &values, const std::function<void(const Row &)> &read)
{
    if (d->isNotingReads) {
        if (std::ranges::none_of(values, &SqlValue::hasNul))
            d->readsAhead.push_back({sql, values});
        return {};
    }
    const bool repeatable = sql.startsWith("SELECT"_L1);
    const bool mayStop = repeatable && !d->inTransaction;
    const auto withinLimits = [&] { return mayStop ? Computation::withinLimits() : Result<void>(); };
    TRY(withinLimits());
    const auto running = d->execute(sql, values, repeatable);
    if (!running)
        return tl::unexpected(running.error());
    Statement &statement = running->statement();
    const Row row(statement);
    const auto next = [&] {
        const InterruptibleRead interruptible(mayStop);
        return statement.next();
    };
    while (withinLimits() && next())
        read(row);
    TRY(withinLimits());
    if (statement.error().isValid())
        return tl::unexpected(d->failed(statement.error(), sql));
    return {};
}

void Database::shareReadsSince(std::optional<SharedReads::Instant> arrival)
{
    d->sharesReadsSince = arrival;
    if (arrival)
        d->sharingBegan = std::chrono::steady_clock::now();
}

bool Database::isSharingReads() const
{
    return d->sharesReadsSince && !d->inTransaction;
}

SharedReads::CachedResult Database::findShared(const QString &sql, const SqlValues &values) const
{
    return isSharingReads() ? d->options.sharedReads->find(sql, values, *d->sharesReadsSince) : nullptr;
}

void Database::share(const QString &sql, const SqlValues &values, std::any answer)
{
    if (isSharingReads() && !d->isNotingReads)
        d->options.sharedReads->put(sql, values, d->sharingBegan, std::move(answer));
}

bool Database::waitBeforeRetry(int attempt)
{
    if (d->isDryRun)
        return false;
    const bool transient = d->lastFailure == SqlFailure::Transient || d->lastFailure == SqlFailure::StalePlan;
    const bool lost = d->lastFailure == SqlFailure::ConnectionLost && attempt == 1 && !d->committing && d->backoff.mayTry();
    d->committing = false;
    d->needsMoreTime = lost && d->options.origin.isEmpty() && d->mayHaveTimedOut();
    if (d->lastFailure == SqlFailure::LockTimeout && attempt < maxLockAttempts) {
        endAbandonedTransactions(*this);
        return true;
    }
    if (attempt >= maxAttempts || !(transient || lost))
        return false;
    if (transient)
        QThread::msleep(QRandomGenerator::global()->bounded(5, 20) * static_cast<unsigned long>(attempt));
    return true;
}

Result<void> Database::ping()
{
    const auto readOnly = selectOne("SELECT "_L1 + d->dialect.isReadOnly(), {}, [](const Row &row) { return row.truth(0); });
    if (!readOnly)
        return tl::unexpected(readOnly.error());
    const bool isReadOnly = readOnly->value_or(false);
    const bool isKnownReadOnly = d->options.succession && d->options.succession->obstacle() == SqlFailure::ReadOnly;
    if (isReadOnly == isKnownReadOnly)
        return {};
    d->close();
    return d->options.succession ? d->ensureOpen() : tl::unexpected(d->failed(SqlFailure::ReadOnly));
}

void Database::confirmServer()
{
    const auto inUse = d->options.succession ? d->options.succession->serverInUse() : std::nullopt;
    if (!inUse || !d->connection.isValid() || d->isOutdated())
        return;
    if (inUse->identity.isEmpty()) // the statement would fail, and with it a transaction
        d->options.succession->confirm();
    else
        mdash::confirmServer(d->connection, d->options);
}

Result<void> Database::listen(const QString &channel)
{
    return run("LISTEN "_L1 + channel);
}

Result<std::vector<QByteArray>> Database::takeNotifications()
{
    std::vector<QByteArray> payloads;
    if (d->connection.isValid() && mdash::takeNotifications(d->connection, payloads))
        return payloads;
    d->close();
    return tl::unexpected(d->failed(SqlFailure::ConnectionLost));
}

int Database::socket() const
{
    return d->socket;
}

qint64 Database::announcedServerProcess() const
{
    return d->connection.isValid() ? announcedProcessOf(d->connection) : 0;
}

bool Database::isConnected() const
{
    pollfd closed{.fd = d->socket, .events = POLLRDHUP, .revents = 0};
    return d->options.kind == DatabaseKind::Sqlite || (d->socket >= 0 && !d->isOutdated() && ::poll(&closed, 1, 0) <= 0);
}

std::shared_ptr<const std::atomic<qint64>> Database::awaitedStatement() const
{
    return d->awaited;
}

int Database::openings() const
{
    return d->openings;
}

QString Database::lastDriverText() const
{
    return d->lastDriverText;
}

qint64 Database::statementCount() const
{
    return d->statementCount.load(std::memory_order_relaxed);
}

std::chrono::nanoseconds Database::statementTime() const
{
    return std::chrono::nanoseconds(d->statementNanoseconds.load(std::memory_order_relaxed));
}

} // namespace mdash
