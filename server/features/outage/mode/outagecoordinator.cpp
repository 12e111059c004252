#include "features/outage/mode/outagecoordinator.h"

#include "features/outage/mode/timemark.h"
#include "features/outage/peers/outagedecision.h"

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash {

OutageCoordinator::OutageCoordinator(OutageContext context, StatusBoard &board) : m_context(std::move(context)), m_state(m_context, board)
{
    m_context.control.setNotifyMode(NotifyMode::Paused);
}

OutagePhase OutageCoordinator::phase() const
{
    return m_incident ? m_incident->phase() : m_state.hasJoined ? OutagePhase::Normal : OutagePhase::Starting;
}

void OutageCoordinator::onEvent(const ReceivedEvent &event)
{
    if (event.topic == "session"_L1)
        m_state.journals.noteRevocation(event, m_state.now());
}

OutageHeartbeat OutageCoordinator::heartbeat() const
{
    const auto header = m_context.copy();
    return {header ? header->cluster.time : 0, m_state.isWritingBack, m_state.database.isDiskFull(), m_state.database.reportsBlocked()};
}

QString OutageCoordinator::readableCluster() const
{
    const DatabaseAccess access = m_context.host.status().access;
    const std::lock_guard lock(m_mutex);
    return access == DatabaseAccess::Serving || access == DatabaseAccess::Unwritable ? m_joinedCluster : QString();
}

std::shared_ptr<const CopyHeader> OutageCoordinator::usableCopy() const
{
    auto header = m_context.copy();
    return header && header->isUsable(m_state.now(), m_context.settings.pagingLimit) ? header : nullptr;
}

void OutageCoordinator::observe(const StatusBoard::Callers &callers)
{
    const DatabaseStatus status = m_context.host.status();
    PeerStatus &self = m_state.self;
    const auto header = m_state.header = m_context.copy();
    if (header && !m_state.hasJoined && self.clusterId.isEmpty()) {
        m_state.lead = m_state.lead.load() + Millis(header->cluster.clockOffset);
        self.clusterId = header->cluster.clusterId;
        self.alertedAt = header->cluster.time;
        self.databaseSeenAt = epochMillisOf(std::max(header->copiedAt(), readTimeMark(m_context.files.databaseSeen).value_or(TimePoint())));
    }
    m_state.isLeadFromPeer &= status.access != DatabaseAccess::Serving;
    m_state.isLeadMeasured = status.lead.has_value();
    if (status.lead && !m_state.isLeadFromPeer)
        m_state.lead = *status.lead;

    DatabaseWatch::Hints hints{.isYielding = m_incident && m_incident->isYielding(),
                               .isWritingBack = phase() == OutagePhase::WritingBack,
                               .cannotWriteBack = m_incident && m_state.journals.isFailing(),
                               .hasCopy = m_state.hasUsableCopy()};
    if (m_state.database.isWorkingSteadily() && (!header || header->copiedAt() > m_calledAt))
        m_callers.clear();
    for (const auto &[id, caller] : callers) {
        m_calledAt = m_state.now();
        m_callers.insert_or_assign(id, caller);
        hints.isBlockedElsewhere |= caller.isBlocked;
    }
    for (const ListedNode &node : header ? header->cluster.nodes : std::vector<ListedNode>()) {
        if (node.id == self.id || !node.hasDatabase || !node.outage)
            continue;
        hints.isBlockedElsewhere |= node.outage->isBlocked;
        hints.isFullElsewhere |= node.outage->isDiskFull;
    }
    m_state.database.update(status, hints);
}

/// A node that starts asks its peers only if they may be in outage mode: if none does the alerting, or one says so in its heartbeat.
void OutageCoordinator::join()
{
    const auto read = [](OutageWork &work) {
        return readClusterFacts(work.database, {}).map([&](ClusterFacts facts) {
            return std::pair(facts, work.owner.section(u'/', 0, 0));
        });
    };
    auto found = m_joining.poll(m_context.workers, read, timers::outageRound);
    if (!found || !*found)
        return;
    auto &[facts, nodeId] = **found;
    PeerStatus &self = m_state.self;
    if (self.clusterId != facts.clusterId) {
        if (m_incident)
            std::exchange(m_incident, nullptr)->stopCopy();
        m_state.journals.setOthersAside(facts.clusterId);
        m_state.changedClusterAt = self.clusterId.isEmpty() ? TimePoint() : fromEpochMillis(facts.time);
        m_state.isWritingBack = false;
        m_callers.clear();
    }
    self.clusterId = facts.clusterId;
    self.id = nodeId;
    m_state.hasJoined = true;
    std::erase_if(facts.nodes, [&](const ListedNode &node) { return node.id == self.id; });
    // A node that has only just entered does not know yet whether there is an outage.
    const auto isSettled = [](const ListedNode &node) { return node.isAlerting && (!node.outage || node.outage->copiedAt > 0); };
    const bool isFirst = !facts.nodes.empty() && std::ranges::none_of(facts.nodes, isSettled);
    const bool isAnyBlocked =
        std::ranges::any_of(facts.nodes, [](const auto &node) { return node.hasDatabase && node.outage && node.outage->isBlocked; });
    if (isAnyBlocked)
        m_state.database.expectObstacle();
    if (isFirst || isAnyBlocked || std::ranges::any_of(facts.nodes, &ListedNode::isWritingBack) || m_state.journals.exists(self.clusterId))
        beginIncident();
    m_ungreeted = std::move(facts.nodes);
    const std::lock_guard lock(m_mutex);
    m_joinedCluster = self.clusterId;
}

bool OutageCoordinator::needsIncident(const StatusBoard::Callers &callers) const
{
    const DatabaseWatch &database = m_state.database;
    const Millis beginsAfter = m_context.settings.beginsAfter;
    // A blocked node begins early, so that the copies have the last changes of alerting when outage mode begins.
    const Millis waitingTime = !m_state.hasJoined ? 0ms : database.isBlocked() ? beginsAfter / 2 : beginsAfter - timers::pollsAhead;
    if (database.isFailingFor(waitingTime))
        return true;
    return m_state.header && std::ranges::any_of(callers, [this](const auto &caller) {
               return mustYield(m_state.self, {caller.second}, m_state.header->cluster.nodes);
           });
}

void OutageCoordinator::beginIncident()
{
    if (!m_incident && !m_state.self.clusterId.isEmpty())
        m_incident = std::make_unique<OutageIncident>(m_state);
}

/// A node that has lost the database cannot learn from it who has started since, so those nodes tell it.
void OutageCoordinator::greet(const std::vector<ListedNode> &nodes)
{
    std::vector<ListedNode> targets;
    std::ranges::copy_if(nodes, std::back_inserter(targets), [this](const ListedNode &node) {
        const bool mayHaveCopy = m_state.now() - fromEpochMillis(node.heartbeatAt) < m_context.settings.pagingLimit;
        return node.id != m_state.self.id && node.outage && !node.url.isEmpty() && mayHaveCopy;
    });
    m_greetsAt = m_context.boot.now() + timers::greetingInterval;
    if (!targets.empty())
        static_cast<void>(m_context.openNetwork()->statusOf(targets, m_state.self));
}

/// A restart must not make the node forget that its copy is too old to serve users.
void OutageCoordinator::noteOutdatedCopy()
{
    const auto isOutdatedBy = [this](qint64 time) { return fromEpochMillis(time) - m_state.header->copiedAt() > timers::maxCopyLag; };
    if (!m_state.header || !isOutdatedBy(m_state.self.databaseSeenAt) || isOutdatedBy(m_notedSeenAt))
        return;
    if (writeTimeMark(m_context.files.databaseSeen, fromEpochMillis(m_state.self.databaseSeenAt)))
        m_notedSeenAt = m_state.self.databaseSeenAt;
}

/// A second outage needs the journal until the copies have its entries. If the only evaluating node is down, it is kept for that node,
/// which would become the sender even with an old copy.
void OutageCoordinator::removeJournalIfDue()
{
    const qint64 copiedAt = m_state.header ? m_state.header->cluster.time : m_state.self.databaseSeenAt;
    const bool hasEvaluator =
        !m_state.self.lacksEvaluation || !m_state.header || std::ranges::any_of(m_state.header->cluster.nodes, &ListedNode::isAlerting);
    const bool isStored = m_state.journals.writeBackAlerting() && m_state.journals.writeBackRecords();
    if (isStored && hasEvaluator && copiedAt > m_returnedAt + timers::maxCopyLag.count())
        m_state.journals.remove();
}

void OutageCoordinator::runNormally()
{
    const DatabaseWatch &database = m_state.database;
    m_context.control.work->isSuspended = m_context.host.gate->freezesAlerting = false;
    if (!database.isServing() || (!m_state.hasJoined && database.workingFor() <= timers::maxPeerWait))
        return;
    m_context.control.setNotifyMode(NotifyMode::Normal);
    m_context.control.mayMissPostedAlerts = false;
    if (database.isWorking()) {
        m_state.journals.followLostCommits();
        removeJournalIfDue();
    }
    if (m_ungreeted.empty() && m_state.header && m_context.boot.now() >= m_greetsAt)
        std::ranges::remove_copy_if(m_state.header->cluster.nodes, std::back_inserter(m_ungreeted), &ListedNode::hasDatabase);
    if (!m_ungreeted.empty())
        greet(std::exchange(m_ungreeted, {}));
}

void OutageCoordinator::run()
{
    const StatusBoard::Callers callers = m_state.board.takeCallers();
    observe(callers);
    if (!m_state.hasJoined && m_state.database.isServing())
        join();
    if (!m_incident) {
        m_state.describeSelf();
        m_state.board.publish(m_state.self, std::nullopt, m_state.journals.journal());
    }
    if (m_state.board.takeConfirmation() || needsIncident(callers)) // after the new status, so that no confirmation is missed
        beginIncident();
    if (m_incident) {
        m_incident->addPeers(m_callers);
        m_incident->run(callers);
    }
    if (m_incident && m_incident->phase() == OutagePhase::Normal) {
        m_returnedAt = epochMillisOf(m_state.now());
        m_incident.reset();
    }
    if (!m_incident)
        runNormally();
    noteOutdatedCopy();
    m_state.journals.warnOfRejectedEntries();
}

} // namespace mdash
