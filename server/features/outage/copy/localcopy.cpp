#include "features/outage/copy/localcopy.h"

#include "base/try.h"
#include "platform/cluster/mustmatch.h"
#include "platform/cluster/setaside.h"
#include "platform/storage/databasegate.h"
#include "platform/storage/sqlfailure.h"

#include <QFile>

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash {

namespace {

const QString copyWarningKind = u"outage-copy"_s;

} // namespace

LocalCopy::LocalCopy(NodeBase &node, const OutageFiles &files, Source source)
    : m_node(node), m_files(files), m_source(std::move(source)), m_thread(1s, [this] { run(); }, [this] { m_writer.reset(); })
{}

std::shared_ptr<const CopyHeader> LocalCopy::header() const
{
    const std::lock_guard lock(m_mutex);
    return m_header;
}

void LocalCopy::setHeader(std::optional<CopyHeader> header)
{
    const std::lock_guard lock(m_mutex);
    m_header = header ? std::make_shared<const CopyHeader>(*std::move(header)) : nullptr;
}

void LocalCopy::updateSoon()
{
    if (!m_isWanted.exchange(true) && header())
        m_thread.wake();
}

void LocalCopy::warn(const UserText &problem, Millis atLeastFor)
{
    const Finding warning{
        .kind = copyWarningKind,
        .text = problem,
        .advice = userText(
            "outage.copyAdvice",
            u"Check the database's locks and connections, and the node's data directory. Without a current copy, the node cannot work during a database outage."_s)};
    if (std::ranges::count(m_node.warnings.all(), warning) == 0)
        qWarning().noquote() << problem;
    m_node.warnings.raise(warning);
    m_warnsUntil = std::max(m_warnsUntil, m_node.boot.now() + atLeastFor);
}

/// Finds the copy of an earlier run, which is all that the node has if it starts during an outage. False if it cannot be read now.
bool LocalCopy::load()
{
    const auto stored = verifyCopy(m_files.copy);
    if (!stored && stored.error().messageId != fileDamaged) {
        warn(userText("outage.copyUnreadable", u"The local copy of the database cannot be read: %1"_s, stored.error().detail), 0ms);
        return false;
    }
    const auto header = stored.value_or(std::nullopt);
    const auto isConfigured = [this](const QString &database) { return m_source.databases.contains(database); };
    if (header && header->nodeId == m_source.nodeId && std::ranges::any_of(header->databases, isConfigured) &&
        header->cluster.keyCheck == Fingerprints(m_node.secretKey).keyCheck(header->cluster.clusterId))
        setHeader(header);
    return true;
}

Result<void> LocalCopy::connect(const QString &clusterId)
{
    TRY(m_files.createDirectory());
    DatabaseOptions options = m_node.database;
    if (options.kind == DatabaseKind::Mysql) // a pooler would pass it on to other connections
        options.lockTimeout = CopyWriter::lockTimeout;
    auto source = TRY(Database::open(options));
    const bool isSetAside = TRY(makeWayForCopy(m_files, clusterId));
    if (isSetAside)
        warn(userText("outage.copySetAside", u"The local copy of the database was damaged or from another cluster, and was set aside."_s),
             10min);
    if (!QFile::exists(m_files.copy))
        setHeader(std::nullopt);
    m_verifiedAt = m_node.boot.now();
    m_checkedOpenings = 0;
    m_writer = std::make_unique<CopyWriter>(std::move(source), m_files.copy, [this] { return m_isStopping.load(); });
    return {};
}

/// After a restore, the copies hold the only record of what has changed since the backup.
Result<void> LocalCopy::keepCopyIfNewer()
{
    const auto present = header();
    const bool isNewer = TRY(present ? m_writer->isSourceOlderThan(*present) : false);
    m_mayBeRestored = false;
    if (!isNewer || std::exchange(m_keptCopy, present->copiedAt()) == present->copiedAt())
        return {};
    const QString duplicate = m_files.directory + "/copy-before-restore.db"_L1;
    const auto kept = Database::open(localFileOptions(m_files.copy))
                          .and_then([&](const auto &copy) { return copy->execute(u"VACUUM INTO ?"_s, {duplicate}); })
                          .and_then([&](qint64) { return setAside(m_files.dataDirectory, {duplicate}, u"the database is older"_s); });
    removeSqliteFile(duplicate);
    if (!kept) // a current copy matters more
        warn(userText("outage.copyNotKept", u"The local copy was newer than the database, but could not be set aside: %1"_s,
                      kept.error().detail),
             10min);
    return {};
}

/// The copy must not follow a half-loaded database, even if it reconnects before the heartbeat does.
Result<void> LocalCopy::requireAllRows()
{
    Database &source = m_writer->source();
    DatabaseGate *gate = m_node.database.gate.get();
    TRY(m_missingRules.run(source, gate));
    if (!gate || std::exchange(m_checkedOpenings, source.openings()) == source.openings() || !m_source.lacksRows(source))
        return {};
    gate->isForeign = true;
    return tl::unexpected(toError(SqlFailure::Emptied));
}

Result<void> LocalCopy::update(const QString &clusterId, bool isPartial)
{
    if (m_files.isDiskFull())
        return fail(ErrorCode::Unavailable, userText("outage.diskFull", u"the disk is full"_s));
    if (!m_writer || m_node.boot.now() > m_verifiedAt + 1h)
        TRY(connect(clusterId));
    if (!isPartial)
        TRY(requireAllRows());
    if (m_mayBeRestored)
        TRY(keepCopyIfNewer());
    static const QString layout = copyLayout();
    auto stored = m_writer->update({.cluster = {.clusterId = clusterId, .clockOffset = m_node.clockOffset().count()},
                                    .nodeId = m_node.nodeId,
                                    .databases = m_source.databases,
                                    .layout = layout},
                                   isPartial);
    if (!stored) {
        m_writer.reset();
        m_mayBeRestored = true;
        return tl::unexpected(stored.error());
    }
    if (header() || !*stored || !(*stored)->isMigrating)
        setHeader(*std::move(stored));
    if (m_node.health.isReady())
        QFile::remove(m_files.readsEnded);
    return {};
}

void LocalCopy::checkRoom()
{
    const bool allocates = m_lacksRoom || m_node.boot.now() >= m_allocatesAt;
    if (allocates)
        m_allocatesAt = m_node.boot.now() + 1min;
    m_lacksRoom = header() && !m_files.hasRoom(allocates);
    m_node.warnings.set(
        {.kind = u"outage-room"_s,
         .text = userText("outage.noRoom", u"The data directory lacks the %1 MB that outage mode needs."_s,
                          m_files.roomNeeded() / 1'000'000 + 1),
         .advice = userText("outage.noRoomAdvice",
                            u"Free some space, or enlarge the volume. Otherwise the node cannot work during a database outage."_s)},
        m_lacksRoom);
}

void LocalCopy::run()
{
    if (!m_isLoaded) {
        m_isLoaded = load();
        m_hasTriedToLoad = true;
        m_hasTriedToLoad.notify_all();
        return;
    }
    const Millis startedAt = m_node.boot.now();
    const QString clusterId = m_source.readableCluster();
    if (clusterId.isEmpty()) {
        m_failures = 0;
        m_mayBeRestored = true;
        m_earliestAt = m_dueAt = {};
    }
    if (clusterId.isEmpty() || startedAt < m_earliestAt || (!m_isWanted.exchange(false) && startedAt < m_dueAt))
        return;
    const auto updated = update(clusterId, false);
    const bool isPartlyUpdated = !updated && header() && !m_source.readableCluster().isEmpty() && update(clusterId, true);
    checkRoom();
    const Millis now = m_node.boot.now();
    m_failures = updated ? 0 : m_failures + 1;
    // Early updates take at most a twentieth of the time. After failures, the pause grows to 30 s.
    m_earliestAt = now + (updated ? std::min<Millis>(20 * (now - startedAt), timers::copyInterval - 1s)
                                  : std::min(m_failures, isPartlyUpdated ? 1 : 15) * 2s);
    m_dueAt = updated ? startedAt + timers::copyInterval - 500ms : now;
    if (m_failures > 1 && !m_isStopping) // the first failure may be the beginning of an outage
        warn(userText("outage.copyFailed", u"The local copy of the database cannot be updated: %1"_s, updated.error().detail), 0ms);
    else if (updated && now >= m_warnsUntil)
        m_node.warnings.clear(copyWarningKind);
}

} // namespace mdash
