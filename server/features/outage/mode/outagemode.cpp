#include "features/outage/mode/outagemode.h"

#include "base/try.h"
#include "features/outage/copy/workingcopy.h"
#include "features/outage/journal/journalimport.h"
#include "features/outage/journal/outageentries.h"
#include "features/outage/mode/outagecodes.h"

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
                                                      const PeerStatus &self, Millis lead)
{
    const auto shared = std::make_shared<std::atomic<Millis>>(lead);
    const auto now = [&boot = context.boot, shared] { return TimePoint(shared->load() + boot.now()); };
    WorkingCopy copy = TRY(WorkingCopy::open(context.files, current, now));
    auto server = TRY(context.host.startCopyServer(copy.database, self.id, copy.header.copiedAt()));
    return std::unique_ptr<OutageMode>(new OutageMode(context, journal, std::move(copy.header), std::move(server), shared, self.alertedAt));
}

OutageMode::OutageMode(const OutageContext &context, OutageJournal &journal, CopyHeader header, std::unique_ptr<CopyServer> server,
                       Lead lead, qint64 since)
    : m_context(context), m_journal(journal), m_header(std::move(header)), m_server(std::move(server)), m_lead(std::move(lead)),
      m_acknowledgements(entriesOfAcknowledgements, fromEpochMillis(m_header.cluster.time)), m_seen{.since = since}
{
    m_context.control.isReplacedByCopy = true;
    qWarning() << "entering outage mode" << "copy_age_seconds" << age() / 1s;
    recordEvent(u"outage-mode"_s);
}

OutageMode::~OutageMode()
{
    m_server->control().setNotifyMode(NotifyMode::Paused);
    m_context.control.isReplacedByCopy = false;
    OutageCodes(m_context.files, m_context.clock).setAccepted(false);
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

void OutageMode::checkAlerting(bool isOutageOver, bool isLeavingCluster)
{
    const auto check = [isOutageOver, isLeavingCluster, since = fromEpochMillis(m_seen.since), time = now()](OutageWork &work) {
        DatabaseAlert &alert = work.import.databaseAlert;
        if (!isOutageOver) // a full disk must not keep the node from sending
            static_cast<void>(isLeavingCluster ? alert.end(time) : fireDatabaseAlertIfDue(alert, since, time));
        return countOwnFaults(work).map([&](qint64 faults) { return std::pair(faults, alert.isStillOpen().value_or(false)); });
    };
    if (const auto checked = m_check.poll(m_server->workers(), check); checked && *checked)
        std::tie(m_seen.faults, m_hasOpenAlert) = **checked;
}

void OutageMode::shareEvaluation(const NodeObservations &node, const PeerPoll &poll)
{
    if (!m_context.settings.evaluates)
        return;
    PeerEvaluation &evaluation = m_server->evaluation();
    std::map<QString, PeerEvaluation::Reach> reaches;
    std::map<QString, ShardSet> shards;
    for (const PeerStatus &peer : poll.peers) {
        if (!peer.sources)
            continue;
        if (!peer.shards.isEmpty() && !peer.isOverdue)
            shards[peer.id] = peer.shards.toULongLong(nullptr, 16);
        PeerEvaluation::Reach &reach = reaches[peer.id];
        for (const SourceReach &each : *peer.sources)
            reach[{OrgId{each.orgId}, each.uid}] = fromEpochMillis(each.failingSince);
    }
    evaluation.setPeers(std::move(reaches));
    const bool shares = (evaluation.sharesShards || evaluation.hasBilledRules) && m_seen.canStore;
    const ShardSet own = evaluation.shareShards(node.nodeId, shares ? shards : decltype(shards)());
    m_seen.shards = shares ? QString::number(own.to_ullong(), 16) : QString();
    m_context.evaluation.skippedOnCopy += evaluation.skippedOnCopy.exchange(0);
    auto leftToPeers = evaluation.reachedOnlyByPeers();
    m_ownFeaturesNeedResults = node.hasJoined && !leftToPeers.empty();
    m_context.evaluation.leaveToPeers(std::move(leftToPeers));
    m_seen.sources.emplace();
    for (const auto &[source, failingSince] : evaluation.ownReach())
        m_seen.sources->push_back({source.first.value, source.second, epochMillisOf(failingSince)});
    OutageEntries results;
    std::ranges::transform(evaluation.takeOffered(), std::back_inserter(results), entryOfResult);
    static_cast<void>(m_journal.add(results)); // the next evaluation replaces them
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
void OutageMode::describeCopy()
{
    const bool lacksNotifications = Millis(m_seen.since - m_header.cluster.time) > timers::maxCopyLag;
    m_seen.copiedAt = m_header.copiedAt();
    m_seen.completeUntil = lacksNotifications ? fromEpochMillis(m_header.cluster.time) : m_header.copiedAt();
    m_seen.age = age();
    m_seen.isExpired = m_isOfOtherRelease || age() >= m_context.settings.pagingLimit;
    m_seen.runningNodes.clear();
    for (const ListedNode &node : m_header.cluster.nodes) {
        if (node.isRunning || node.id == m_header.nodeId)
            m_seen.runningNodes.append(node.id);
    }
}

CopyObservations OutageMode::update(const NodeObservations &node, const IncidentObservations &seen, const PeerPoll &poll,
                                    bool hasPeerJournals, bool isLeavingCluster)
{
    shareEvaluation(node, poll);
    const auto applied = m_cursor.advance(m_journal, m_server->workers(), 2 * timers::outageRound);
    m_seen.followsJournal = applied.has_value();
    m_seen.isCurrent = hasPeerJournals && applied.value_or(false);
    m_seen.hasBeenCurrent |= m_seen.isCurrent;
    m_seen.canStore = applied && !m_context.files.isDiskFull();
    checkAlerting(seen.leftToDatabase.postedAlerts, isLeavingCluster);
    if (node.database.isServing() || poll.any(&PeerStatus::hasDatabase))
        m_authorisation.end();
    else
        m_authorisation.update(m_journal, m_server->workers());
    m_seen.isAuthorised = m_authorisation.isGiven();
    m_seen.areReadsEnded = QFile::exists(m_context.files.readsEnded);
    describeCopy();
    return m_seen;
}

void OutageMode::steer(const CopyRole &role)
{
    m_server->control().mayMissPostedAlerts = role.mayMissPostedAlerts;
    m_server->control().setNotifyMode(role.notifyMode, role.notifiesUntil);
    m_server->setAccess(role.access);
    OutageCodes(m_context.files, m_context.clock).setAccepted(role.access.signIns);
}

void OutageMode::journalOwnWork(const CopyRole &role, bool isSender)
{
    if (role.notifyMode != NotifyMode::Standby) // a standby may lack a data source that the sender reaches
        m_acknowledgements.update(m_server->workers(), m_journal, now());
    if (role.report.sends && !m_hasSent) {
        qWarning() << "this node sends the notifications in outage mode";
        recordEvent(u"outage-sender"_s);
    }
    m_hasSent = role.report.sends || (m_hasSent && isSender);
}

} // namespace mdash
