#pragma once

#include "platform/storage/backoff.h"
#include "platform/storage/database.h"
#include "platform/storage/dialect.h"
#include "platform/storage/drivers/sqlitehandle.h"
#include "platform/storage/sqlfailure.h"
#include "platform/storage/statement.h"

#include <QHash>
#include <QSqlDatabase>

#include <atomic>
#include <list>

namespace mdash {

struct ChosenConnection;

/// The connection behind Database and Transaction.
struct Database::Private
{
    class Running;
    struct Queued;

    explicit Private(const DatabaseOptions &databaseOptions);

    const DatabaseOptions options;
    const Dialect dialect;
    const QString name; // unique among the connections of the process
    QSqlDatabase connection;
    std::function<std::shared_ptr<Statement>()> makeStatement; // on the open connection
    int socket = -1; // of the connection
    std::shared_ptr<void> heldSocket; // in the gate, while the connection is open
    int openings = 0;
    quint64 generation = 0; // of the succession, when it was opened
    QMultiHash<QString, std::shared_ptr<Statement>> statements; // by the text as the store wrote it, tokens not expanded
    bool isPipelined = false;
    bool isPreparing = true; // follows DatabaseOptions::isPooled between transactions
    bool needsWaitTimeout = false; // MySQL, unlike MariaDB, has no timeout that applies only to transactions
    bool isNotingReads = false; // within Database::readAhead()
    bool isAutocommitOff = false; // MariaDB, to the end of the transaction
    std::list<Queued> deferred, readsAhead; // go before and after the next statement; the reads are all sent, or none
    std::optional<SharedReads::Instant> sharesReadsSince;
    SharedReads::Instant sharingBegan; // nothing that is shared was sent before, also not by readAhead()
    Backoff backoff;
    SqlFailure lastFailure = SqlFailure::None;
    QString lastDriverText;
    bool hasMissedTable = false;
    SqlFailure openFailure = SqlFailure::ConnectionLost; // reported while closed; only a probe distinguishes a read-only server
    QString loggedProblem; // why the connection could not be opened; empty once it is
    QString loggedFailure; // of a statement; told again after a minute
    std::chrono::steady_clock::time_point loggedFailureAt;
    WriterQueue::Turn turn; // of the open transaction
    Deadline deadline = Deadline::max(); // of the present statement; SQLite has no time-out of its own
    bool inTransaction = false;
    bool isDryRun = false;
    std::chrono::steady_clock::time_point transactionStart;
    bool needsMoreTime = false; // a command repeats a transaction that timed out, which shows that it is slow and not frozen
    bool doomed = false; // a statement of the open transaction failed: PostgreSQL would turn COMMIT into ROLLBACK
    bool committing = false; // the fate of a transaction whose COMMIT was sent is unknown
    std::atomic<qint64> statementCount = 0;
    std::atomic<qint64> statementNanoseconds = 0;
    const std::shared_ptr<std::atomic<qint64>> awaited = std::make_shared<std::atomic<qint64>>(0);
    qint64 awaitedCount = 0;
    QString cancellation; // see cancellationOf(); a connection that is cut no longer tells

    /// Notes why the last statement failed.
    [[nodiscard]] Error failed(SqlFailure failure);
    [[nodiscard]] Error failed(const QSqlError &error, const QString &sql);
    /// Takes over a connection that was opened.
    void use(const ChosenConnection &opened);
    /// Opens the connection anew if it was lost and its back-off is over.
    Result<void> ensureOpen();
    void close();
    void followPoolMode();
    /// Whether the connection leads to a server that the process has left.
    [[nodiscard]] bool isOutdated() const;
    /// Waits for the right to write, where @p sql writes and needs one and this connection does not have it. Fails at once
    /// with what the gate refuses.
    Result<WriterQueue::Turn> waitForTurn(const QString &sql);
    /// Runs a statement, prepared once per connection. It is repeated after a reconnect only if @p repeatable.
    Result<Running> execute(const QString &sql, const SqlValues &values, bool repeatable);
    /// Runs a statement once, unprepared.
    Result<void> run(const QString &sql);

    Result<void> defer(Queued write);
    Result<void> sendDeferred();
    /// Whether the last transaction began so long ago that the server may have ended it.
    [[nodiscard]] bool mayHaveTimedOut() const;
    /// After COMMIT or ROLLBACK.
    void leaveTransaction();
    [[nodiscard]] bool hasReadsToSend() const;

private:
    [[nodiscard]] Error outdated();
    /// Its answer, if it was read ahead. A write forgets all those.
    std::optional<Running> takeReadAhead(const QString &sql, const SqlValues &values);
    /// One exchange; fails as the first of its statements that does.
    Result<Running> executeWithQueued(const QString &sql, const SqlValues &values);
    /// MariaDB continues a batch after a failed statement. Adds statements that keep the rest from doing harm.
    void protectMariadbBatch(std::list<Queued> &batch);
    Result<void> sendBatch(std::list<Queued> &batch);
    Result<void> receiveBatch(const std::list<Queued> &batch);
    /// Ends on the server what an InterruptibleRead has given up, and returns the reason.
    [[nodiscard]] Error cancelStatement();
    void logOnce(const QString &failure);
    void beginStatement();
    [[nodiscard]] bool areWritesStalled() const;
    [[nodiscard]] SqlFailure refusalOf(const QString &sql) const;
    Result<void> requireAllowed(const QString &sql);
    /// Null unless @p sql commits.
    [[nodiscard]] std::shared_ptr<void> watchCommit(const QString &sql) const;
    Result<std::shared_ptr<Statement>> prepare(const QString &sql);
    Result<Running> executeOnce(const QString &sql, const SqlValues &values, WriterQueue::Turn &mine);
};

/// A statement whose rows may be read; gives them and the right to write back at the end, also when the reader throws.
class Database::Private::Running
{
public:
    Running(std::shared_ptr<Statement> statement, WriterQueue::Turn turn) : m_turn(std::move(turn)), m_statement(std::move(statement))
    {
        m_statement->isBusy = true;
    }
    ~Running()
    {
        if (!m_statement)
            return;
        m_statement->finish();
        m_statement->isBusy = false;
    }
    Running(Running &&) noexcept = default;
    Running &operator=(Running &&) = delete;

    [[nodiscard]] Statement &statement() const { return *m_statement; }

private:
    WriterQueue::Turn m_turn; // given back last
    std::shared_ptr<Statement> m_statement;
};

/// A statement that shares the exchange of another.
struct Database::Private::Queued
{
    QString sql;
    SqlValues values{};
    bool isGuard = false; // a row is a failure
    std::optional<Running> running{}; // once it is sent
};

} // namespace mdash
