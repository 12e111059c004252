#include "features/outage/mode/outagecoordinator.h"

#include "features/outage/mode/roundinvariants.h"
#include "features/outage/mode/timemark.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

OutageCoordinator::OutageCoordinator(OutageContext context, StatusBoard &board)
    : m_context(std::move(context)), m_board(board),
      m_node{.settings = m_context.settings,
             .nodeId = m_context.host.nodeId,
             .url = m_context.host.url,
             .databaseSeenAt = readTimeMark(m_context.files.databaseSeen).value_or(TimePoint())}
{
    m_context.control.setNotifyMode(NotifyMode::Paused);
}

void OutageCoordinator::onEvent(const ReceivedEvent &event)
{
    if (event.topic == "session"_L1)
        m_journals.noteRevocation(event, m_clock.now());
}

OutageHeartbeat OutageCoordinator::heartbeat() const
{
    const auto header = m_context.copy();
    return {.copiedAt = header ? header->cluster.time : 0,
            .isWritingBack = m_isWritingBack,
            .isDiskFull = m_database.isDiskFull(),
            .isBlocked = m_database.reportsBlocked(),
            .refusesReads = !m_context.settings.servesStale};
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
    return header && header->isUsable(m_clock.now(), m_context.settings.pagingLimit) ? header : nullptr;
}

void OutageCoordinator::observeNode()
{
    const OutageControl &control = m_context.control;
    m_node.database = m_database.verdict();
    m_node.time = m_clock.now();
    m_node.verdictAge = m_context.boot.now() - m_observedAt;
    m_node.isTimeMeasured = m_clock.isMeasured();
    m_node.state = m_context.health.state();
    m_node.isEnding = m_context.health.isEnding();
    m_node.isWorkFailing = control.work->isFailing();
    m_node.isPaused = control.notifyMode() == NotifyMode::Paused;
    m_node.isDelivering = control.deliveriesInProgress > 0;
}

void OutageCoordinator::observeDatabase()
{
    m_observedAt = m_context.boot.now();
    const DatabaseStatus status = m_context.host.status();
    const auto header = m_node.header = m_context.copy();
    if (header && m_node.clusterId.isEmpty()) {
        m_clock.follow(*header);
        m_node.clusterId = header->cluster.clusterId;
    }
    m_clock.follow(status);
    observeNode();
    DatabaseWatch::Hints hints{.isYielding = m_round.incident.isYielding,
                               .isWritingBack = phase() == OutagePhase::WritingBack,
                               .cannotWriteBack = m_incident && m_journals.isFailing(),
                               .hasCopy = m_node.hasUsableCopy()};
    if (m_node.database.isWorkingSteadily() && (!header || header->copiedAt() > m_calledAt))
        m_callers.clear();
    for (const auto &[id, caller] : m_node.callers) {
        m_calledAt = m_clock.now();
        m_callers.insert_or_assign(id, caller);
        hints.isBlockedElsewhere |= caller.isBlocked;
    }
    for (const ListedNode &node : header ? header->cluster.nodes : std::vector<ListedNode>()) {
        if (node.id == m_node.nodeId || !node.hasDatabase || !node.outage)
            continue;
        hints.isBlockedElsewhere |= node.outage->isBlocked;
        hints.isFullElsewhere |= node.outage->isDiskFull;
    }
    m_database.update(status, hints);
    observeNode();
}

/// A node that starts waits for its peers only if they may be in outage mode: if none does the alerting, or one says so. It asks them too,
/// because a heartbeat that has waited for the database is outdated when it arrives.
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
    if (m_node.clusterId != facts.clusterId) {
        m_incident.reset();
        m_journals.setOthersAside(facts.clusterId);
        m_changedClusterAt = m_node.clusterId.isEmpty() ? TimePoint() : fromEpochMillis(facts.time);
        m_callers.clear();
    }
    m_node.clusterId = facts.clusterId;
    m_node.nodeId = nodeId;
    m_node.hasJoined = true;
    m_admission.noteJoined();
    std::erase_if(facts.nodes, [&](const ListedNode &node) { return node.id == m_node.nodeId; });
    // A node that has only just entered does not know yet whether there is an outage.
    const auto isSettled = [](const ListedNode &node) { return node.isAlerting && (!node.outage || node.outage->copiedAt > 0); };
    const bool isFirst = !facts.nodes.empty() && std::ranges::none_of(facts.nodes, isSettled);
    const bool isAnyBlocked =
        std::ranges::any_of(facts.nodes, [](const auto &node) { return node.hasDatabase && node.outage && node.outage->isBlocked; });
    if (isAnyBlocked)
        m_database.expectObstacle();
    const auto isOnCopy = [](const Result<PeerStatus> &peer) { return peer && peer->isInOutageMode; };
    m_node.mayHaveJoinedOutage = isFirst || isAnyBlocked || std::ranges::any_of(facts.nodes, &ListedNode::isWritingBack) ||
                                 m_journals.exists(m_node.clusterId) || std::ranges::any_of(greet(facts.nodes), isOnCopy);
    m_ungreeted = std::move(facts.nodes);
    const std::lock_guard lock(m_mutex);
    m_joinedCluster = m_node.clusterId;
}

