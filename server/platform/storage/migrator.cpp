#include "platform/storage/migrator.h"

#include "base/try.h"
#include "platform/storage/backfill.h"
#include "platform/storage/dialect.h"
#include "platform/storage/migrationfiles.h"
#include "platform/storage/migrationlock.h"
#include "platform/storage/migrationplan.h"
#include "platform/storage/sqlfailure.h"
#include "platform/storage/sqlitecopy.h"

#include <QLoggingCategory>
#include <QRandomGenerator>
#include <QRegularExpression>
#include <QThread>
#include <QUuid>

using namespace Qt::Literals::StringLiterals;

static void initResource()
{
    Q_INIT_RESOURCE(migrations);
}

namespace mdash {

Q_LOGGING_CATEGORY(lcMigration, "mdash.migration")

namespace {

enum class Outcome { Complete, MoreToDo, LockTaken, OlderNodesLive };

constexpr std::chrono::seconds deadNodeSeemsAlive{16}; // its last heartbeat counts for 15 s

/// One run of migrate().
class Migrator
{
public:
    Migrator(Database &database, const MigrationOptions &options, std::vector<MigrationStep> steps)
        : m_database(database), m_options(options), m_steps(std::move(steps)), m_store(database), m_lock(database),
          m_backfill(database, options.nodeName)
    {
    }

    Result<void> run();

private:
    Result<void> copyFile(const MigrationPlan &before);
    Result<Outcome> runLocked();
    Result<Outcome> runInTransaction();
    Result<Outcome> runWithSessionLock();
    Result<Outcome> advance(const MigrationPlan &now, Transaction &transaction);
    Result<Outcome> shutOutOlder(const MigrationPlan &now, Transaction &transaction);
    Result<Outcome> changeTables(const MigrationPlan &now);
    Result<void> refuseForeignTables(const MigrationPlan &now);
    Result<Outcome> fill(const MigrationPlan &now);
    Result<Outcome> finish(const MigrationPlan &now, Transaction &transaction);
    Result<void> runStatement(const PendingStep &pending, qsizetype index);
    Result<void> makeState();
    Result<MigrationPlan> plan() { return planMigration(m_database, m_steps, m_options.release, m_options.until); }
    Result<void> waitForHolder();
    Result<UserText> olderNodes(int release);
    Result<void> waitForOlderNodes(int release);
    void pause() const;
    void reportProgress(int done, const UserText &waitingFor = {}, bool waitsForOlderNodes = false);

