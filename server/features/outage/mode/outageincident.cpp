#include "features/outage/mode/outageincident.h"

#include "base/try.h"
#include "features/alerting/states/outagerecovery.h"
#include "features/outage/copy/workingcopy.h"
#include "features/outage/journal/deliveryentry.h"
#include "features/outage/journal/outageentries.h"
#include "features/outage/mode/timemark.h"
#include "features/outage/peers/outagedecision.h"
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

OutageIncident::OutageIncident(OutageState &state)
    : m_state(state), m_peers(state.context.openNetwork(), state.self.id, state.context.host.loadBalancerUrl, state.context.boot)
{
    state.journals.rewind();
    if (state.header)
        m_peers.add(state.header->cluster.nodes);
}

/// Outage mode goes on until the nodes have stored what they evaluated meanwhile.
void OutageIncident::readDatabase()
{
    const bool isServing = m_database.isServing() && m_state.hasJoined, isWorking = isServing && m_database.isWorking();
    if (!isServing || m_context.boot.now() - m_listedAt > 2 * overdueHeartbeat)
        m_listed.clear();
    if (!isServing || (!isWorking && m_phase >= OutagePhase::StoringStates))
        m_reading.forget();
    const auto read = [asksForStates = isWorking && !m_areStatesCurrent](OutageWork &work) -> Result<Reading> {
        ClusterFacts facts = TRY(readClusterFacts(work.database, {}));
        return Reading{std::move(facts.nodes), asksForStates && !OutageRecovery(work.database).isInProgress(false).value_or(true)};
    };
    if (auto reading = isServing ? m_reading.poll(m_context.workers, read) : std::nullopt; reading && *reading) {
        m_listed = std::move((*reading)->nodes);
        m_listedAt = m_context.boot.now();
        m_peers.add(m_listed);
        m_areStatesCurrent |= (*reading)->areStatesCurrent;
    }
    m_areStatesCurrent = isWorking && (m_areStatesCurrent || m_database.workingFor() > timers::stateRecovery);
    if (!isWorking)
        m_phase = m_mode ? OutagePhase::OnCopy : OutagePhase::Waiting;
    else if (!m_areStatesCurrent || (m_mode && !m_database.isWorkingSteadily()))
        m_phase = OutagePhase::StoringStates;
    else
        m_phase = std::max(m_phase, OutagePhase::AwaitingSender);
}

void OutageIncident::publish()
{
    m_state.describeSelf();
    if (m_mode && !m_database.isServingSteadily()) {
        m_self.hasDatabase = m_self.isBlocked = false;
        m_self.hasLostDatabase = true;
    }
    m_self.notifiesNormally &= !m_isYielding && (!m_pausedAt || m_phase >= OutagePhase::AwaitingSender);
    m_self.isFinishing = (m_self.isFinishing || m_pausedAt) && !m_journalledSince; // an attempt can outlast the fault
    m_self.isInOutageMode = m_mode != nullptr;
    if (!m_mode) {
        const bool mayBecomeCandidate = m_database.isFailing() && m_context.settings.hasAlerting && mayUseCopy() && m_startsAt == 0ms;
        m_self.copiedAt = mayBecomeCandidate ? epochMillisOf(m_state.header->copiedAt()) : 0;
    }
    m_state.board.publish(m_self, m_mode ? std::optional(m_mode->report()) : std::nullopt, m_state.journals.journal());
}

void OutageIncident::addPeers(const StatusBoard::Callers &callers)
{
    for (const auto &[id, caller] : callers)
        m_peers.add(caller);
}

