#include "features/outage/mode/outagemode.h"

#include "base/try.h"
#include "features/outage/journal/journalimport.h"
#include "features/outage/peers/outagedecision.h"
#include "platform/cluster/leases.h"

#include <QFile>

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash {

namespace {

/// Counts the data sources and the integrations at which this node keeps failing.
Result<qint64> countOwnFaults(OutageWork &work)
{
    const QString owner = work.node.leases->owner();
    const auto count = TRY(work.database.selectOne(
        u"SELECT (SELECT COUNT(*) FROM alert_source_reach WHERE owner = ? AND failing_since > 0) + (SELECT COUNT(DISTINCT integration_uid)"
        " FROM alert_outbox o WHERE state IN ('queued', 'claimed', 'sending') AND fence > 1"
        " AND (SELECT COUNT(*) FROM alert_attempt a WHERE a.nkey = o.nkey AND a.node = ?) > 1)"_s,
        {owner, owner}, [](const Row &row) { return row.integer(0); }));
    return count.value_or(0);
}

} // namespace

OutageMode::OutageMode(Context context, CopyHeader header, std::unique_ptr<CopyServer> server)
    : m_context(context), m_header(std::move(header)), m_server(std::move(server)), m_cursor([this](const OutageEntry &entry) {
          return entry.kind != OutageEntry::revocation || entry.key.toLongLong() > m_header.cluster.lastEvent;
      })
{
    for (const ListedNode &node : m_header.cluster.nodes) {
        if (node.isRunning || node.id == m_header.nodeId)
            m_runningNodes.append(node.id);
    }
    m_context.node.outage.isReplacedByCopy = true;
    qWarning() << "entering outage mode" << "copy_age_seconds" << age() / 1s;
    recordEvent(u"outage-mode"_s);
}

OutageMode::~OutageMode()
{
    m_server->control().setNotifyMode(NotifyMode::Paused);
    m_context.node.outage.isReplacedByCopy = false;
    qWarning() << "leaving outage mode";
}

void OutageMode::recordEvent(const QString &kind)
{
    static_cast<void>(m_context.journal.add({entryOfEvent(kind, m_context.node.name(), now())})); // the failed statement is logged
}

/// Returns PeerStatus::faults.
Result<qint64> OutageMode::checkAlerting(bool isOutageOver)
{
    constexpr qint64 lastResort = 1'000'000;
    const TimePoint since = fromEpochMillis(m_report.since);
    if (!m_hasFired && !isOutageOver && now() - since >= DatabaseAlert::firesAfter) {
        const auto fire = [since, time = now()](OutageWork &work) { return work.import.databaseAlert.fire(since, time); };
        m_hasFired = runOnWorker(m_server->workers(), fire).has_value();
    }
    const qint64 faults = TRY(runOnWorker(m_server->workers(), countOwnFaults));
    const bool isDraining = m_context.node.health.state() == NodeState::Draining;
    return faults + (isDraining ? lastResort : 0) + (m_context.settings.evaluates && !m_context.files.isDiskFull() ? 0 : 2 * lastResort);
}

void OutageMode::setAccess(const Round &round, const PeerStatus &self, bool hasMajority)
{
    const OutageSettings &settings = m_context.settings;
    const bool isRecent = self.databaseSeenAt - m_header.cluster.time <= maxCopyLag.count();
    const bool admitsUsers =
        hasMajority && m_hasCaughtUp && isRecent && age() < settings.readLimit && !QFile::exists(m_context.files.readsEnded);
    CopyBackend &backend = m_server->backend();
    backend.servesReads = admitsUsers && settings.servesStale && !round.readsUseDatabase;
    backend.servesSilences = admitsUsers && !round.writesUseDatabase;
    backend.acceptsAlerts = m_hasCaughtUp && !round.writesUseDatabase && !round.peers.any(&PeerStatus::hasDatabase);
    m_server->control().mayMissPostedAlerts = !hasMajority || !backend.acceptsAlerts;
    m_report.reads = backend.servesReads || round.readsUseDatabase;
    m_report.silences = backend.servesSilences || round.writesUseDatabase;
}

void OutageMode::update(const Round &round, PeerStatus &self)
{
    if (m_report.since == 0)
        m_report.since = self.databaseSeenAt;
    const auto applied = m_cursor.advance(m_context.journal, m_server->workers());
    const bool isCurrent = round.hasPeerJournals && applied.value_or(false);
    m_hasCaughtUp = m_hasCaughtUp || isCurrent;
    const auto faults = checkAlerting(round.writesUseDatabase);
    self.faults = faults.value_or(self.faults);
    self.isCandidate = m_context.settings.hasAlerting && applied && m_hasCaughtUp && !isExpired() && !m_context.node.health.isEnding();
    self.copiedAt = self.isCandidate ? m_header.cluster.time : 0;

    OutageControl &control = m_server->control();
    const OutageDecision decision = decideOutage({.self = self,
                                                  .peers = round.peers.statuses(),
                                                  .runningNodes = m_runningNodes,
                                                  .reachesBalancer = round.peers.reachesBalancer(),
                                                  .isSending = self.isSender && control.deliveriesInProgress > 0,
                                                  .isCurrent = isCurrent});
    control.setNotifyMode(decision.mode, round.polledAt + Peers::permitTime);
    self.isSender = decision.wantsToSend || (self.isSender && control.deliveriesInProgress > 0); // read after the mode is set

    setAccess(round, self, decision.hasMajority);
    m_wasConfirmed = m_wasConfirmed || decision.hasMajority;
    m_report.sends = decision.mode == NotifyMode::Sender || decision.mode == NotifyMode::Isolated;
    m_report.isolated = decision.isIsolated;
    m_report.sender = decision.sender;
    if (m_report.sends && !m_hasSent) {
        qWarning() << "this node sends the notifications in outage mode";
        recordEvent(u"outage-sender"_s);
    }
    m_hasSent = m_report.sends || (m_hasSent && self.isSender);
}

} // namespace mdash
