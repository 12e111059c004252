#include "features/outage/mode/outagemode.h"

#include "base/try.h"
#include "features/outage/copy/workingcopy.h"
#include "features/outage/journal/journalimport.h"
#include "features/outage/journal/outageentries.h"
#include "features/outage/peers/outagedecision.h"

#include <QFile>

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash {

namespace {

/// Counts the data sources and the integrations at which this node keeps failing.
Result<qint64> countOwnFaults(OutageWork &work)
{
    const auto count = TRY(work.database.selectOne(
        u"SELECT (SELECT COUNT(*) FROM alert_source_reach WHERE owner = ? AND failing_since > 0) + (SELECT COUNT(DISTINCT integration_uid)"
        " FROM alert_outbox o WHERE state IN ('queued', 'claimed', 'sending') AND fence > 1"
        " AND (SELECT COUNT(*) FROM alert_attempt a WHERE a.nkey = o.nkey AND a.node = ?) > 1)"_s,
        {work.owner, work.owner}, [](const Row &row) { return row.integer(0); }));
    return count.value_or(0);
}

/// It fires at once if the last outage's resolution is still waiting, which would otherwise be sent in this outage.
Result<void> fireDatabaseAlertIfDue(DatabaseAlert &alert, TimePoint since, TimePoint now)
{
    const bool isDue = TRY(now - since >= timers::databaseAlertDelay ? true : alert.isStillOpen());
    return isDue ? alert.fire(since, now) : Result<void>();
}

} // namespace

Result<std::unique_ptr<OutageMode>> OutageMode::start(const OutageContext &context, OutageJournal &journal, const CopyHeader &current,
                                                      const QString &nodeId, Millis lead)
{
    const auto shared = std::make_shared<std::atomic<Millis>>(lead);
    const auto now = [&boot = context.boot, shared] { return TimePoint(shared->load() + boot.now()); };
    WorkingCopy copy = TRY(WorkingCopy::open(context.files, current, now));
    auto server = TRY(context.host.startCopyServer(copy.database, nodeId, copy.header.copiedAt()));
    return std::unique_ptr<OutageMode>(new OutageMode(context, journal, std::move(copy.header), std::move(server), shared));
}

OutageMode::OutageMode(const OutageContext &context, OutageJournal &journal, CopyHeader header, std::unique_ptr<CopyServer> server,
                       Lead lead)
    : m_context(context), m_journal(journal), m_header(std::move(header)), m_server(std::move(server)), m_lead(std::move(lead)),
      m_acknowledgements(entriesOfAcknowledgements, fromEpochMillis(m_header.cluster.time))
{
    m_context.control.isReplacedByCopy = true;
    qWarning() << "entering outage mode" << "copy_age_seconds" << age() / 1s;
    recordEvent(u"outage-mode"_s);
}

OutageMode::~OutageMode()
{
    m_server->control().setNotifyMode(NotifyMode::Paused);
    m_context.control.isReplacedByCopy = false;
    m_context.evaluation.leaveToPeers({});
    qWarning() << "leaving outage mode";
}

void OutageMode::recordEvent(const QString &kind)
{
    static_cast<void>(m_journal.add({entryOfEvent(kind, m_context.settings.nodeName, now())})); // the failed statement is logged
}

/// Returns true for the entries that JournalImport must apply.
bool OutageMode::takeEntry(const OutageEntry &entry)
{
    if (entry.kind == OutageEntry::revocation) {
        m_lastRevocation = std::max(m_lastRevocation, entry.key.toLongLong());
        return entry.key.toLongLong() > m_header.cluster.lastEvent;
    }
    if (entry.kind != OutageEntry::result)
        return true;
    auto result = m_context.settings.evaluates ? resultOfEntry(entry) : std::nullopt;
    if (result && m_ownFeaturesNeedResults)
        m_context.evaluation.receive(*result);
    if (result)
        m_server->evaluation().receive(*std::move(result));
    return false;
}

void OutageMode::checkAlerting(const Round &round, PeerStatus &self)
{
    constexpr qint64 lastResort = 1'000'000;
    const auto check = [isOutageOver = round.leftToDatabase.postedAlerts, isLeaving = round.isLeaving,
                        since = fromEpochMillis(m_report.since), time = now()](OutageWork &work) {
        DatabaseAlert &alert = work.import.databaseAlert;
        if (!isOutageOver) // a full disk must not keep the node from sending
            static_cast<void>(isLeaving ? alert.end(time) : fireDatabaseAlertIfDue(alert, since, time));
        return countOwnFaults(work).map([&](qint64 faults) { return std::pair(faults, alert.isStillOpen().value_or(false)); });
    };
    const auto checked = m_check.poll(m_server->workers(), check);
    if (!checked || !*checked)
        return;
    std::tie(self.faults, m_hasOpenAlert) = **checked;
    m_isChecked = true;
    const bool isDraining = m_context.health.state() == NodeState::Draining;
    self.faults += (isDraining ? lastResort : 0) + (m_context.settings.evaluates && m_canStore ? 0 : 2 * lastResort);
}

void OutageMode::shareEvaluation(const Round &round, PeerStatus &self)
{
    if (!m_context.settings.evaluates)
        return;
    PeerEvaluation &evaluation = m_server->evaluation();
    std::map<QString, PeerEvaluation::Reach> reaches;
    std::map<QString, ShardSet> shards;
    for (const PeerStatus &peer : round.peers.statuses()) {
        if (!peer.sources)
            continue;
        if (!peer.shards.isEmpty() && !peer.isOverdue)
            shards[peer.id] = peer.shards.toULongLong(nullptr, 16);
        PeerEvaluation::Reach &reach = reaches[peer.id];
        for (const SourceReach &each : *peer.sources)
            reach[{OrgId{each.orgId}, each.uid}] = fromEpochMillis(each.failingSince);
    }
    evaluation.setPeers(std::move(reaches));
    const bool shares = (evaluation.sharesShards || evaluation.hasBilledRules) && m_canStore;
    const ShardSet own = evaluation.shareShards(self.id, shares ? shards : decltype(shards)());
    self.shards = shares ? QString::number(own.to_ullong(), 16) : QString();
    m_context.evaluation.skippedOnCopy += evaluation.skippedOnCopy.exchange(0);
    auto leftToPeers = evaluation.reachedOnlyByPeers();
    m_ownFeaturesNeedResults = round.hasOwnFeatures && !leftToPeers.empty();
    m_context.evaluation.leaveToPeers(std::move(leftToPeers));
    self.sources.emplace();
    for (const auto &[source, failingSince] : evaluation.ownReach())
        self.sources->push_back({source.first.value, source.second, epochMillisOf(failingSince)});
    OutageEntries results;
    std::ranges::transform(evaluation.takeOffered(), std::back_inserter(results), entryOfResult);
    static_cast<void>(m_journal.add(results)); // the next evaluation replaces them
}

void OutageMode::setAccess(const Round &round, const PeerStatus &self, bool hasMajority)
{
    const OutageSettings &settings = m_context.settings;
    if (round.isDatabaseServing || round.peers.any(&PeerStatus::hasDatabase))
        m_authorisation.end();
    else
        m_authorisation.update(m_journal, m_server->workers());
    const bool isConfirmed = hasMajority || m_authorisation.isGiven();
    m_wasConfirmed = m_wasConfirmed || isConfirmed;
    const bool isRecent = fromEpochMillis(self.databaseSeenAt) - m_header.copiedAt() <= timers::maxCopyLag;
    const bool canFollowPeers = m_canStore || round.peers.statuses().empty(); // their sign-outs and silences
    const bool admitsUsers = canFollowPeers && isConfirmed && m_hasCaughtUp && isRecent && age() < settings.readLimit &&
                             !QFile::exists(m_context.files.readsEnded);
    const auto takesPosts = [](const PeerStatus &peer) { return peer.hasDatabase && !peer.isBlocked; };
    const bool knowsRevocations = !round.isDatabaseServing || age() <= timers::maxCopyLag;
    const CopyAccess &left = round.leftToDatabase;
    const CopyAccess access{.reads = admitsUsers && settings.servesStale && !left.reads,
                            .silences = admitsUsers && m_canStore && !left.silences,
                            .postedAlerts =
                                m_hasCaughtUp && m_canStore && !left.postedAlerts && knowsRevocations && !round.peers.any(takesPosts),
                            .alertStates = m_hasCaughtUp && m_canStore && round.isDatabaseServing && !left.postedAlerts,
                            .confirmedUntil = round.polledAt + timers::stuckRound};
    m_server->setAccess(access);
    m_server->control().mayMissPostedAlerts = !hasMajority || !access.postedAlerts;
    m_report.reads = access.reads || left.reads;
    m_report.silences = access.silences || left.silences;
    m_report.alertingOnly = round.isDatabaseServing && left.silences;
    m_report.authorised = m_authorisation.isGiven();
}

void OutageMode::refresh(const CopyHeader &current)
{
    const bool isNewer = current.copiedAt() > m_header.copiedAt() && current.cluster.lastEvent >= m_lastRevocation;
    if (!isNewer || std::exchange(m_triedCopy, current.copiedAt()) == current.copiedAt())
        return;
    m_isOfOtherRelease = current.layout != m_header.layout;
    auto refreshed = WorkingCopy::refresh(m_context.files, m_header);
    if (!refreshed) {
        qWarning().noquote() << "failed to update the working copy:" << refreshed.error().detail;
        return;
    }
    m_header = *std::move(refreshed);
    m_server->forget();
}

void OutageMode::followClock(Millis lead)
{
    if (lead - m_lead->load() >= timers::smallestClockJump)
        *m_lead = lead;
}

/// refresh() leaves the alert states alone. If they are from long before the outage, they lack notifications that no journal has.
TimePoint OutageMode::completeUntil() const
{
    const bool lacksNotifications = Millis(m_report.since - m_header.cluster.time) > timers::maxCopyLag;
    return lacksNotifications ? fromEpochMillis(m_header.cluster.time) : m_header.copiedAt();
}

QStringList OutageMode::runningNodes() const
{
    QStringList ids;
    for (const ListedNode &node : m_header.cluster.nodes) {
        if (node.isRunning || node.id == m_header.nodeId)
            ids.append(node.id);
    }
    return ids;
}

void OutageMode::update(const Round &round, PeerStatus &self)
{
    if (m_report.since == 0)
        m_report.since = self.alertedAt;
    shareEvaluation(round, self);
    const auto applied = m_cursor.advance(m_journal, m_server->workers(), 2 * timers::outageRound);
    const bool isCurrent = round.hasPeerJournals && applied.value_or(false);
    m_hasCaughtUp = m_hasCaughtUp || isCurrent;
    m_canStore = applied && !m_context.files.isDiskFull();
    checkAlerting(round, self);
    self.isCandidate = m_context.settings.hasAlerting && round.maySend && applied && m_hasCaughtUp && m_isChecked && !isExpired() &&
                       !m_context.health.isEnding();
    self.copiedAt = self.isCandidate ? epochMillisOf(completeUntil()) : 0;

    OutageControl &control = m_server->control();
    const OutageDecision decision = decideOutage({.self = self,
                                                  .peers = round.peers.statuses(),
                                                  .runningNodes = runningNodes(),
                                                  .reachesLoadBalancer = round.peers.reachesLoadBalancer(),
                                                  .isSending = self.isSender && control.deliveriesInProgress > 0,
                                                  .isCurrent = isCurrent});
    control.setNotifyMode(decision.mode, round.polledAt + timers::sendPermit);
    self.isSender = decision.wantsToSend || (self.isSender && control.deliveriesInProgress > 0); // read after the mode is set

    if (decision.mode != NotifyMode::Standby) // a standby may lack a data source that the sender reaches
        m_acknowledgements.update(m_server->workers(), m_journal, now());
    setAccess(round, self, decision.hasMajority);
    m_report.sends = m_canStore && (decision.mode == NotifyMode::Sender || decision.mode == NotifyMode::Isolated);
    m_report.isolated = decision.isIsolated;
    m_report.sender = m_canStore || decision.sender != self.name ? decision.sender : QString();
    if (m_report.sends && !m_hasSent) {
        qWarning() << "this node sends the notifications in outage mode";
        recordEvent(u"outage-sender"_s);
    }
    m_hasSent = m_report.sends || (m_hasSent && self.isSender);
}

} // namespace mdash