/// A peer that this node cannot reach may still call it, though not in each round.
bool OutageIncident::mustYieldTo(const StatusBoard::Callers &callers)
{
    std::vector<PeerStatus> known = m_peers.statuses();
    const bool yieldsToPeers = mustYield(m_self, known, m_listed);
    for (const auto &[id, caller] : callers) {
        if (std::ranges::count(known, id, &PeerStatus::id) == 0)
            known.push_back(caller);
    }
    if (!yieldsToPeers && mustYield(m_self, known, m_listed))
        m_yieldsUntil = m_context.boot.now() + timers::peerMemory;
    return m_context.settings.hasAlerting && (yieldsToPeers || m_context.boot.now() < m_yieldsUntil);
}

OutageIncident::Poll OutageIncident::pollPeers(const StatusBoard::Callers &callers)
{
    Poll poll{m_context.boot.now()};
    m_peers.poll(m_self);
    for (const PeerStatus &peer : m_peers.statuses()) {
        m_state.followClockOf(peer, m_mode != nullptr);
        m_self.databaseSeenAt = std::max(m_self.databaseSeenAt, peer.databaseSeenAt);
        m_self.alertedAt = std::max(m_self.alertedAt, peer.alertedAt > 0 ? peer.alertedAt : peer.databaseSeenAt);
    }
    m_isYielding = mustYieldTo(callers);
    poll.isCutOff = m_database.isFailing() && isAlertingElsewhere(m_self, m_peers.statuses(), m_listed);
    if (poll.isCutOff)
        m_database.restartFailure();
    // Without a copy, a node may not know its peers, and those of earlier releases do not name themselves.
    const bool mayBeUnaware = m_database.isLost() && m_database.isFailingFor(m_context.settings.beginsAfter) && !mayUseCopy();
    poll.isOutage = mayBeUnaware || m_peers.any(&PeerStatus::isInOutageMode);
    return poll;
}

/// A node that does not evaluate, or holds alerts back, must not stay the sender for peers that reach it although it cannot reach them.
bool OutageIncident::givesWayTo(const StatusBoard::Callers &callers)
{
    const auto isBetter = [](const auto &caller) { return caller.second.isCandidate && !caller.second.lacksEvaluation; };
    if ((m_self.lacksEvaluation || (m_mode && m_mode->report().isolated)) && std::ranges::any_of(callers, isBetter))
        m_givesWayUntil = m_context.boot.now() + timers::peerMemory;
    return m_context.boot.now() < m_givesWayUntil;
}

bool OutageIncident::mayUseCopy() const
{
    return m_state.hasUsableCopy() && m_context.boot.now() >= m_startsAt;
}

/// A node does not wait for `outage_after` again if it was in outage mode just before a restart, or if a peer is.
bool OutageIncident::isOutageModeDue() const
{
    const bool hasBegun = m_peers.any(&PeerStatus::isInOutageMode) || (!m_state.hasJoined && hasJustUsedWorkingCopy(m_context));
    return m_database.isFailingFor(hasBegun ? timers::outageRound : m_context.settings.beginsAfter) && mayUseCopy() &&
           !m_context.health.isEnding();
}

void OutageIncident::enterOutageMode()
{
    auto mode = m_state.journals.open(m_self.clusterId).and_then([this] {
        m_state.board.setJournal(m_state.journals.journal()); // the features on the copy find it there
        return OutageMode::start(m_context, *m_state.journals.journal(), *m_state.header, m_self.id, m_state.lead);
    });
    if (!mode) {
        qCritical().noquote() << "failed to enter outage mode:" << mode.error().detail;
        leaveOutageMode();
        m_startsAt = m_context.boot.now() + 30s;
        return;
    }
    m_mode = *std::move(mode);
    m_phase = OutagePhase::OnCopy;
    m_state.isWritingBack = true;
    if (m_database.isServing()) // for a node that starts now
        m_context.host.sendHeartbeat();
}

void OutageIncident::stopCopy()
{
    auto ending = std::move(m_mode);
    m_self.isCandidate = m_self.isSender = m_self.isInOutageMode = false;
    m_self.copiedAt = 0;
    m_self.sources.reset();
    m_phase = m_phase == OutagePhase::OnCopy ? OutagePhase::Waiting : m_phase;
    publish();
}

