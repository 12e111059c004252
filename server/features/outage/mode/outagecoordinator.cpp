#include "features/outage/mode/outagecoordinator.h"

#include "base/try.h"
#include "features/alerting/states/outagerecovery.h"
#include "features/outage/journal/deliveryentry.h"
#include "features/outage/peers/outagedecision.h"
#include "platform/cluster/outagehistory.h"

#include <QFile>

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash {

namespace {

constexpr Millis pollsAhead{3'000}; // of outage mode, so that one lost response does not start it
constexpr Millis maxPeerWait{60'000}, maxWriteBackTime{300'000}; // after these, notifications resume at the risk of duplicates

Result<ClusterFacts> clusterFactsOn(OutageWork &work)
{
    return readClusterFacts(work.database, work.node.clockOffset());
}

bool isStillWritingBack(const ListedNode &node)
{
    return node.hasDatabase && node.outage && node.outage->isWritingBack;
}

} // namespace

OutageCoordinator::OutageCoordinator(NodeBase &node, OutageHost host, StatusBoard &board, PostTo<OutageWork> workers)
    : m_node(node), m_host(std::move(host)), m_board(board), m_workers(std::move(workers)),
      m_self{.id = m_host.nodeId, .name = node.name(), .url = m_host.url}
{
    m_node.outage.setNotifyMode(NotifyMode::Paused);
    const std::lock_guard lock(m_mutex);
    m_copy = std::make_unique<LocalCopy>(node, m_files,
                                         LocalCopy::Source{m_host.nodeId, m_host.databases, [this] { return readableCluster(); }});
    m_thread = std::make_unique<RepeatingThread>(1s, [this] { run(); }, [this] { m_mode.reset(); });
}

void OutageCoordinator::wake()
{
    const std::lock_guard lock(m_mutex);
    if (m_thread)
        m_thread->wake();
}

void OutageCoordinator::stop()
{
    const auto take = [this](auto &part) {
        const std::lock_guard lock(m_mutex);
        return std::move(part);
    };
    take(m_thread).reset();
    take(m_copy).reset();
}

void OutageCoordinator::onEvent(const ReceivedEvent &event)
{
    if (event.topic == "session"_L1)
        m_journals.noteRevocation(event, m_node.clock.now() + m_node.clockOffset());
    const std::lock_guard lock(m_mutex);
    if (m_copy)
        m_copy->updateSoon();
}

OutageHeartbeat OutageCoordinator::heartbeat() const
{
    const std::lock_guard lock(m_mutex);
    const auto header = m_copy ? m_copy->header() : nullptr;
    return {header ? header->cluster.time : 0, m_isWritingBack, m_database.isDiskFull()};
}

QString OutageCoordinator::readableCluster() const
{
    const DatabaseAccess access = m_host.access();
    const std::lock_guard lock(m_mutex);
    return access == DatabaseAccess::Working || access == DatabaseAccess::Unwritable ? m_joinedCluster : QString();
}

void OutageCoordinator::run()
{
    m_header = m_copy->header();
    const auto seesFullDisk = [this](const ListedNode &node) {
        return node.id != m_self.id && node.hasDatabase && node.outage && node.outage->isDiskFull;
    };
    m_database.update(m_header && std::ranges::any_of(m_header->cluster.nodes, seesFullDisk));
    if (!m_hasJoined && m_header) {
        m_self.clusterId = m_header->cluster.clusterId;
        m_self.databaseSeenAt = std::max(m_self.databaseSeenAt, m_header->cluster.time);
    }
    if (!m_hasJoined && m_database.isWorking())
        join();
    describeSelf();
    publish();
    const bool isAsked = m_board.takeConfirmation();
    if (isAsked || m_database.isLostFor(m_hasJoined ? m_settings.beginsAfter - pollsAhead : 0ms))
        beginIncident();
    if (m_incident)
        runIncident();
    if (!m_incident && (m_hasJoined || m_database.workingFor() > maxPeerWait) && m_database.isWorking()) {
        m_node.outage.setNotifyMode(NotifyMode::Normal);
        m_node.outage.mayMissPostedAlerts = false;
        removeJournalIfDue();
    }
}

/// A node that starts asks its peers only if they may be in outage mode: if none has the database, or one says so in its heartbeat.
void OutageCoordinator::join()
{
    auto facts = runOnWorker(m_workers, clusterFactsOn);
    if (!facts)
        return;
    if (std::exchange(m_self.clusterId, facts->clusterId) != facts->clusterId) {
        leaveOutageMode();
        m_incident.reset();
        m_journals.remove();
    }
    m_self.id = m_node.nodeId;
    m_hasJoined = true;
    std::erase_if(facts->nodes, [this](const ListedNode &node) { return node.id == m_self.id || !node.outage; });
    const bool isFirst = !facts->nodes.empty() && std::ranges::none_of(facts->nodes, &ListedNode::hasDatabase);
    if (isFirst || std::ranges::any_of(facts->nodes, isStillWritingBack) || m_journals.exists(m_self.clusterId))
        beginIncident();
    const std::lock_guard lock(m_mutex);
    m_joinedCluster = m_self.clusterId;
}

void OutageCoordinator::beginIncident()
{
    if (m_incident || m_self.clusterId.isEmpty())
        return;
    m_node.outage.setNotifyMode(NotifyMode::Paused);
    m_incident = std::make_unique<Incident>(Peers::Options{m_node.secretKey, m_self.clusterId, m_self.id, m_host.balancerUrl}, m_node.boot);
    if (m_header)
        m_incident->peers.add(m_header->cluster.nodes);
}

bool OutageCoordinator::hasUsableCopy() const
{
    return m_header && !m_header->isMigrating && m_header->cluster.clusterId == m_self.clusterId &&
           m_node.clock.now() + Millis(m_header->cluster.clockOffset) - m_header->copiedAt() < m_settings.pagingLimit &&
           (!m_incident || m_node.boot.now() >= m_incident->startsAt);
}

void OutageCoordinator::describeSelf()
{
    m_self.hasDatabase = m_mode ? m_database.isStable() : m_database.isWorking();
    m_self.hasLostDatabase = m_mode ? !m_self.hasDatabase : m_database.isLost();
    m_self.notifiesNormally = m_self.hasDatabase && m_settings.hasAlerting && m_node.health.state() == NodeState::Ready &&
                              (!m_incident || m_incident->areStatesCurrent);
    m_self.isFinishing = m_database.isLost() && !m_self.clusterId.isEmpty() && !(m_incident && m_incident->hasJournalledDeliveries);
    m_self.isInOutageMode = m_mode != nullptr;
    if (m_database.isStable())
        m_self.databaseSeenAt = epochMillisOf(m_node.clock.now() + m_node.clockOffset());
    if (!m_mode) {
        m_self.isCandidate = m_self.isSender = false;
        m_self.copiedAt = m_database.isLost() && m_settings.hasAlerting && hasUsableCopy() && m_incident && m_incident->startsAt == 0ms
                              ? m_header->cluster.time
                              : 0;
    }
}

void OutageCoordinator::publish()
{
    m_board.publish(m_self, m_mode ? std::optional(m_mode->report()) : std::nullopt, m_journals.journal());
}

/// Outage mode goes on until the nodes have stored what they evaluated meanwhile.
void OutageCoordinator::readDatabase()
{
    Incident &incident = *m_incident;
    if (!m_database.isWorking() || !m_hasJoined) {
        incident.areStatesCurrent = incident.hasWrittenChanges = false;
        return;
    }
    if (auto facts = runOnWorker(m_workers, clusterFactsOn)) {
        incident.nodes = std::move(facts->nodes);
        incident.peers.add(incident.nodes);
    }
    const auto isRecovering = [](OutageWork &work) { return OutageRecovery(work.database).isInProgress(false); };
    incident.areStatesCurrent = incident.areStatesCurrent || m_database.workingFor() > OutageRecovery::maxDuration ||
                                !runOnWorker(m_workers, isRecovering).value_or(true);
}

/// Returns false while the peers have more entries. A node whose disk fails goes on without a journal.
bool OutageCoordinator::exchangeJournals()
{
    Incident &incident = *m_incident;
    const bool isWithoutCopy = m_database.isLostFor(m_settings.beginsAfter) && !hasUsableCopy(); // it may not know its peers either
    const bool isOutage = m_mode || isWithoutCopy || incident.peers.any(&PeerStatus::isInOutageMode);
    const bool hasEntries =
        m_journals.exists(m_self.clusterId) || incident.peers.any([](const PeerStatus &peer) { return peer.journalEnd > 0; });
    const bool isOpen = (isOutage || hasEntries) && m_journals.open(m_self.clusterId);
    if (isOutage) {
        m_node.outage.setNotifyMode(NotifyMode::Paused);
        m_node.outage.mayMissPostedAlerts = true;
    }
    const bool hasFinished = m_node.outage.deliveriesInProgress == 0 || m_node.boot.now() > incident.beganAt + maxPeerWait / 2;
    if (isOutage && hasFinished && !std::exchange(incident.hasJournalledDeliveries, true) && isOpen) {
        const TimePoint since = fromEpochMillis(m_self.databaseSeenAt) - 2min;
        static_cast<void>(
            m_journals.journal()->add(entriesBeforeOutage(m_settings.dataDirectory, m_node.clock, since))); // at worst, duplicates
    }
    if (isOpen && isOutage)
        static_cast<void>(m_journals.addRevocations()); // tried again in the next round
    return !isOpen || incident.peers.fetchJournals(*m_journals.journal());
}

/// A node does not wait for `outage_after` again if it was in outage mode before a restart, or if a peer is.
bool OutageCoordinator::isOutageModeDue() const
{
    const bool hasBegun = m_incident->peers.any(&PeerStatus::isInOutageMode) || (!m_hasJoined && QFile::exists(m_files.workingCopy));
    return m_database.isLostFor(hasBegun ? 1s : m_settings.beginsAfter) && hasUsableCopy() && !m_node.health.isEnding();
}

Result<void> OutageCoordinator::enterOutageMode()
{
    TRY(m_journals.open(m_self.clusterId));
    publish(); // the features on the copy find the journal there
    WorkingCopy copy = TRY(WorkingCopy::open(m_files, *m_header));
    auto server = TRY(m_host.startCopyServer(copy.database, m_self.id, copy.header.copiedAt()));
    m_mode = std::make_unique<OutageMode>(OutageMode::Context{m_node, m_settings, m_files, *m_journals.journal()}, std::move(copy.header),
                                          std::move(server));
    m_isWritingBack = true;
    return {};
}

void OutageCoordinator::leaveOutageMode()
{
    auto ending = std::move(m_mode);
    describeSelf();
    publish();
    ending.reset();
    WorkingCopy::remove(m_files);
}

void OutageCoordinator::runIncident()
{
    Incident &incident = *m_incident;
    readDatabase();
    describeSelf();
    publish(); // before the poll: see decideOutage()
    const Millis polledAt = m_node.boot.now();
    incident.peers.poll();
    for (const PeerStatus &peer : incident.peers.statuses())
        m_self.databaseSeenAt = std::max(m_self.databaseSeenAt, peer.databaseSeenAt);
    const bool isCutOff = m_database.isLost() && incident.peers.any(&PeerStatus::notifiesNormally);
    if (isCutOff)
        m_database.restartLoss();
    if (const auto entered = !m_mode && isOutageModeDue() ? enterOutageMode() : Result<void>(); !entered) {
        qCritical().noquote() << "failed to enter outage mode:" << entered.error().detail;
        WorkingCopy::remove(m_files);
        incident.startsAt = m_node.boot.now() + 30s;
    }
    const bool hasPeerJournals = exchangeJournals();
    if (m_database.isWorking() && m_hasJoined)
        writeBackChanges();
    if (m_mode) {
        m_mode->update({.peers = incident.peers,
                        .polledAt = polledAt,
                        .hasPeerJournals = hasPeerJournals,
                        .readsUseDatabase = incident.hasWrittenChanges || m_database.isOnlyReadable(),
                        .writesUseDatabase = incident.hasWrittenChanges},
                       m_self);
        publish();
    }
    if (m_self.hasDatabase && incident.areStatesCurrent)
        returnToDatabase(hasPeerJournals);
    else if (m_mode && !m_self.isSender && (isCutOff || m_mode->isExpired()))
        leaveOutageMode();
}

/// Also records the outage, which the heartbeats do not show if a restarted node has reconnected first.
void OutageCoordinator::writeBackChanges()
{
    if (!m_journals.writeBackChanges() || std::exchange(m_incident->hasWrittenChanges, true) || !m_mode || !m_mode->wasConfirmed())
        return;
    const Millis duration = m_node.clock.now() + m_node.clockOffset() - fromEpochMillis(m_mode->report().since);
    static_cast<void>(
        runOnWorker(m_workers, [duration](OutageWork &work) { return recordOutage(work.database, work.node.name(), duration); }));
}

/// The journals of peers that respond are this node's too. For the others it waits, if their heartbeats show that they have one.
void OutageCoordinator::returnToDatabase(bool hasPeerJournals)
{
    const Peers &peers = m_incident->peers;
    const bool waitsForPeers = m_database.workingFor() < maxPeerWait;
    if (waitsForPeers && (m_self.isSender || peers.any(&PeerStatus::isSender) || !hasPeerJournals))
        return;
    if (!(m_journals.writeBackChanges() && m_journals.writeBackDeliveries()) && m_database.workingFor() < maxWriteBackTime)
        return;
    if (m_isWritingBack.exchange(false))
        m_host.sendHeartbeat();
    const auto isAwaited = [&](const ListedNode &node) {
        return node.id != m_self.id && isStillWritingBack(node) && !peers.any([&](const PeerStatus &peer) { return peer.id == node.id; });
    };
    if (waitsForPeers && std::ranges::any_of(m_incident->nodes, isAwaited))
        return;

    m_node.outage.setNotifyMode(NotifyMode::Normal);
    m_returnedAt = epochMillisOf(m_node.clock.now() + m_node.clockOffset());
    m_incident.reset();
    leaveOutageMode();
}

/// Until then, a second outage would need it.
void OutageCoordinator::removeJournalIfDue()
{
    const qint64 copiedAt = m_header ? m_header->cluster.time : m_self.databaseSeenAt;
    if (m_journals.writeBackChanges() && m_journals.writeBackDeliveries() && copiedAt > m_returnedAt + maxCopyLag.count())
        m_journals.remove();
}

} // namespace mdash
