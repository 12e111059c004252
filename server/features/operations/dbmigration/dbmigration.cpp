#include "features/operations/dbmigration/dbmigration.h"

#include "base/failpoint.h"
#include "base/try.h"
#include "features/operations/dbmigration/dbmigrationtarget.h"
#include "features/operations/dbmigration/tablecopy.h"

#include <QElapsedTimer>

#include <thread>

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash {
namespace {

constexpr qint64 noticeMs = 1'500; // time for nodes to notice the migration, so they switch over at once
constexpr qint64 shortRoundMs = 400; // the next round will be as short, so it can run under the lock
constexpr qint64 maxCatchUpMs = 600'000;
constexpr auto fenceTimeout = 400ms; // writers queue up while the migration waits for the fence
constexpr auto quiesceTime = 250ms; // time for nodes to notice the pause and finish their requests
constexpr auto betweenPauses = 1s;
constexpr auto targetTimeout = 10s; // per statement

struct DbMigrationConnections
{
    std::unique_ptr<Database> reader, locker; // to the source database
    std::unique_ptr<Database> builder, writer; // to the target database
};

Result<DbMigrationConnections> connectBoth(const DbMigrationRequest &request)
{
    DatabaseOptions shortTimeout = request.source;
    shortTimeout.lockTimeout = fenceTimeout;
    DbMigrationConnections all;
    const auto open = [](std::unique_ptr<Database> &place, const DatabaseOptions &options, std::chrono::milliseconds timeout) {
        return openForDbMigration(options, timeout).map([&](std::unique_ptr<Database> opened) { place = std::move(opened); });
    };
    const DatabaseOptions target = TRY(migratedDatabase(request.url, request.source));
    TRY(open(all.builder, target, 0ms));
    TRY(open(all.writer, target, targetTimeout));
    TRY(open(all.reader, request.source, request.source.statementTimeout));
    return open(all.locker, shortTimeout, request.source.statementTimeout).map([&] { return std::move(all); });
}

/// The state of one call of runDbMigration().
class DbMigrator
{
public:
    DbMigrator(Database &source, DbMigrationConnections &connections, StoredDbMigration &migration, const DbMigrationProgress &progress)
        : m_source(source), m_reader(*connections.reader), m_locker(*connections.locker), m_builder(*connections.builder),
          m_writer(*connections.writer), m_migration(migration), m_progress(progress)
    {
        m_age.start();
    }

    Result<void> run();

private:
    Result<void> prepare();
    Result<void> catchUp(const std::function<Result<void>()> &inSameSnapshot);
    Result<void> switchOver();
    Result<bool> pauseAndLeave();
    Result<void> reportPause(bool isPausing);
    Result<bool> leave();
    Result<void> beginStep(const QString &step);
    Result<void> advance(qint64 rows);
    Result<void> requireSameSchema();
    [[nodiscard]] StoredDbMigration as(StoredDbMigration::State state) const;

    Database &m_source, &m_reader, &m_locker, &m_builder, &m_writer;
    StoredDbMigration &m_migration;
    const DbMigrationProgress &m_progress;
    const TableCopy::Progress m_advance = [this](qint64 rows) { return advance(rows); };
    std::optional<TableCopy> m_copy;
    QElapsedTimer m_age, m_sinceProgress;
};

const Error dbMigrationCancelled{
    ErrorCode::PreconditionFailed, userText("dbMigration.cancelled", u"the database migration was cancelled"_s), {}, {}};

/// Only the source database stores the URL.
StoredDbMigration DbMigrator::as(StoredDbMigration::State state) const
{
    StoredDbMigration migration = m_migration;
    migration.state = state;
    migration.report.state = u"done"_s;
    if (state != StoredDbMigration::State::MigratedAway)
        migration.encryptedUrl.clear();
    return migration;
}

Result<void> DbMigrator::advance(qint64 rows)
{
    m_migration.report.rowsDone += rows;
    if (m_sinceProgress.isValid() && !m_sinceProgress.hasExpired(1'000))
        return {};
    const auto shouldContinue =
        m_progress(m_migration.report).and_then([this] { return DbMigrationStore(m_source).announce(m_migration, m_migration); });
    m_sinceProgress.start();
    return shouldContinue.and_then([](bool isMine) { return isMine ? Result<void>() : tl::unexpected(dbMigrationCancelled); });
}

Result<void> DbMigrator::beginStep(const QString &step)
{
    m_migration.report.step = step;
    m_migration.report.rowsDone = 0;
    m_sinceProgress.invalidate();
    return advance(0);
}

Result<void> DbMigrator::requireSameSchema()
{
    return readMigratedTables(m_source).and_then([this](const auto &tables) { return requireSameTables(tables, m_copy->tables()); });
}

Result<void> DbMigrator::prepare()
{
    const StoredDbMigration importing = as(StoredDbMigration::State::Importing);
    auto tables = TRY(prepareTarget(m_source, m_builder, importing, [this] { return advance(0); }));
    m_copy.emplace(m_writer, std::move(tables), importing);
    TRY(requireSameSchema());
    return ChangeLog(m_source, m_migration.id).begin(m_copy->tables(), [this] { return advance(0); }).map_error([this](const Error &error) {
        return explainDbMigrationFailure(error, userText("dbMigration.sourceTriggers", u"triggers in the old database"_s), m_source);
    });
}

Result<void> DbMigrator::catchUp(const std::function<Result<void>()> &inSameSnapshot)
{
    Result<ChangedRows> changed;
    const auto copy = [&] {
        changed = ChangeLog(m_reader, m_migration.id).read(m_copy->tables());
        return changed.and_then([this](const ChangedRows &rows) { return m_copy->copyChanged(m_reader, rows, m_advance); })
            .map([this](qint64 rows) { m_migration.report.changedRows += rows; })
            .and_then(inSameSnapshot);
    };
    TRY(inSnapshot(m_reader, copy));
    return ChangeLog(m_source, m_migration.id).forget(changed->entries);
}

/// Returns false if the writers did not finish in time. The commit is the single point at which the target database takes over.
Result<bool> DbMigrator::leave()
{
    QElapsedTimer pause;
    pause.start();
    ChangeLog log(m_locker, m_migration.id);
    auto transaction = Transaction::begin(m_locker);
    const auto isMine = transaction ? DbMigrationStore(m_locker).replace(m_migration, as(StoredDbMigration::State::MigratedAway))
                                    : tl::unexpected(transaction.error());
    if (isMine && !*isMine)
        return tl::unexpected(dbMigrationCancelled);
    if (const auto closed = isMine.and_then([&](bool) { return log.closeFence(); }); !closed)
        return closed.error().code == ErrorCode::Unavailable ? Result<bool>(false) : tl::unexpected(closed.error());
    const ChangedRows changed = TRY(log.read(m_copy->tables()));
    TRY(m_copy->copyChanged(
                  m_locker, changed, [](qint64) { return Result<void>(); }, [this] { return releaseNodes(m_writer); })
            .map([this](qint64 rows) { m_migration.report.changedRows += rows; }));
    TRY(failPoint(FailPoint::MoveFenced));
    return transaction->commit().map([&] {
        m_migration.report.pauseMs = pause.elapsed();
        return true;
    });
}

Result<void> DbMigrator::reportPause(bool isPausing)
{
    StoredDbMigration notified = m_migration;
    notified.report.isPausing = isPausing;
    const bool isMine = TRY(DbMigrationStore(m_source).announce(m_migration, notified));
    return isMine ? Result<void>() : tl::unexpected(dbMigrationCancelled);
}

/// A write fails at the closed fence, so nodes hold new requests before it closes.
Result<bool> DbMigrator::pauseAndLeave()
{
    const auto isLeft = reportPause(true).and_then([this] {
        std::this_thread::sleep_for(quiesceTime);
        return leave();
    });
    if (!isLeft || *isLeft)
        return isLeft;
    return reportPause(false).map([] {
        std::this_thread::sleep_for(betweenPauses);
        return false;
    });
}

Result<void> DbMigrator::switchOver()
{
    std::this_thread::sleep_for(std::chrono::milliseconds(noticeMs - m_age.elapsed()));
    QElapsedTimer all;
    all.start();
    while (!all.hasExpired(maxCatchUpMs)) {
        TRY(advance(0));
        TRY(requireSameSchema());
        const qint64 started = all.elapsed();
        const auto isLeft = catchUp([] { return Result<void>(); }).and_then([&] {
            return all.elapsed() - started <= shortRoundMs ? pauseAndLeave() : Result<bool>(false);
        });
        if (!isLeft || *isLeft)
            return isLeft.map([](bool) {});
    }
    return fail(
        ErrorCode::Timeout,
        userText(
            "dbMigration.cannotCatchUp",
            u"for 10 minutes, rows were written faster than they could be copied to the new database; migrate when the load is lower"_s));
}

Result<void> DbMigrator::run()
{
    const auto compare = [this] {
        return m_copy->compare(m_reader, m_advance).map([this](std::vector<MigratedTable> tables) {
            m_migration.report.tables = std::move(tables);
        });
    };
    TRY(beginStep(u"prepare"_s));
    TRY(prepare());
    TRY(beginStep(u"copy"_s));
    TRY(inSnapshot(m_reader, [this] { return m_copy->copyAll(m_reader, m_advance); }));
    TRY(failPoint(FailPoint::MoveCopied));
    TRY(beginStep(u"compare"_s));
    TRY(catchUp(compare));
    TRY(beginStep(u"switch"_s));
    return switchOver().map([this] {
        static_cast<void>(failPoint(FailPoint::MoveLeft));
        for (const auto before :
             {StoredDbMigration::State::Importing, StoredDbMigration::State::Imported}) // a node that switches over does this too
            static_cast<void>(DbMigrationStore(m_writer).replace(as(before), as(StoredDbMigration::State::Imported)));
        m_migration.report.state = u"done"_s;
    });
}

} // namespace

Result<DbMigrationReport> runDbMigration(const DbMigrationRequest &request, const StoredDbMigration &started,
                                         const DbMigrationProgress &progress)
{
    const auto source = TRY(openForDbMigration(request.source, request.source.statementTimeout));
    StoredDbMigration migration = started;
    const auto done = connectBoth(request).and_then(
        [&](DbMigrationConnections connections) { return DbMigrator(*source, connections, migration, progress).run(); });
    if (done)
        return migration.report;
    DbMigrationStore store(*source);
    static_cast<void>(store.abandon(migration, done.error().detail)); // otherwise the nodes do this a minute later
    if (const auto now = store.find(); now && now->id == migration.id && now->state == StoredDbMigration::State::MigratedAway)
        return now->report; // only the commit's acknowledgement was lost
    return tl::unexpected(done.error());
}

} // namespace mdash
