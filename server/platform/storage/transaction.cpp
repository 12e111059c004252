#include "platform/storage/databaseprivate.h"

#include "base/try.h"
#include "platform/storage/drivers/driver.h"
#include "platform/storage/idletimeout.h"

#include <QScopedValueRollback>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

QString beginStatementFor(const DatabaseOptions &options, bool isPreparing)
{
    if (options.kind == DatabaseKind::Sqlite)
        return u"BEGIN IMMEDIATE"_s;
    if (options.kind == DatabaseKind::Mysql || isPreparing)
        return u"BEGIN"_s;
    // A pooler may run the transaction in a session that has none of our settings.
    return u"BEGIN ISOLATION LEVEL READ COMMITTED; SELECT "_s + postgresTimeouts(options, SettingScope::Transaction);
}

} // namespace

bool Database::Private::mayHaveTimedOut() const
{
    return options.kind != DatabaseKind::Sqlite && std::chrono::steady_clock::now() - transactionStart >= idleTransactionTimeout;
}

void Database::Private::leaveTransaction()
{
    inTransaction = false;
    turn = {};
    if (std::exchange(needsMoreTime, false) || (needsWaitTimeout && !run(u"SET SESSION wait_timeout=@md_wait_timeout"_s)))
        close(); // a new connection has the normal timeouts
    if (std::exchange(isAutocommitOff, false))
        deferred.push_back({u"SET autocommit=1, innodb_lock_wait_timeout=%1"_s.arg(wholeSeconds(options.lockTimeout))});
}

Result<Transaction> Transaction::begin(Database &database)
{
    Database::Private &state = *database.d;
    if (state.isDryRun)
        return Transaction(nullptr);
    if (state.inTransaction)
        return fail(ErrorCode::Internal, u"a transaction is already open on this connection"_s);
    state.committing = false;
    state.transactionStart = std::chrono::steady_clock::now();
    state.lastFailure = SqlFailure::None;
    auto turn = state.waitForTurn(u"BEGIN"_s);
    if (!turn)
        return tl::unexpected(turn.error());
    state.turn = *std::move(turn);
    state.followPoolMode();
    const QString sql = beginStatementFor(state.options, state.isPreparing);
    const bool hasCompany = state.hasReadsToSend() || !state.deferred.empty();
    auto begun = hasCompany ? state.execute(sql, {}, false).map([](const auto &) {}) : database.run(sql);
    if (!begun && state.lastFailure == SqlFailure::ConnectionLost)
        begun = database.run(sql); // an idle connection that was closed meanwhile; nothing is lost yet
    if (!begun) {
        if (hasCompany && state.lastFailure != SqlFailure::ConnectionLost)
            state.close(); // a read may have failed after the transaction began
        state.turn = {};
        return tl::unexpected(begun.error());
    }
    state.inTransaction = true;
    state.doomed = false;
    Transaction transaction(&database);
    if (!state.isPreparing && state.options.gate) // the pooler may have turned to another server
        database.confirmServer();
    if (state.needsWaitTimeout)
        TRY(state.run(u"SET @md_wait_timeout=@@session.wait_timeout, SESSION wait_timeout=%1"_s.arg(idleTransactionTimeout.count())));
    if (state.needsMoreTime)
        TRY(extendIdleTimeout(database, slowTransactionTimeout));
    return transaction;
}

Result<void> Database::dryRun(const std::function<Result<void>()> &work)
{
    const auto rolledBack = TRY(Transaction::begin(*this));
    const QScopedValueRollback nesting(d->isDryRun, true);
    TRY(work());
    return d->options.kind == DatabaseKind::Postgres ? run(u"SET CONSTRAINTS ALL IMMEDIATE"_s) : d->sendDeferred(); // as a commit does
}

Transaction::Transaction(Transaction &&other) noexcept
    : m_database(std::exchange(other.m_database, nullptr)), m_events(std::move(other.m_events)), m_eventId(other.m_eventId)
{
}

Transaction::~Transaction()
{
    if (!m_database)
        return;
    Database::Private &state = *m_database->d;
    const SqlFailure reason = state.lastFailure; // stays what it is: it decides whether to try again
    state.deferred.clear();
    if (state.connection.isValid() && (state.options.kind != DatabaseKind::Sqlite || isInTransaction(state.connection))) {
        if (!m_database->run(u"ROLLBACK"_s) && state.isAutocommitOff)
            state.close(); // setting it again would commit
    }
    state.leaveTransaction();
    state.lastFailure = reason;
}

void Transaction::publish(const QString &topic, const QString &payload)
{
    m_events.push_back({topic, payload});
}

Result<void> Transaction::commit()
{
    if (!m_database)
        return {};
    Database::Private &state = *m_database->d;
    if (!m_events.empty()) {
        const auto written = writeEvents(*m_database, m_events, state.options.origin);
        if (!written)
            return tl::unexpected(written.error());
        m_eventId = *written;
    }
    if (const auto sent = state.sendDeferred(); !sent)
        return sent;
    if (state.doomed)
        return fail(ErrorCode::Internal, u"a statement of this transaction failed, so it can only be rolled back"_s);
    if (state.mayHaveTimedOut()) // a transaction can be repeated only if it fails before COMMIT is sent
        TRY(state.run(u"SELECT 1"_s));
    state.committing = true;
    if (const auto done = m_database->run(u"COMMIT"_s); !done)
        return done;
    state.committing = false;
    state.leaveTransaction();
    m_database = nullptr;
    if (m_eventId > 0 && state.options.onPublished)
        state.options.onPublished(m_eventId);
    return {};
}

} // namespace mdash