/// A node that has lost the database cannot learn from it who has started since, so those nodes tell it.
std::vector<Result<PeerStatus>> OutageCoordinator::greet(const std::vector<ListedNode> &nodes)
{
    std::vector<ListedNode> targets;
    std::ranges::copy_if(nodes, std::back_inserter(targets), [this](const ListedNode &node) {
        const bool mayHaveCopy = m_clock.now() - fromEpochMillis(node.heartbeatAt) < m_context.settings.pagingLimit;
        return node.id != m_node.nodeId && node.outage && !node.url.isEmpty() && mayHaveCopy;
    });
    m_greetsAt = m_context.boot.now() + timers::greetingInterval;
    return targets.empty() ? std::vector<Result<PeerStatus>>() : m_context.openNetwork()->statusOf(targets, m_round.status);
}

/// A restart must not make the node forget that its copy is too old to serve users.
void OutageCoordinator::noteOutdatedCopy()
{
    const auto isOutdatedBy = [this](qint64 time) { return fromEpochMillis(time) - m_node.header->copiedAt() > timers::maxCopyLag; };
    if (!m_node.header || !isOutdatedBy(m_round.status.databaseSeenAt) || isOutdatedBy(m_notedSeenAt))
        return;
    if (writeTimeMark(m_context.files.databaseSeen, fromEpochMillis(m_round.status.databaseSeenAt)))
        m_notedSeenAt = m_round.status.databaseSeenAt;
}

/// A second outage needs the journal until the copies have its entries. If the only evaluating node is down, it is kept for that node,
/// which would become the sender even with an old copy.
void OutageCoordinator::removeJournalIfDue()
{
    const qint64 copiedAt = m_node.header ? m_node.header->cluster.time : m_round.status.databaseSeenAt;
    const bool hasEvaluator =
        !m_round.status.lacksEvaluation || !m_node.header || std::ranges::any_of(m_node.header->cluster.nodes, &ListedNode::isAlerting);
    const bool isStored = m_journals.writeBackAlerting() && m_journals.writeBackRecords() && !m_journals.hasLockedEntries();
    if (isStored && hasEvaluator && copiedAt > m_returnedAt + timers::maxCopyLag.count())
        m_journals.remove();
}

void OutageCoordinator::runNormally()
{
    if (m_node.database.isWorking()) {
        m_journals.followLostCommits();
        removeJournalIfDue();
    }
    if (m_ungreeted.empty() && m_node.header && m_context.boot.now() >= m_greetsAt)
        std::ranges::remove_copy_if(m_node.header->cluster.nodes, std::back_inserter(m_ungreeted), &ListedNode::hasDatabase);
    if (!m_ungreeted.empty())
        greet(std::exchange(m_ungreeted, {}));
}

/// The copies may lack the last attempts before the database failed, and the journal gets those only when outage mode begins. The
/// copies of peers that were cut off before lack all attempts since then.
bool OutageCoordinator::hasNewsForPeers() const
{
    if (m_incident && (m_node.isDelivering || m_incident->observe().isCopyDelivering))
        return true;
    const DatabaseVerdict &database = m_node.database;
    const auto isPeer = [this](const ListedNode &node) { return node.isRunning && node.id != m_node.nodeId; };
    if (!m_round.status.isFinishing || !database.failingSince || !m_node.header ||
        database.isFailingFor(m_context.settings.beginsAfter + timers::sendPermit))
        return false;
    const Millis lastAttemptAt = m_context.control.lastAttemptAt;
    const auto lacksAttempt = [&](const auto &caller) {
        const qint64 copiedAt = caller.second.copiedAt;
        return copiedAt > 0 && lastAttemptAt > database.now - (m_node.time - fromEpochMillis(copiedAt));
    };
    return (lastAttemptAt > *database.failingSince - timers::maxCopyLag && std::ranges::any_of(m_node.header->cluster.nodes, isPeer)) ||
           std::ranges::any_of(m_callers, lacksAttempt);
}

