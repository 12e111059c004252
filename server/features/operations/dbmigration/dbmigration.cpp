#include "features/move/databasemove.h"

#include "base/failpoint.h"
#include "features/move/movetarget.h"
#include "features/move/tablecopy.h"
#include "platform/storage/dialect.h"

#include <QElapsedTimer>

#include <thread>

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash {
namespace {

constexpr qint64 noticeMs = 1'500; // for nodes to hear of the move, so that they follow it at once
constexpr qint64 shortRoundMs = 400; // the next round will be as short, so it may be the one under the lock
constexpr qint64 longestCatchingUpMs = 600'000;
constexpr auto fencePatience = 400ms; // writers queue behind who waits for the fence
constexpr auto quietingTime = 250ms; // for nodes to hear of the pause and finish the requests that they have
constexpr auto betweenPauses = 1s;
constexpr auto targetPatience = 10s; // for one statement

/// Lets @p work see the database as it is at one instant, without keeping anybody from writing.
Result<void> inSnapshot(Database &database, const std::function<Result<void>()> &work)
{
    Result<void> done;
    switch (database.dialect().kind()) {
    case DatabaseKind::Sqlite: done = database.run(u"BEGIN"_s); break;
    case DatabaseKind::Postgres: done = database.run(u"BEGIN ISOLATION LEVEL REPEATABLE READ"_s); break;
    case DatabaseKind::Mysql:
        done = database.run(u"SET TRANSACTION ISOLATION LEVEL REPEATABLE READ"_s).and_then([&] { return database.run(u"BEGIN"_s); });
    }
    if (!done)
        return done;
    const int openings = database.openings();
    done = work();
    const auto ended = database.run(u"ROLLBACK"_s);
    if (database.openings() != openings)
        return fail(ErrorCode::Unavailable, u"the connection to the old database was lost"_s);
    return done ? ended : done;
}

struct MoveConnections
{
    std::unique_ptr<Database> reader, locker; // of the old database
    std::unique_ptr<Database> builder, writer; // of the new one
};

Result<MoveConnections> connectBoth(const MoveOrder &order)
{
    DatabaseOptions impatient = order.source;
    impatient.lockTimeout = fencePatience;
    MoveConnections all;
    const auto open = [](std::unique_ptr<Database> &place, const DatabaseOptions &options, std::chrono::milliseconds patience) {
        return openForMove(options, patience).map([&](std::unique_ptr<Database> opened) { place = std::move(opened); });
    };
    return movedDatabase(order.url, order.source)
        .and_then([&](const DatabaseOptions &target) {
            return open(all.builder, target, 0ms).and_then([&] { return open(all.writer, target, targetPatience); });
        })
        .and_then([&] { return open(all.reader, order.source, order.source.statementTimeout); })
        .and_then([&] { return open(all.locker, impatient, order.source.statementTimeout); })
        .map([&] { return std::move(all); });
}

/// One run of runMove().
class Mover
{
public:
    Mover(Database &source, MoveConnections &connections, StoredMove &move, const MoveProgress &progress)
        : m_source(source), m_reader(*connections.reader), m_locker(*connections.locker), m_builder(*connections.builder),
          m_writer(*connections.writer), m_move(move), m_progress(progress)
    {
        m_age.start();
    }

    Result<void> run();

private:
    Result<void> prepare();
    Result<void> catchUp(const std::function<Result<void>()> &inSameSnapshot);
    Result<void> switchOver();
    Result<bool> pauseAndLeave();
    Result<void> tellPause(bool isPausing);
    Result<bool> leave();
    Result<void> beginStep(const QString &step);
    Result<void> advance(qint64 rows);
    Result<void> expectSameSchema();
    [[nodiscard]] StoredMove as(StoredMove::State state) const;

    Database &m_source, &m_reader, &m_locker, &m_builder, &m_writer;
    StoredMove &m_move;
    const MoveProgress &m_progress;
    const TableCopy::Progress m_advance = [this](qint64 rows) { return advance(rows); };
    std::optional<TableCopy> m_copy;
    QElapsedTimer m_age, m_sinceNote;
};

const Error moveCancelled{ErrorCode::PreconditionFailed, u"the move was cancelled"_s, {}, {}};

/// Only the old database keeps the url.
StoredMove Mover::as(StoredMove::State state) const
{
    StoredMove move = m_move;
    move.state = state;
    move.report.state = u"done"_s;
    if (state != StoredMove::State::Left)
        move.sealedUrl.clear();
    return move;
}

Result<void> Mover::advance(qint64 rows)
{
    m_move.report.rowsDone += rows;
    if (m_sinceNote.isValid() && !m_sinceNote.hasExpired(1'000))
        return {};
    const auto goesOn = m_progress(m_move.report).and_then([this] { return MoveStore(m_source).announce(m_move, m_move); });
    m_sinceNote.start();
    return goesOn.and_then([](bool isMine) { return isMine ? Result<void>() : tl::unexpected(moveCancelled); });
}

Result<void> Mover::beginStep(const QString &step)
{
    m_move.report.step = step;
    m_move.report.rowsDone = 0;
    m_sinceNote.invalidate();
    return advance(0);
}

Result<void> Mover::expectSameSchema()
{
    return readMovedTables(m_source).and_then([this](const auto &tables) { return expectSameTables(tables, m_copy->tables()); });
}

Result<void> Mover::prepare()
{
    const StoredMove arriving = as(StoredMove::State::Arriving);
    auto tables = prepareTarget(m_source, m_builder, arriving, [this] { return advance(0); });
    if (!tables)
        return tl::unexpected(tables.error());
    m_copy.emplace(m_writer, *std::move(tables), arriving);
    return expectSameSchema().and_then([this] {
        return ChangeLog(m_source, m_move.id).begin(m_copy->tables(), [this] { return advance(0); }).map_error([this](const Error &error) {
            return explainMoveFailure(error, u"triggers in the old database"_s, m_source);
        });
    });
}

Result<void> Mover::catchUp(const std::function<Result<void>()> &inSameSnapshot)
{
    Result<ChangedRows> changed;
    const auto copy = [&] {
        changed = ChangeLog(m_reader, m_move.id).read(m_copy->tables());
        return changed.and_then([this](const ChangedRows &rows) { return m_copy->copyChanged(m_reader, rows, m_advance); })
            .map([this](qint64 rows) { m_move.report.changedRows += rows; })
            .and_then(inSameSnapshot);
    };
    return inSnapshot(m_reader, copy).and_then([&] { return ChangeLog(m_source, m_move.id).forget(changed->entries); });
}

/// False if the writers did not make way in time. The commit is the one instant at which the new database takes over.
Result<bool> Mover::leave()
{
    QElapsedTimer pause;
    pause.start();
    ChangeLog log(m_locker, m_move.id);
    auto transaction = Transaction::begin(m_locker);
    const auto isMine =
        transaction ? MoveStore(m_locker).replace(m_move, as(StoredMove::State::Left)) : tl::unexpected(transaction.error());
    if (isMine && !*isMine)
        return tl::unexpected(moveCancelled);
    if (const auto closed = isMine.and_then([&](bool) { return log.closeFence(); }); !closed)
        return closed.error().code == ErrorCode::Unavailable ? Result<bool>(false) : tl::unexpected(closed.error());
    return log.read(m_copy->tables())
        .and_then([this](const ChangedRows &changed) {
            return m_copy->copyChanged(
                m_locker, changed, [](qint64) { return Result<void>(); }, [this] { return releaseNodes(m_writer); });
        })
        .map([this](qint64 rows) { m_move.report.changedRows += rows; })
        .and_then([] { return failPoint(FailPoint::MoveFenced); })
        .and_then([&] { return transaction->commit(); })
        .map([&] {
            m_move.report.pauseMs = pause.elapsed();
            return true;
        });
}

Result<void> Mover::tellPause(bool isPausing)
{
    StoredMove told = m_move;
    told.report.isPausing = isPausing;
    return MoveStore(m_source).announce(m_move, told).and_then([](bool isMine) {
        return isMine ? Result<void>() : tl::unexpected(moveCancelled);
    });
}

/// A write that meets the closed fence fails, so nodes let new requests wait before it closes.
Result<bool> Mover::pauseAndLeave()
{
    const auto isLeft = tellPause(true).and_then([this] {
        std::this_thread::sleep_for(quietingTime);
        return leave();
    });
    if (!isLeft || *isLeft)
        return isLeft;
    return tellPause(false).map([] {
        std::this_thread::sleep_for(betweenPauses);
        return false;
    });
}

Result<void> Mover::switchOver()
{
    std::this_thread::sleep_for(std::chrono::milliseconds(noticeMs - m_age.elapsed()));
    QElapsedTimer all;
    all.start();
    while (!all.hasExpired(longestCatchingUpMs)) {
        if (const auto goesOn = advance(0).and_then([this] { return expectSameSchema(); }); !goesOn)
            return goesOn;
        const qint64 began = all.elapsed();
        const auto isLeft = catchUp([] { return Result<void>(); }).and_then([&] {
            return all.elapsed() - began <= shortRoundMs ? pauseAndLeave() : Result<bool>(false);
        });
        if (!isLeft || *isLeft)
            return isLeft.map([](bool) {});
    }
    return fail(ErrorCode::Timeout, u"for 10 minutes rows were written faster than the new database took them; move when it is quieter"_s);
}

Result<void> Mover::run()
{
    const auto compare = [this] {
        return m_copy->compare(m_reader, m_advance).map([this](std::vector<MovedTable> tables) {
            m_move.report.tables = std::move(tables);
        });
    };
    return beginStep(u"prepare"_s)
        .and_then([this] { return prepare(); })
        .and_then([this] { return beginStep(u"copy"_s); })
        .and_then([this] { return inSnapshot(m_reader, [this] { return m_copy->copyAll(m_reader, m_advance); }); })
        .and_then([] { return failPoint(FailPoint::MoveCopied); })
        .and_then([this] { return beginStep(u"compare"_s); })
        .and_then([&] { return catchUp(compare); })
        .and_then([this] { return beginStep(u"switch"_s); })
        .and_then([this] { return switchOver(); })
        .map([this] {
            static_cast<void>(failPoint(FailPoint::MoveLeft));
            for (const auto before : {StoredMove::State::Arriving, StoredMove::State::Arrived}) // a node that follows does it, too
                static_cast<void>(MoveStore(m_writer).replace(as(before), as(StoredMove::State::Arrived)));
            m_move.report.state = u"done"_s;
        });
}

} // namespace

Result<MoveReport> runMove(const MoveOrder &order, const StoredMove &begun, const MoveProgress &progress)
{
    const auto source = openForMove(order.source, order.source.statementTimeout);
    if (!source)
        return tl::unexpected(source.error());
    StoredMove move = begun;
    const auto done =
        connectBoth(order).and_then([&](MoveConnections connections) { return Mover(**source, connections, move, progress).run(); });
    if (done)
        return move.report;
    MoveStore store(**source);
    static_cast<void>(store.abandon(move, done.error().detail)); // else the nodes do it, a minute later
    if (const auto now = store.find(); now && now->id == move.id && now->state == StoredMove::State::Left)
        return now->report; // only the answer to the commit was lost
    return tl::unexpected(done.error());
}

} // namespace mdash