void OutageIncident::leaveOutageMode()
{
    stopCopy();
    WorkingCopy::remove(m_context.files);
}

/// A node that still has the database goes on trying until a copy may take over. It may have been paused by its start or by a response.
void OutageIncident::pauseOwnNotifications(bool isNeeded)
{
    if (!isNeeded && m_context.control.notifyMode() != NotifyMode::Paused)
        return;
    m_context.control.setNotifyMode(NotifyMode::Paused);
    m_pausedAt = m_pausedAt.value_or(m_context.boot.now());
}

void OutageIncident::steerOwnFeatures(const Poll &poll)
{
    OutageControl &control = m_context.control;
    pauseOwnNotifications(poll.isOutage);
    if (poll.isOutage)
        control.mayMissPostedAlerts = true;
    control.work->isSuspended = m_database.isBlocked() && (poll.isOutage || poll.isCutOff);
    m_context.host.gate->freezesAlerting = m_database.isBlocked() && !poll.isCutOff && poll.isOutage;
}

/// A node that does not evaluate goes back further for a peer with an older copy, because that peer will be the sender.
void OutageIncident::journalEarlierWork(bool isOpen, TimePoint since)
{
    bool isDue = !m_journalledSince;
    for (const PeerStatus &peer : m_peers.statuses()) {
        const TimePoint neededSince = fromEpochMillis(peer.copiedAt) - timers::maxCopyLag;
        if (m_self.lacksEvaluation && peer.copiedAt > 0 && neededSince < std::min(since, m_journalledSince.value_or(since))) {
            since = neededSince;
            isDue = true;
        }
    }
    if (!isDue)
        return;
    m_journalledSince = since;
    if (!isOpen)
        return;
    OutageJournal &journal = *m_state.journals.journal(); // a failure causes duplicates at worst
    static_cast<void>(
        journal.add(entriesBeforeOutage(m_context.settings.dataDirectory, m_context.clock, std::max(since, m_state.changedClusterAt))));
    if (m_state.hasUsableCopy() && QFile::exists(m_context.files.copy))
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
        feed.update(m_context.workers, *m_state.journals.journal(), m_state.now());
}

/// Returns false while the peers have more entries. A node whose disk fails goes on without a journal.
bool OutageIncident::exchangeJournals(const Poll &poll)
{
    JournalKeeper &journals = m_state.journals;
    const bool hasEntries = journals.exists(m_self.clusterId) || m_peers.any([](const PeerStatus &peer) { return peer.journalEnd > 0; });
    const bool isOpen = (poll.isOutage || hasEntries) && journals.open(m_self.clusterId);
    const TimePoint since = fromEpochMillis(m_self.alertedAt) - beforeAllCopies;
    const bool hasFinished =
        poll.isOutage && (m_context.control.deliveriesInProgress == 0 || m_pausedAt < m_context.boot.now() - timers::maxFinishingTime);
    if (hasFinished)
        journalEarlierWork(isOpen, since);
    if (isOpen && poll.isOutage) {
        static_cast<void>(journals.addRevocations()); // tried again in the next round
        if ((m_database.isServing() || m_database.isOnlySlow()) && m_state.hasJoined)
            journalDatabaseChanges(since);
    }
    return !isOpen || m_peers.fetchJournals(*journals.journal());
}