/// The node's own features are steered first, because the status makes promises about them.
void OutageCoordinator::act()
{
    const IncidentState &incident = m_round.incident;
    OutageControl &control = m_context.control;
    control.mayMissPostedAlerts = m_round.mayMissPostedAlerts;
    if (hasNewsForPeers())
        m_hasNewsUntil = m_context.boot.now() + timers::sendPermit;
    control.hasNewsForPeers = m_context.boot.now() < m_hasNewsUntil;
    control.work->isSuspended = incident.suspendsWork;
    m_context.host.gate->freezesAlerting = incident.freezesAlerting;
    if (m_round.actions.notifyMode)
        control.setNotifyMode(*m_round.actions.notifyMode);
    if (m_isWritingBack.exchange(incident.isWritingBack) != incident.isWritingBack && m_node.database.isServing())
        m_context.host.sendHeartbeat();
    m_board.publish(m_round.status, incident.copy ? std::optional(incident.copy->report) : std::nullopt, m_journals.journal());
    if (m_round.actions.rewindsJournal)
        m_journals.rewind();
    if (m_incident)
        m_incident->steerCopy();
}

void OutageCoordinator::decide(const std::function<OutageRound(const IncidentObservations &)> &decision)
{
    do {
        observeNode();
        m_round = decision(m_incident ? m_incident->observe() : IncidentObservations());
        for (const QString &invariant : brokenInvariants(m_node, m_round)) // stopping the node would lose its notifications
            qCritical().noquote() << brokenInvariantMark << invariant;
        act();
    } while (m_round.actions.decidesAgain);
}

void OutageCoordinator::decideWithoutPeers()
{
    decide([this](const IncidentObservations &seen) { return decideBeforePoll(m_node, seen, m_round); });
}

void OutageCoordinator::runIncident()
{
    if (!m_incident)
        m_incident = std::make_unique<OutageIncident>(
            OutageIncident::Parts{m_context, m_node, m_round, m_board, m_journals, m_clock, m_changedClusterAt});
    const auto afterPoll = [this](const auto &seen) { return decideAfterPoll(m_node, seen, m_incident->poll(), m_round); };
    const auto afterExchange = [this](const auto &seen) {
        return decideAfterExchange(m_node, seen, m_incident->poll(), m_incident->exchange(), m_round);
    };
    m_incident->readDatabase();
    decideWithoutPeers(); // publishes the status before the poll: see decideOutage()
    m_incident->pollPeers(m_callers, m_admission.isLeaving());
    decide(afterPoll);
    m_incident->prepareCopy();
    decide(afterPoll);
    m_incident->exchangeJournals();
    m_incident->updateCopy(m_admission.isLeaving());
    decide(afterExchange);
    m_incident->finishRound();
    decide(afterExchange);
    if (m_round.isIncident())
        return;
    m_returnedAt = epochMillisOf(m_clock.now());
    m_incident.reset();
}

void OutageCoordinator::run()
{
    m_node.callers = m_board.takeCallers();
    m_node.hasConfirmed.reset();
    m_node.mayHaveJoinedOutage = false;
    observeDatabase();
    if (!m_node.hasJoined && m_node.database.isServing())
        join();
    if (!m_incident)
        decideWithoutPeers(); // first the new status, so that no confirmation is missed
    m_node.hasConfirmed = m_board.takeConfirmation();
    if (!m_incident)
        decideWithoutPeers();
    if (m_round.isIncident())
        runIncident();
    if (m_round.actions.notifyMode == NotifyMode::Normal)
        runNormally();
    if (const auto isOpen = m_incident ? m_incident->hasOpenAlert() : std::nullopt; isOpen || m_node.hasJoined)
        m_admission.setOpenAlert(isOpen.value_or(false));
    noteOutdatedCopy();
    m_journals.warnOfRejectedEntries();
}

} // namespace mdash