    Database &m_database;
    const MigrationOptions &m_options;
    const std::vector<MigrationStep> m_steps;
    SchemaStore m_store;
    MigrationLock m_lock;
    Backfill m_backfill;
    qint64 m_lastChange = -1;
    std::chrono::steady_clock::time_point m_lastMove = std::chrono::steady_clock::now();
};

Result<void> Migrator::run()
{
    const auto before = plan();
    if (!before)
        return tl::unexpected(before.error());
    if (before->isComplete)
        return {};
    const int needed = contractedBefore(m_options.release, m_options.until); // in the end
    const bool hasOlder = before->state.expanded > 0 && (before->state.contracted < needed || before->state.expanded < m_options.release);
    if (const auto ready = hasOlder ? waitForOlderNodes(needed) : Result<void>(); !ready)
        return ready;
    if (const auto copied = copyFile(*before); !copied)
        return copied;
    for (;;) {
        const auto outcome = runLocked();
        if (!outcome)
            return tl::unexpected(outcome.error());
        if (*outcome == Outcome::Complete)
            return {};
        if (*outcome == Outcome::MoreToDo)
            continue;
        if (const auto waited = *outcome == Outcome::LockTaken ? waitForHolder() : waitForOlderNodes(needed); !waited)
            return waited;
    }
}

Result<void> Migrator::copyFile(const MigrationPlan &before)
{
    if (m_database.dialect().kind() != DatabaseKind::Sqlite || before.done == 0 || before.pending.empty())
        return {};
    return copySqliteFile(m_database, before.pending.front().step.fileName());
}

/// A database that is busy or away is waited for, like another node that has the lock.
Result<Outcome> Migrator::runLocked()
{
    auto outcome = m_database.dialect().hasTransactionalDdl() ? runInTransaction() : runWithSessionLock();
    const auto heals = [](const Error &error) {
        return error.code == ErrorCode::Unavailable && error.messageId != databaseRefused && error.messageId != databaseFull;
    };
    if (!outcome && heals(outcome.error()))
        return Outcome::LockTaken;
    return outcome;
}

/// Work and record commit together. SQLite does everything at once: one wait for the disk, and nobody else to inform.
Result<Outcome> Migrator::runInTransaction()
{
    auto transaction = Transaction::begin(m_database);
    if (!transaction)
        return tl::unexpected(transaction.error());
    const auto mine = m_lock.tryAcquire();
    if (!mine || !*mine)
        return mine.map([](bool) { return Outcome::LockTaken; });
    const bool isFile = m_database.dialect().kind() == DatabaseKind::Sqlite;
    Result<Outcome> outcome = Outcome::MoreToDo;
    do {
        outcome = plan().and_then([&](const MigrationPlan &now) { return advance(now, *transaction); });
    } while (isFile && outcome && *outcome == Outcome::MoreToDo);
    if (!outcome)
        return outcome;
    return transaction->commit().map([&] { return *outcome; });
}

/// DDL commits by itself, so each statement is recorded, and the one that was interrupted may find its work done.
Result<Outcome> Migrator::runWithSessionLock()
{
    const auto mine = m_lock.tryAcquire();
    if (!mine || !*mine)
        return mine.map([](bool) { return Outcome::LockTaken; });
    Result<Outcome> outcome = Outcome::MoreToDo;
    while (outcome && *outcome == Outcome::MoreToDo) {
        const auto now = plan();
        if (now && now->changesTables())
            outcome = changeTables(*now);
        else
            outcome = now.and_then([&](const MigrationPlan &present) {
                return m_database.transact([&](Transaction &transaction) { return advance(present, transaction); });
            });
    }
    m_lock.release();
    return outcome;
}

/// The next piece of work.
Result<Outcome> Migrator::advance(const MigrationPlan &now, Transaction &transaction)
{
    TRY(m_lock.requireHeld());
    if (now.state.contracted < now.needsContracted)
        return shutOutOlder(now, transaction);
    if (now.pending.empty())
        return finish(now, transaction);
    return now.changesTables() ? changeTables(now) : fill(now);
}

/// From now on older programs refuse to start, and those that run leave: first the word, then what they would miss goes.
Result<Outcome> Migrator::shutOutOlder(const MigrationPlan &now, Transaction &transaction)
{
    const int release = now.needsContracted;
    const auto older = olderNodes(release);
    if (!older || !older->isEmpty())
        return older.map([](const QString &) { return Outcome::OlderNodesLive; });
    const bool isNews = now.state.expanded > 0 && release > 1; // else there never was such a program
    return makeState()
        .and_then([&] { return m_store.setContracted(release); })
        .and_then([&] {
            const SchemaChange change{MigrationPhase::Contract, now.state.contracted, release};
            return isNews ? m_options.onChange(m_database, transaction, change) : Result<void>();
        })
        .map([] { return Outcome::MoreToDo; });
}

/// Those of another program would stop the migration half way, and leave ours among them.
Result<void> Migrator::refuseForeignTables(const MigrationPlan &now)
{
    static const QRegularExpression creation(u"^CREATE TABLE (?!IF NOT)(\\w+)"_s);
    for (const PendingStep &pending : now.pending) {
        for (const QString &statement : pending.step.statements) {
            const QString table = creation.match(statement).captured(1);
            if (table.isEmpty())
                continue;
            const auto found = m_database.selectOne(m_database.dialect().tableExists(), {table}, [](const Row &) { return true; });
            if (!found)
                return tl::unexpected(found.error());
            if (*found)
                return fail(ErrorCode::Conflict,
                            userText("database.foreignTables",
                                     u"the database contains tables of another application, such as \"%1\"; expected an empty database"_s,
                                     table));
        }
    }
    return {};
}

Result<Outcome> Migrator::changeTables(const MigrationPlan &now)
{
    if (const auto isOurs = now.done == 0 ? refuseForeignTables(now) : Result<void>(); !isOurs)
        return tl::unexpected(isOurs.error());
    const PendingStep &pending = now.pending.front();
    const MigrationStep &step = pending.step;
    reportProgress(now.done);
    if (!m_options.isQuiet)
        qCInfo(lcMigration).noquote() << "migration step" << step.fileName();
    for (qsizetype i = pending.statementsDone; i < step.statements.size(); ++i) {
        if (!m_database.dialect().hasTransactionalDdl() && m_store.exists().value_or(false)) {
            TRY(m_lock.requireHeld());
            if (const auto recorded = m_store.recordProgress(step, i, false, m_options.nodeName); !recorded)
                return tl::unexpected(recorded.error());
        }
        if (const auto done = runStatement(pending, i).and_then([&] { return m_options.afterStatement(); }); !done)
            return tl::unexpected(done.error());
    }
    TRY(m_lock.requireHeld());
    return m_store.recordProgress(step, step.statements.size(), true, m_options.nodeName).map([] { return Outcome::MoreToDo; });
}

Result<void> Migrator::runStatement(const PendingStep &pending, qsizetype index)
{
    TRY(m_lock.requireHeld());
    const auto done = m_database.run(pending.step.statements[index]);
    const bool mayHaveRun = pending.interrupted && index == pending.statementsDone;
    if (done || (mayHaveRun && done.error().code == ErrorCode::Conflict))
        return {};
    return tl::unexpected(pending.step.explain(done.error(), index, m_database.lastDriverText()));
}

Result<Outcome> Migrator::fill(const MigrationPlan &now)
{
    reportProgress(now.done);
    return m_backfill.runBatch(now.pending.front().step)
        .and_then([&](const Backfill::Batch &) { return m_options.afterStatement(); })
        .map([] { return Outcome::MoreToDo; });
}

Result<Outcome> Migrator::finish(const MigrationPlan &now, Transaction &transaction)
{
    const SchemaChange change{MigrationPhase::Expand, now.state.expanded, m_options.release};
    return makeState()
        .and_then([&] { return m_store.setExpanded(change.to); })
        .and_then([&] { return change.from < change.to ? m_options.onChange(m_database, transaction, change) : Result<void>(); })
        .map([] { return Outcome::Complete; });
}

Result<void> Migrator::makeState()
{
    return m_store.createState(QUuid::createUuid().toString(QUuid::Id128));
}

Result<void> Migrator::waitForHolder()
{
    const auto holder = m_lock.holder().value_or(MigrationLock::Holder{});
    const bool exists = m_store.exists().value_or(false);
    const qint64 lastChange = exists ? m_store.lastChange().value_or(0) : 0;
    const auto now = std::chrono::steady_clock::now();
    if (holder.active || std::exchange(m_lastChange, lastChange) != lastChange)
        m_lastMove = now;
    const QString who = holder.name.isEmpty() ? u"another node"_s : holder.name;
    if (now - m_lastMove >= m_options.patience)
        return fail(ErrorCode::Timeout,
                    userText("database.migrationLockStalled", u"%1 holds the schema migration lock and has made no progress for %2 s"_s,
                             who, m_options.patience.count()));
    const auto steps = exists ? m_store.steps().value_or(std::vector<RecordedStep>{}) : std::vector<RecordedStep>{};
    reportProgress(static_cast<int>(steps.size()),
                   userText("database.waitingForMigration", u"waiting for %1 to migrate the schema"_s, who));
    pause();
    return {};
}

/// What to do about nodes that would miss what goes when only @p release and later ones are served; empty if there are none.
Result<UserText> Migrator::olderNodes(int release)
{
    return m_options.olderNodes(m_database, release).map([&](const QStringList &names) {
        if (names.isEmpty())
            return UserText();
        return userText(
            "database.oldNodeRunning",
            u"%1 is still running; upgrade it to the last version of release %2, or stop it, before release %3 changes the schema"_s,
            names.join(", "_L1), release, m_options.release);
    });
}

Result<void> Migrator::waitForOlderNodes(int release)
{
    const auto end = std::chrono::steady_clock::now() + std::min(m_options.patience, deadNodeSeemsAlive);
    for (;;) {
        const auto older = olderNodes(release);
        if (!older || older->isEmpty())
            return older.map([](const QString &) {});
        if (std::chrono::steady_clock::now() >= end)
            return fail(ErrorCode::PreconditionFailed, *older);
        const auto steps = m_store.steps().value_or(std::vector<RecordedStep>{});
        reportProgress(static_cast<int>(steps.size()), *older, true);
        pause();
    }
}

void Migrator::pause() const
{
    const double factor = 0.7 + 0.6 * QRandomGenerator::global()->generateDouble();
    QThread::msleep(static_cast<unsigned long>(static_cast<double>(m_options.retryPause.count()) * factor));
}

void Migrator::reportProgress(int done, const UserText &waitingFor, bool waitsForOlderNodes)
{
    m_options.report({waitingFor, done, static_cast<int>(m_steps.size()), waitsForOlderNodes});
}

} // namespace

Result<void> migrate(Database &database, const MigrationOptions &options)
{
    initResource();
    auto steps = readMigrations(options.folder);
    if (!steps)
        return tl::unexpected(steps.error());
    std::erase_if(*steps, options.omits);
    return Migrator(database, options, *std::move(steps)).run();
}

Result<PendingMigrations> pendingMigrations(Database &database, const MigrationOptions &options)
{
    initResource();
    const auto steps = readMigrations(options.folder);
    if (!steps)
        return tl::unexpected(steps.error());
    return planMigration(database, *steps, options.release, MigrationPhase::Contract).map([&](const MigrationPlan &plan) {
        PendingMigrations pending;
        for (const PendingStep &each : plan.pending) {
            const bool isLater = each.step.release == options.release && each.step.phase != MigrationPhase::Expand;
            (isLater ? pending.later : pending.now).push_back(each.step);
        }
        return pending;
    });
}

} // namespace mdash