/// Returns the requests that use the database. Also records the outage, which the heartbeats do not show if a restarted node has
/// reconnected first.
CopyAccess OutageIncident::writeBack()
{
    if (!m_database.isServing() || !m_state.hasJoined)
        return m_leftToDatabase = {.reads = m_database.isOnlyReadable()};
    const bool isWorking = m_database.isWorking();
    const bool hasChanges = isWorking ? m_state.journals.writeBackChanges() : m_state.journals.writeBackChanges(200ms);
    if (hasChanges)
        m_state.journals.writeBackRecords();
    if (hasChanges && !m_leftToDatabase.silences && m_mode && m_mode->wasConfirmed()) {
        const Millis duration = m_state.now() - fromEpochMillis(m_mode->report().since);
        const auto record = [duration, name = m_self.name](OutageWork &work) {
            static_cast<void>(recordOutage(work.database, name, duration));
        };
        m_context.workers(record, WorkerCall<void>::usualPatience);
    }
    m_leftToDatabase.silences |= hasChanges || !isWorking;
    m_leftToDatabase.reads = m_leftToDatabase.silences;
    m_leftToDatabase.postedAlerts = isWorking && (m_state.journals.writeBackPosts() || m_leftToDatabase.postedAlerts);
    return m_leftToDatabase;
}

/// The journals of peers that respond are this node's too. For the others it waits, if their heartbeats show that they have one.
OutagePhase OutageIncident::returnToDatabase(bool hasPeerJournals)
{
    const bool waitsForPeers = m_database.workingFor() < timers::maxPeerWait;
    if (waitsForPeers && (m_self.isSender || m_peers.any(&PeerStatus::isSender) || !hasPeerJournals))
        return OutagePhase::AwaitingSender;
    if (!m_state.journals.writeBackAlerting() && m_database.workingFor() < timers::maxWriteBackTime)
        return OutagePhase::WritingBack;
    if (m_state.isWritingBack.exchange(false))
        m_context.host.sendHeartbeat();
    const auto isAwaited = [&](const ListedNode &node) {
        const bool mayHaveJournal = node.isWritingBack() || (node.hasDatabase && node.url.isEmpty()); // or has not reported yet
        return node.id != m_self.id && mayHaveJournal && !m_peers.any([&](const PeerStatus &peer) { return peer.id == node.id; });
    };
    return waitsForPeers && std::ranges::any_of(m_listed, isAwaited) ? OutagePhase::AwaitingPeers : OutagePhase::Normal;
}

void OutageIncident::run(const StatusBoard::Callers &callers)
{
    pauseOwnNotifications(m_database.isLost());
    readDatabase();
    publish(); // before the poll: see decideOutage()
    Poll poll = pollPeers(callers);
    if (m_mode) {
        m_mode->followClock(m_state.lead);
        writeTimeMark(lastUseMarkOf(m_context.files), m_context.clock.now());
    }
    if (m_phase == OutagePhase::OnCopy && mayUseCopy())
        m_mode->refresh(*m_state.header);
    else if (!m_mode && !poll.isCutOff && isOutageModeDue())
        enterOutageMode();
    poll.isOutage |= m_mode || std::ranges::any_of(callers, [](const auto &caller) { return caller.second.isInOutageMode; });
    steerOwnFeatures(poll);
    const bool hasPeerJournals = exchangeJournals(poll);
    const CopyAccess leftToDatabase = writeBack();
    const bool maySend = !givesWayTo(callers) && !poll.isCutOff;
    if (m_mode)
        m_mode->update({m_peers, poll.beganAt, hasPeerJournals, maySend, m_database.isServing(), leftToDatabase, m_state.hasJoined,
                        m_state.admission.isLeaving()},
                       m_self);
    m_state.admission.hasOpenAlert = m_mode && m_mode->hasOpenAlert();
    if (m_phase >= OutagePhase::StoringStates && !m_isYielding && !m_pausedAt)
        m_phase = OutagePhase::Normal;
    else if (m_phase >= OutagePhase::AwaitingSender && !m_isYielding)
        m_phase = returnToDatabase(hasPeerJournals);
    if (m_phase == OutagePhase::Normal) {
        m_pausedAt.reset();
        m_context.control.setNotifyMode(NotifyMode::Normal);
    }
    if (m_phase == OutagePhase::Normal || (m_mode && !m_self.isSender && (poll.isCutOff || m_mode->isExpired())))
        leaveOutageMode();
    else
        publish();
}

} // namespace mdash
