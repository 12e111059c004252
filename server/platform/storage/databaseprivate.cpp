#include "platform/storage/databaseprivate.h"

#include "base/computation.h"
#include "base/try.h"
#include "platform/storage/connectionusage.h"
#include "platform/storage/drivers/serverhandle.h"
#include "platform/storage/drivers/statements.h"
#include "platform/storage/interruptibleread.h"
#include "platform/storage/pooler.h"
#include "platform/storage/serverchoice.h"
#include "platform/storage/sqlitesubstitute.h"
#include "platform/storage/statementlog.h"
#include "platform/storage/tabledeclaration.h"

#include <QLoggingCategory>
#include <QRegularExpression>
#include <QScopeGuard>
#include <QSqlError>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Q_LOGGING_CATEGORY(lcStorage, "mdash.storage")

namespace {

constexpr qsizetype maxCachedStatements = 256; // a list of parameters of varying length makes many texts of one statement

/// Adds the time of its own life. A slow write makes the node probe its tables; @p gate is null for reads.
class Stopwatch
{
public:
    Stopwatch(std::atomic<qint64> &total, DatabaseGate *gate) : m_total(total), m_gate(gate) {}
    ~Stopwatch()
    {
        const auto took = std::chrono::steady_clock::now() - m_start;
        m_total.fetch_add(took.count(), std::memory_order_relaxed);
        if (m_gate && took >= DatabaseGate::slowWrite)
            ++m_gate->tableProblems;
    }
    Stopwatch(const Stopwatch &) = delete;
    Stopwatch &operator=(const Stopwatch &) = delete;

private:
    std::atomic<qint64> &m_total;
    DatabaseGate *const m_gate;
    std::chrono::steady_clock::time_point m_start = std::chrono::steady_clock::now();
};

[[nodiscard]] auto markAwaited(std::atomic<qint64> &awaited, qint64 number)
{
    awaited.store(number, std::memory_order_relaxed);
    return qScopeGuard([&awaited] { awaited.store(0, std::memory_order_relaxed); });
}

bool changesRows(const QString &sql)
{
    return sql.startsWith("INSERT"_L1) || sql.startsWith("UPDATE"_L1) || sql.startsWith("DELETE"_L1);
}

/// PostgreSQL logs row locks, so that their commit waits for a standby too.
bool needsCommit(const QString &sql)
{
    return changesRows(sql) || sql.endsWith("{forupdate}"_L1) || sql.endsWith("{skiplocked}"_L1);
}

bool changesDefinitions(const QString &sql)
{
    static const QRegularExpression table(uR"(^(?:INSERT [A-Z ]*?INTO|UPDATE|DELETE FROM) (\w+))"_s);
    return declarationOf(table.match(sql).capturedView(1)).alerting == AlertingUse::Definitions;
}

bool mayConcernTable(SqlFailure failure)
{
    using enum SqlFailure;
    constexpr std::array failures{LockTimeout, Timeout, Full, Emptied, InputOutput, Refused, Mistake};
    return std::ranges::count(failures, failure) > 0;
}

/// MariaDB does not notice a trigger whose creation began before a statement was prepared and ended after it. The statement then reports
/// the trigger's table as missing, until it is prepared again.
bool lacksTableOfTrigger(const QSqlError &error, const QString &sql)
{
    static const QRegularExpression tableName(uR"(\.(\w+)')"_s);
    return changesRows(sql) && !sql.contains(tableName.match(error.databaseText()).captured(1));
}

/// The statement left the id to the database, and that id was taken.
bool hasDrawnTakenId(const QSqlError &error, const QString &sql)
{
    static const QRegularExpression namesId(uR"(\bid\b)"_s);
    return error.nativeErrorCode() == "23505"_L1 && error.databaseText().contains("(id)="_L1) && sql.startsWith("INSERT"_L1) &&
           !sql.section(u')', 0, 0).contains(namesId);
}

SqlFailure failureOfStatement(const DatabaseOptions &options, const QSqlError &error, const QString &sql)
{
    const bool isTableMissing = lacksTable(options.kind, error);
    if (isTableMissing && options.kind == DatabaseKind::Mysql && lacksTableOfTrigger(error, sql))
        return SqlFailure::StalePlan;
    if (options.kind == DatabaseKind::Postgres && hasDrawnTakenId(error, sql))
        return SqlFailure::SequenceBehind;
    return isTableMissing && options.gate ? SqlFailure::Emptied : classify(options.kind, error);
}

} // namespace

