#include "features/outage/mode/outageincident.h"

#include "base/try.h"
#include "features/alerting/states/outagerecovery.h"
#include "features/outage/copy/workingcopy.h"
#include "features/outage/journal/deliveryentry.h"
#include "features/outage/journal/outageentries.h"
#include "features/outage/mode/timemark.h"
#include "platform/cluster/clusterstate.h"
#include "platform/cluster/outagehistory.h"

#include <QFile>

using namespace std::chrono_literals;

namespace mdash {

namespace {

constexpr Millis beforeAllCopies = 4 * timers::maxCopyLag; // counted from the last use of the database

/// The sender's copy may be older.
Result<OutageEntries> silencesInCopy(const OutageFiles &files, TimePoint since)
{
    const auto copy = TRY(Database::open(localFileOptions(files.copy)));
    return entriesOfSilences(*copy, {}, since);
}

QString lastUseMarkOf(const OutageFiles &files)
{
    return files.workingDirectory + QStringLiteral("/last-use");
}

/// After a longer absence, this may be another outage, with peers that the copy does not list. They call within `outage_after`.
bool hasJustUsedWorkingCopy(const OutageContext &context)
{
    const TimePoint now = context.clock.now();
    return QFile::exists(context.files.workingCopy) &&
           now - readTimeMark(lastUseMarkOf(context.files)).value_or(now) <= timers::maxPeerWait;
}

} // namespace

OutageIncident::OutageIncident(Parts parts)
    : m_parts(parts), m_peers(m_context.openNetwork(), m_node.nodeId, m_context.host.loadBalancerUrl, m_context.boot)
{
    m_journals.rewind();
    if (m_node.header)
        m_peers.add(m_node.header->cluster.nodes);
}

const IncidentObservations &OutageIncident::observe()
{
    m_seen.isOnCopy = m_mode != nullptr;
    m_seen.isCopyDelivering = m_mode && m_mode->isDelivering();
    m_seen.hasJournalledDeliveries = m_journalledSince.has_value();
    return m_seen;
}

void OutageIncident::steerCopy()
{
    if (m_round.actions.copy == RoundActions::Copy::Stop) {
        m_mode.reset();
        m_exchange.copy.reset();
        WorkingCopy::remove(m_context.files);
    } else if (m_round.incident.copy) {
        m_mode->steer(*m_round.incident.copy);
    }
}

void OutageIncident::readDatabase()
{
    const Millis now = m_context.boot.now();
    const bool isWorking = m_node.database.isWorking();
    if (!m_node.usesDatabase() || now - m_listedAt > 2 * overdueHeartbeat)
        m_seen.listed.clear();
    if (!m_node.usesDatabase() || (!isWorking && isOnWayBack(m_round.phase)))
        m_reading.forget();
    const auto read = [now, asksForStates = isWorking && !m_seen.areStatesCurrent(m_node.database)](OutageWork &work) -> Result<Reading> {
        ClusterFacts facts = TRY(readClusterFacts(work.database, {}));
        const bool areCurrent = asksForStates && !OutageRecovery(work.database).isInProgress(false).value_or(true);
        return Reading{std::move(facts.nodes), areCurrent ? std::optional(now) : std::nullopt};
    };
    if (auto reading = m_node.usesDatabase() ? m_reading.poll(m_context.workers, read) : std::nullopt; reading && *reading) {
        m_seen.listed = std::move((*reading)->nodes);
        m_seen.statesCurrentAt = std::max(m_seen.statesCurrentAt, (*reading)->statesCurrentAt);
        m_listedAt = m_context.boot.now();
    }
}

void OutageIncident::pollPeers(const StatusBoard::Callers &alsoKnown, bool isLeavingCluster)
{
    for (const auto &[id, caller] : alsoKnown)
        m_peers.add(caller);
    m_peers.add(m_seen.listed);
    const Millis beganAt = m_context.boot.now();
    m_peers.poll(m_round.status);
    m_poll = {m_round.status, beganAt, m_context.boot.now(), m_peers.statuses(), m_peers.reachesLoadBalancer()};
    m_parts.board.setPeers(m_node.header ? m_node.header->cluster.nodes : std::vector<ListedNode>(), m_peers.statuses());
    m_seen.hasJustUsedCopy = !m_node.hasJoined && (isLeavingCluster || hasJustUsedWorkingCopy(m_context));
    for (const PeerStatus &peer : m_poll.peers) {
        if (m_node.database.isLost())
            m_parts.clock.follow(peer, m_mode != nullptr);
    }
}

void OutageIncident::enterOutageMode()
{
    auto mode = m_journals.open(m_node.clusterId).and_then([this] {
        m_parts.board.setJournal(m_journals.journal()); // the features on the copy find it there
        return OutageMode::start(m_context, *m_journals.journal(), *m_node.header, m_round.status, m_parts.clock.lead());
    });
    if (mode) {
        m_mode = *std::move(mode);
        return;
    }
    qCritical().noquote() << "failed to enter outage mode:" << mode.error().detail;
    WorkingCopy::remove(m_context.files);
    m_seen.startFailedAt = m_context.boot.now();
}

void OutageIncident::prepareCopy()
{
    if (m_mode) {
        m_mode->followClock(m_parts.clock.lead());
        writeTimeMark(lastUseMarkOf(m_context.files), m_context.clock.now());
    }
    if (m_round.actions.copy == RoundActions::Copy::Refresh)
        m_mode->refresh(*m_node.header);
    else if (m_round.actions.copy == RoundActions::Copy::Start)
        enterOutageMode();
}

/// A node that does not evaluate goes back further for a peer with an older copy, because that peer will be the sender.
void OutageIncident::journalEarlierWork(bool isOpen, TimePoint since)
{
    bool isDue = !m_journalledSince;
    for (const PeerStatus &peer : m_peers.statuses()) {
        const TimePoint neededSince = fromEpochMillis(peer.copiedAt) - timers::maxCopyLag;
        if (m_round.status.lacksEvaluation && peer.copiedAt > 0 && neededSince < std::min(since, m_journalledSince.value_or(since))) {
            since = neededSince;
            isDue = true;
        }
    }
    if (!isDue)
        return;
    m_journalledSince = since;
    if (!isOpen)
        return;
    OutageJournal &journal = *m_journals.journal(); // a failure causes duplicates at worst
    static_cast<void>(
        journal.add(entriesBeforeOutage(m_context.settings.dataDirectory, m_context.clock, std::max(since, m_parts.changedClusterAt))));
    if (m_node.hasUsableCopy() && QFile::exists(m_context.files.copy))
        static_cast<void>(silencesInCopy(m_context.files, since).and_then([&](const auto &entries) { return journal.add(entries); }));
}

/// The feeds are separate, because the table of one may be locked.
void OutageIncident::journalDatabaseChanges(TimePoint since)
{
    if (m_feeds.empty()) {
        m_feeds.emplace_back([](Database &database, TimePoint from) { return entriesOfSilences(database, {}, from); }, since);
        m_feeds.emplace_back(entriesOfStoredPosts, since);
    }
    for (JournalFeed &feed : m_feeds)
        feed.update(m_context.workers, *m_journals.journal(), m_parts.clock.now());
}

/// A node whose disk fails goes on without a journal.
void OutageIncident::exchangeJournals()
{
    const RoundActions &actions = m_round.actions;
    const bool hasEntries = m_journals.exists(m_node.clusterId) || m_poll.any([](const auto &peer) { return peer.journalEnd > 0; });
    const bool isOpen = (actions.keepsJournal || hasEntries) && m_journals.open(m_node.clusterId);
    const TimePoint since = fromEpochMillis(m_round.status.alertedAt) - beforeAllCopies;
    if (actions.journalsDeliveries)
        journalEarlierWork(isOpen, since);
    if (isOpen && actions.keepsJournal) {
        static_cast<void>(m_journals.addRevocations()); // tried again in the next round
        if ((m_node.database.isServing() || m_node.database.isOnlySlow()) && m_node.hasJoined)
            journalDatabaseChanges(since);
    }
    m_exchange = {.hasPeerJournals = !isOpen || m_peers.fetchJournals(*m_journals.journal())};
    if (m_node.usesDatabase())
        writeBackChanges();
    else
        m_seen.leftToDatabase = {.reads = m_node.database.isOnlyReadable()};
}

/// Also records the outage, which the heartbeats do not show if a restarted node has reconnected first.
void OutageIncident::writeBackChanges()
{
    CopyAccess &left = m_seen.leftToDatabase;
    const bool isWorking = m_node.database.isWorking();
    const bool hasChanges = isWorking ? m_journals.writeBackChanges() : m_journals.writeBackChanges(200ms);
    if (hasChanges)
        m_journals.writeBackRecords();
    if (const auto &role = m_round.incident.copy; hasChanges && !left.silences && role && role->wasConfirmed) {
        const Millis duration = m_parts.clock.now() - fromEpochMillis(role->report.since);
        const auto record = [duration, name = m_round.status.name](OutageWork &work) {
            static_cast<void>(recordOutage(work.database, name, duration));
        };
        m_context.workers(record, WorkerCall<void>::usualPatience);
    }
    left.silences |= hasChanges || !isWorking;
    left.reads = left.silences;
    left.postedAlerts = isWorking && (m_journals.writeBackPosts() || left.postedAlerts);
}

void OutageIncident::updateCopy(bool isLeavingCluster)
{
    if (m_mode)
        m_exchange.copy = m_mode->update(m_node, m_seen, m_poll, m_exchange.hasPeerJournals, isLeavingCluster);
}

void OutageIncident::finishRound()
{
    if (m_mode)
        m_mode->journalOwnWork(*m_round.incident.copy, m_round.status.isSender);
    if (m_round.actions.writesBack)
        m_exchange.writeBack = m_journals.writeBackAlerting() ? JournalExchange::WriteBack::Done : JournalExchange::WriteBack::Failed;
}

} // namespace mdash