Database::Private::Private(const DatabaseOptions &databaseOptions)
    : options(databaseOptions), dialect(databaseOptions.kind), name(u"mdash-%1"_s.arg(reinterpret_cast<quintptr>(this)))
{
}

Error Database::Private::failed(SqlFailure failure)
{
    lastFailure = failure;
    if (options.gate && mayConcernTable(failure))
        ++options.gate->tableProblems;
    return toError(failure);
}

Error Database::Private::failed(const QSqlError &error, const QString &sql)
{
    const SqlFailure failure = failureOfStatement(options, error, sql);
    if (failure == SqlFailure::Full && options.gate)
        options.gate->writes.recordFull();
    if (failure == SqlFailure::SequenceBehind && options.gate)
        options.gate->hasLaggingSequence = true;
    if (options.kind == DatabaseKind::Postgres && error.nativeErrorCode() == "26000"_L1)
        notePooler(options, "a prepared statement has vanished");
    lastDriverText = driverText(error);
    hasMissedTable = lacksTable(options.kind, error);
    doomed = inTransaction;
    if (failure == SqlFailure::Mistake)
        qCWarning(lcStorage) << "statement failed" << "error" << lastDriverText << "sql" << sql.simplified();
    else if (failure == SqlFailure::Transient || failure == SqlFailure::LockTimeout)
        qCInfo(lcStorage) << "statement failed" << "error" << lastDriverText;
    else if (failure == SqlFailure::StalePlan)
        statements.remove(sql);
    else if (failure != SqlFailure::Conflict && failure != SqlFailure::NotInCopy)
        logOnce(failure == SqlFailure::Moved ? toError(failure).detail : lastDriverText);
    if (failure == SqlFailure::ConnectionLost || failure == SqlFailure::ReadOnly)
        close();
    const bool wasCut = failure == SqlFailure::ConnectionLost && (committing || needsCommit(sql)) && areWritesStalled();
    return failed(wasCut ? SqlFailure::Stalled : failure);
}

bool Database::Private::areWritesStalled() const
{
    return options.gate && options.gate->writes.state() == WriteMonitor::State::Stalled;
}

std::shared_ptr<void> Database::Private::watchCommit(const QString &sql) const
{
    if (!options.gate || options.statementTimeout.count() == 0 || !(inTransaction ? sql == "COMMIT"_L1 : needsCommit(sql)))
        return nullptr;
    const auto withItsWork = std::chrono::ceil<std::chrono::seconds>(options.statementTimeout) + std::chrono::seconds(1);
    return options.gate->writes.watch(socket,
                                      inTransaction ? WriteMonitor::maxCommitTime : std::max(withItsWork, WriteMonitor::maxCommitTime));
}

/// A node writes its heartbeat more than once a second, also to a disk that is full.
void Database::Private::logOnce(const QString &failure)
{
    const auto now = std::chrono::steady_clock::now();
    if (failure == loggedFailure && now - loggedFailureAt < std::chrono::minutes(1))
        return;
    loggedFailure = failure;
    loggedFailureAt = now;
    qCWarning(lcStorage) << "statement failed" << "error" << failure;
}

void Database::Private::close()
{
    if (connection.isValid() && !options.isAuxiliary)
        --openDatabaseConnections;
    heldSocket.reset();
    socket = -1;
    for (const auto &statement : std::as_const(statements))
        statement->close(); // also the one whose rows are being read
    statements.clear();
    deferred.clear();
    readsAhead.clear();
    isPipelined = isAutocommitOff = needsWaitTimeout = false;
    makeStatement = {};
    connection = {};
    QSqlDatabase::removeDatabase(name);
}

void Database::Private::followPoolMode()
{
    if (!isPreparing || options.preparesStatements() || inTransaction)
        return;
    readsAhead.clear();
    if (std::ranges::any_of(std::as_const(statements), [](const auto &statement) { return statement->isBusy; }))
        return;
    for (const auto &statement : std::as_const(statements))
        statement->close(); // another server process may have it
    statements.clear();
    isPreparing = isPipelined = false;
    if (connection.isValid())
        makeStatement = statementsOf(options, connection);
}

bool Database::Private::isOutdated() const
{
    return options.succession && options.succession->generation() != generation;
}

Result<void> Database::Private::ensureOpen()
{
    if (connection.isValid() && isOutdated())
        close();
    followPoolMode();
    if (connection.isValid())
        return {};
    DatabaseGate *const gate = options.isProbe ? nullptr : options.gate.get();
    if (inTransaction || !backoff.mayTry() || (gate && !gate->pass()))
        return tl::unexpected(failed(openFailure));
    if (gate)
        gate->waitForTurn();
    auto opened = openChosenServer(options, name);
    const bool isReadOnly = !opened && options.isProbe && opened.error().failure == SqlFailure::ReadOnly;
    openFailure = isReadOnly ? SqlFailure::ReadOnly : SqlFailure::ConnectionLost;
    if (!opened) {
        backoff.failed();
        if (gate)
            gate->hasRefusedConnection = true;
        if (loggedProblem != opened.error().sentence) {
            loggedProblem = opened.error().sentence;
            qCWarning(lcStorage).noquote() << loggedProblem;
        }
        return tl::unexpected(failed(openFailure));
    }
    backoff.succeeded();
    loggedProblem.clear();
    use(*opened);
    if (gate)
        gate->countReconnect();
    return {};
}

void Database::Private::use(const ChosenConnection &opened)
{
    connection = opened.connection;
    generation = opened.generation;
    isPreparing = options.preparesStatements();
    makeStatement = statementsOf(options, connection);
    isPipelined = takesPipelines(options, connection);
    needsWaitTimeout = options.kind == DatabaseKind::Mysql && !isMariadb(connection);
    ++openings;
    if (!options.isAuxiliary)
        ++openDatabaseConnections;
    socket = socketOf(connection);
    cancellation = cancellationOf(connection);
    if (options.gate)
        heldSocket = options.gate->sockets.hold(socket);
    if (options.kind == DatabaseKind::Sqlite)
        watchDeadline(connection, deadline);
    if (options.substitute)
        useAsSubstitute(connection, *options.substitute);
}

void Database::Private::beginStatement()
{
    statementCount.fetch_add(1, std::memory_order_relaxed);
    if (options.kind == DatabaseKind::Sqlite && options.statementTimeout.count() > 0)
        deadline = std::chrono::steady_clock::now() + options.statementTimeout;
}

Result<std::shared_ptr<Statement>> Database::Private::prepare(const QString &sql)
{
    for (auto [cached, end] = std::as_const(statements).equal_range(sql); cached != end; ++cached) {
        if (!(*cached)->isBusy)
            return *cached;
    }
    recordStatement(options, sql);
    std::shared_ptr<Statement> statement = makeStatement();
    if (!statement->prepare(dialect.expand(sql)))
        return tl::unexpected(failed(statement->error(), sql));
    if (statements.size() >= maxCachedStatements)
        statements.removeIf([](const auto &entry) { return !entry.value()->isBusy; });
    statements.insert(sql, statement);
    return statement;
}

bool Database::Private::hasReadsToSend() const
{
    return !readsAhead.empty() && !readsAhead.front().running;
}

Result<Database::Private::Running> Database::Private::executeOnce(const QString &sql, const SqlValues &values, WriterQueue::Turn &mine)
{
    if (!deferred.empty() || hasReadsToSend())
        return executeWithQueued(sql, values);
    auto statement = prepare(sql);
    if (!statement)
        return tl::unexpected(statement.error());
    const auto watched = watchCommit(sql);
    const InterruptibleRead read(!inTransaction && sql.startsWith("SELECT"_L1));
    if (!(*statement)->execute(values))
        return tl::unexpected(read.wasGivenUp() ? cancelStatement() : failed((*statement)->error(), sql));
    return Running(*std::move(statement), std::move(mine));
}

/// The driver has cut the connection, which a server notices only when it has rows to send.
Error Database::Private::cancelStatement()
{
    if (options.kind != DatabaseKind::Sqlite) {
        const InterruptibleRead uninterrupted(false);
        const quint64 ofStatement = generation;
        const QString sql = cancellation;
        close();
        if (ensureOpen() && generation == ofStatement)
            std::ignore = runUnprepared(options, connection, sql); // it may have ended by now
    }
    lastFailure = SqlFailure::None;
    return Computation::withinLimits().error();
}

SqlFailure Database::Private::refusalOf(const QString &sql) const
{
    if (sql == "ROLLBACK"_L1)
        return SqlFailure::None;
    if (options.substitute && options.substitute->failureOf) {
        if (const SqlFailure failure = options.substitute->failureOf(sql, inTransaction || turn); failure != SqlFailure::None)
            return failure;
    }
    if (!options.gate || options.probesWrites)
        return SqlFailure::None;
    if (options.gate->isForeign)
        return SqlFailure::Emptied;
    if (needsCommit(sql) || sql == "BEGIN"_L1) {
        const SqlFailure ofWrites = failureOfWrites(options.gate->writes.state());
        if (ofWrites == SqlFailure::Stalled || ofWrites == SqlFailure::ReadOnly)
            return ofWrites;
    }
    return options.gate->freezesAlerting && changesDefinitions(sql) ? SqlFailure::Frozen : SqlFailure::None;
}

Result<void> Database::Private::requireAllowed(const QString &sql)
{
    const SqlFailure refusal = refusalOf(sql);
    if (refusal == SqlFailure::None)
        return {};
    doomed = inTransaction;
    if (refusal == SqlFailure::ConnectionLost)
        close();
    return tl::unexpected(failed(refusal));
}

Result<WriterQueue::Turn> Database::Private::waitForTurn(const QString &sql)
{
    TRY(requireAllowed(sql));
    const bool onlyReads = sql.startsWith("SELECT"_L1) || sql.startsWith("VACUUM INTO"_L1);
    if (options.kind != DatabaseKind::Sqlite || turn || onlyReads)
        return WriterQueue::Turn{};
    auto mine = options.writers->enter(options.lockTimeout);
    if (!mine)
        return tl::unexpected(failed(SqlFailure::Transient));
    return mine;
}

Result<Database::Private::Running> Database::Private::execute(const QString &sql, const SqlValues &values, bool repeatable)
{
    lastFailure = SqlFailure::None;
    if (std::ranges::any_of(values, &SqlValue::hasNul))
        return fail(ErrorCode::InvalidInput, userText("database.nulCharacter", u"text must not contain the character U+0000"_s));
    if (!sql.startsWith("SELECT"_L1))
        sharesReadsSince.reset();
    if (auto answered = takeReadAhead(sql, values))
        return *std::move(answered);
    const auto awaiting = markAwaited(*awaited, ++awaitedCount);
    auto mine = waitForTurn(sql);
    if (!mine)
        return tl::unexpected(mine.error());
    const Stopwatch stopwatch(statementNanoseconds, inTransaction || changesRows(sql) ? options.gate.get() : nullptr);
    beginStatement();
    for (bool again = !inTransaction;; again = false) {
        if (const auto open = ensureOpen(); !open)
            return tl::unexpected(open.error());
        auto running = executeOnce(sql, values, *mine);
        if (running || !again)
            return running;
        if (lastFailure != SqlFailure::StalePlan && (lastFailure != SqlFailure::ConnectionLost || !repeatable))
            return running;
    }
}

Result<void> Database::Private::run(const QString &sql)
{
    readsAhead.clear();
    sharesReadsSince.reset();
    if (const auto sent = sendDeferred(); !sent)
        return sent;
    lastFailure = SqlFailure::None;
    const auto awaiting = markAwaited(*awaited, ++awaitedCount);
    const auto mine = waitForTurn(sql);
    if (!mine)
        return tl::unexpected(mine.error());
    const Stopwatch stopwatch(statementNanoseconds, inTransaction || changesRows(sql) ? options.gate.get() : nullptr);
    beginStatement();
    if (const auto open = ensureOpen(); !open)
        return open;
    const auto watched = watchCommit(sql);
    recordStatement(options, sql);
    const auto error = runUnprepared(options, connection, dialect.expand(sql));
    return error ? tl::unexpected(failed(*error, sql)) : Result<void>();
}

} // namespace mdash
