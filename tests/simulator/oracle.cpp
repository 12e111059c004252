#include "simulator/oracle.h"

#include "simulator/simulatednode.h"

#include <QFile>

namespace mdash::simulator {
namespace {

using enum Fault::Kind;

const std::string databaseAlert = "DatabaseUnavailable";
constexpr Millis noticeTime = 25s; // a greeting, a poll, and the time for which a database must work

/// A database that is slow, or refuses its requests, may count as down for it.
bool hasUndoubtedDatabase(const SimulatedNode &node)
{
    const auto refusesRequests = [&](const Fault &fault) {
        return fault.kind == NoConnections && fault.to > node.world.now() && fault.purposes.contains(Purpose::Requests) &&
               (fault.nodes.empty() || fault.nodes.contains(node.number));
    };
    return node.isRunning() && node.hasDatabase() && !node.world.active(Slow, node.number) &&
           std::ranges::none_of(node.world.faults, refusesRequests);
}

/// An alert that is pending again has the value of the next episode when its resolution is sent.
int episodeOf(const Delivery::Alert &alert, const Signal &signal, int lastFired)
{
    const int episode = (alert.value + 1) / 2;
    return !alert.isFiring && signal.pendingFor > 0ms && alert.value % 2 == 1 && lastFired < episode ? episode - 1 : episode;
}

} // namespace

/// Whether the nodes may have lacked each other's knowledge since @p since.
bool Oracle::wasConfused(Millis since) const
{
    return m_world.hadFault({Partition, Older, Crash, DataLoss, Restart, Freeze}, since) || m_splitAt >= since;
}

/// A result that is stored late may have overtaken a newer notification, so the group is notified once more.
bool Oracle::takeInterruptedDelivery(Incident &incident)
{
    const auto found = std::ranges::find_if(incident.unused, [&](std::size_t index) {
        const Delivery &delivery = m_world.deliveries[index];
        const auto blocksResult = [&](const Fault &fault) {
            return fault.kind == LockedTable && !delivery.isFromCopy && fault.from <= delivery.respondsAt &&
                   fault.to >= delivery.respondsAt;
        };
        return !delivery.isConfirmed || std::ranges::any_of(m_world.faults, blocksResult);
    });
    if (found == incident.unused.end())
        return false;
    incident.unused.erase(found);
    return true;
}

/// The causes that the README names.
void Oracle::checkDuplicate(const Delivery &duplicate, const Delivery &earlier, const QString &name)
{
    const bool hasFailedInDelivery = !earlier.isConfirmed;
    const auto hasFailed = [&](const Delivery &each) { return m_world.hadFault({Crash, DataLoss, Restart, Freeze}, each.at, each.node); };
    const Delivery &last = m_world.deliveries[m_incidents[name.toStdString()].lastDelivery];
    const bool hasSenderFailed = hasFailed(earlier) || (!last.isConfirmed && hasFailed(last));
    // What a side has sent, or an older database lacks, is corrected when the nodes have the database again.
    const bool isPartitioned = m_incidents[name.toStdString()].partitionedAt >= earlier.at - 6min || m_splitAt > earlier.at - 1s;
    const auto wasFrozen = [&](const Delivery &each) { return m_world.hadFault({Freeze}, earlier.at - noticeTime, each.node); };
    const bool wasCutOff = earlier.isFromCopy && earlier.node != duplicate.node && (wasFrozen(earlier) || wasFrozen(duplicate));
    const auto signal = std::ranges::find(m_world.series, name.toStdString(), &Signal::name);
    const bool isMisdated = signal->kind == Signal::Kind::Posted && m_users.misdatedUntil >= duplicate.at - 1min;
    const bool isRepaired = m_world.hadFault({Older}, earlier.at - noticeTime); // the nodes replay their journals once they notice
    if (hasFailedInDelivery || hasSenderFailed || isPartitioned || wasCutOff || isMisdated || isRepaired ||
        takeInterruptedDelivery(m_incidents[name.toStdString()]))
        ++m_world.statistics.allowedDuplicates;
    else
        m_world.violate(u"%1 is a duplicate of %2"_s.arg(name, timeText(earlier.at)));
}

void Oracle::checkResolution(const Delivery &delivery, const Delivery::Alert &alert, const Signal &signal)
{
    const QString name = QString::fromStdString(alert.name);
    const int episode = episodeOf(alert, signal, m_incidents[alert.name].episode), value = signal.valueAt(delivery.at);
    if (value % 2 == 0)
        return;
    const Millis firesSince = signal.changes.at(static_cast<std::size_t>(value - 1));
    if (episode == (value + 1) / 2 && !m_world.hadFault({Older}, firesSince))
        m_world.violate(name + u" is resolved although its condition is true"_s);
    else if (m_incidents[alert.name].episode == (value + 1) / 2 && !wasConfused(firesSince - 2min))
        m_world.violate(name + u" is resolved by a notification that a newer one has overtaken"_s);
}

void Oracle::checkSilence(const Delivery &delivery, const Delivery::Alert &alert, const Signal &signal)
{
    const auto silence = std::ranges::find(m_users.silences, alert.value, &Users::Accepted::value);
    if (silence == m_users.silences.end() || signal.valueAt(delivery.at) != alert.value || wasConfused(silence->at - noticeTime))
        return;
    const auto precedesCopy = [&](const Fault &fault) { // the database may have gone before any node had copied or relayed it
        const bool endsReads = fault.kind == Down || fault.kind == ReadOnly || fault.kind == Empty || fault.kind == Foreign;
        return endsReads && !silence->isOnCopy && fault.from >= silence->at && fault.from <= silence->at + 2 * timers::copyInterval;
    };
    if (std::ranges::none_of(m_world.faults, precedesCopy) && m_world.databaseClockSetAt < silence->at - 6min)
        m_world.violate(u"the silence of %1 has not reached the sender"_s.arg(timeText(silence->at)));
}

void Oracle::checkDelivery(std::size_t index)
{
    const Delivery &delivery = m_world.deliveries[index];
    ++m_world.statistics.notifications;
    for (const Delivery::Alert &alert : delivery.alerts) {
        Incident &incident = m_incidents[alert.name];
        incident.isFiring = alert.isFiring;
        incident.notifiedAt = delivery.at;
        incident.copyOf = delivery.isFromCopy ? std::optional(delivery.node) : std::nullopt;
        if (alert.name == databaseAlert && !alert.isFiring && delivery.isFromCopy)
            m_world.violate(u"DatabaseUnavailable is resolved in outage mode"_s);
        const auto signal = std::ranges::find(m_world.series, alert.name, &Signal::name);
        if (signal == m_world.series.end())
            continue;
        if (delivery.isFromCopy && m_world.hadFault({Partition}, delivery.at - noticeTime))
            incident.partitionedAt = delivery.at;
        const std::pair key(episodeOf(alert, *signal, incident.episode), alert.isFiring);
        if (const auto earlier = incident.deliveries.find(key); earlier != incident.deliveries.end())
            checkDuplicate(delivery, m_world.deliveries[earlier->second], QString::fromStdString(alert.name));
        if (!alert.isFiring)
            checkResolution(delivery, alert, *signal);
        else if (signal->kind == Signal::Kind::SilencedRule)
            checkSilence(delivery, alert, *signal);
        incident.unused.push_back(index);
        incident.deliveries[key] = incident.lastDelivery = index;
        incident.episode = std::max(incident.episode, alert.isFiring ? key.first : 0);
    }
}

void Oracle::checkAccess(SimulatedNode &node)
{
    const Millis now = m_world.now();
    const auto couldTell = [&](const auto &other) {
        return hasUndoubtedDatabase(*other) && node.copy->header() &&
               other->process->member->clusterId == node.copy->header()->cluster.clusterId && m_world.reaches(node.number, other->number) &&
               m_world.reaches(other->number, node.number);
    };
    if (!node.isRunning() || std::ranges::none_of(m_world.nodes, couldTell) || node.hasDatabase())
        m_unaware[node.number] = now;
    if (!node.copyAccess())
        node.isAuthorised = node.isAuthorised && QFile::exists(OutageFiles(node.dataDirectory()).readsAuthorised);
    if (!node.isRunning() || !node.copyAccess() || !(node.copyAccess()->reads || node.copyAccess()->silences))
        return;
    if (now - m_unaware[node.number] > noticeTime)
        m_world.violate(node.name() + u" admits users from its copy although it can reach a node with the database"_s);
    const auto &listed = node.copy->header()->cluster.nodes;
    const auto lacksDatabase = [&](const ListedNode &each) {
        return each.isRunning && now - m_lackedDatabaseAt[each.name.front().unicode() - u'a'] <= noticeTime;
    };
    const bool isOfThatCopy = node.process->copyServer->copiedAt == node.copy->header()->copiedAt();
    if (isOfThatCopy && !node.isAuthorised &&
        2 * std::ranges::count_if(listed, lacksDatabase) < std::ranges::count_if(listed, &ListedNode::isRunning))
        m_world.violate(node.name() + u" admits users from its copy without a majority"_s);
}

/// One that is no more than 30 s older than another node's, with a margin for the polls.
bool Oracle::hasFreshCopy(const SimulatedNode &node) const
{
    const auto isUsable = [&](const SimulatedNode &each) {
        return each.isRunning() && each.copy->header() && each.copy->header()->cluster.clusterId == m_world.database->usersCluster;
    };
    return isUsable(node) && std::ranges::none_of(m_world.nodes, [&](const auto &other) {
               return isUsable(*other) && other->evaluates && other->copy->header()->copiedAt() > node.copy->header()->copiedAt() + 20s;
           });
}

bool Oracle::isAnyoneAble(const Signal &signal) const
{
    const auto &nodes = m_world.nodes;
    if (m_world.now() - m_splitAt <= m_world.options.deadline &&
        (signal.kind == Signal::Kind::Posted || m_world.hadFault({Older}, m_world.now() - 6min)))
        return false; // both clusters may have accepted posts, or have the rules
    const auto evaluates = [&](const auto &node) { return node->evaluates && m_world.reachesSource(node->number, signal.source); };
    const auto isAlerting = [](const auto &node) { return node->evaluates && node->hasWorkingDatabase() && !node->isAstray(); };
    if (std::ranges::any_of(nodes, isAlerting)) // the others send nothing then
        return std::ranges::any_of(nodes, [&](const auto &node) { return isAlerting(node) && evaluates(node); });
    const bool needsPeers = signal.kind == Signal::Kind::Posted || m_world.active(SourceUnreachable);
    if (needsPeers && m_world.active(Partition))
        return false;
    const bool isResolution = signal.valueAt(m_world.now()) % 2 == 0;
    return std::ranges::any_of(nodes, [&](const auto &node) {
        const auto report = node->process ? node->process->board.report() : std::nullopt;
        return evaluates(node) && hasFreshCopy(*node) && !(isResolution && report && report->isolated);
    });
}

/// The receiver has had the current state, and then an older one from a side of the partition that cannot evaluate the rule. No node can
/// know of both before the partition ends.
bool Oracle::isOverwrittenByOtherSide(const Signal &signal)
{
    const Incident &incident = m_incidents[signal.name];
    const int value = signal.valueAt(m_world.now());
    if (!incident.copyOf || !incident.deliveries.contains({(value + 1) / 2, value % 2 == 1}))
        return false;
    const auto couldCorrect = [&](const auto &node) {
        return node->isRunning() && node->evaluates && m_world.reaches(node->number, *incident.copyOf);
    };
    return m_world.active(Partition) && std::ranges::none_of(m_world.nodes, couldCorrect);
}

void Oracle::checkProgress(const Signal &signal)
{
    const int value = signal.valueAt(m_world.now());
    const bool isPosted = signal.kind == Signal::Kind::Posted;
    if (value == 0 || signal.kind == Signal::Kind::SilencedRule || m_incidents[signal.name].isFiring == (value % 2 == 1))
        return;
    if (value % 2 == 0 && m_incidents[signal.name].notifiedAt <= std::max(m_world.startedAgainAt, m_splitAt))
        return; // no node knows of that incident any more
    if (const Incident &incident = m_incidents[signal.name];
        incident.copyOf && m_world.hadFault({DataLoss}, incident.notifiedAt, incident.copyOf))
        return; // the only journal with the last notification may be gone
    if ((isPosted && (!m_users.post || m_users.post->value != value)) || !isAnyoneAble(signal) || isOverwrittenByOtherSide(signal))
        return;
    const Millis changedAt = isPosted ? m_users.post->at : signal.changes.at(static_cast<std::size_t>(value - 1));
    const Millis delay = std::min(m_world.now() - changedAt, quietFor()) - signal.pendingFor;
    m_world.statistics.longestDelay = std::max(m_world.statistics.longestDelay, delay);
    if (delay > m_world.options.deadline)
        m_world.violate(u"the receiver has not heard of the value %1 of %2"_s.arg(value).arg(QString::fromStdString(signal.name)));
}

void Oracle::checkOutageProgress()
{
    const auto &nodes = m_world.nodes;
    if (quietFor() <= m_world.options.deadline)
        return;
    const bool isDown = m_world.now() - m_servedAt > m_world.options.deadline;
    if (isDown && !m_incidents[databaseAlert].isFiring && std::ranges::any_of(nodes, [&](const auto &node) { return hasFreshCopy(*node); }))
        m_world.violate(u"DatabaseUnavailable does not fire"_s);
    const auto shouldServe = [&](const auto &node) {
        if (!hasFreshCopy(*node) || node->copy->updatedAt < m_servedAt - 15s)
            return false;
        return std::ranges::all_of(node->copy->header()->cluster.nodes, [&](const ListedNode &listed) {
            const SimulatedNode &other = *nodes.at(static_cast<std::size_t>(listed.name.front().unicode() - u'a'));
            return !listed.isRunning || (other.isRunning() && other.id() == listed.id && other.copy->header());
        });
    };
    const auto serves = [](const auto &node) { return node->copyAccess() && node->copyAccess()->silences; };
    const bool hasStepped = m_world.databaseClockSetAt > m_servedAt - 1min; // the copies then seem older
    if (isDown && !m_world.active(Partition) && !hasStepped && std::ranges::any_of(nodes, shouldServe) &&
        std::ranges::none_of(nodes, serves))
        m_world.violate(u"no node admits users, although a majority with fresh copies confirms the outage"_s);
}

void Oracle::check()
{
    for (const auto &node : m_world.nodes) {
        if (!hasUndoubtedDatabase(*node))
            m_lackedDatabaseAt[node->number] = m_world.now();
        if (node->isRunning() && node->hasDatabase() && node->process->member->clusterId == m_world.database->usersCluster)
            m_servedAt = m_world.now();
        if (node->process &&
            (node->isAstray() || (node->copyAccess() && node->process->copyServer->clusterId != m_world.database->usersCluster)))
            m_splitAt = m_world.now();
    }
    for (; m_checked < m_world.deliveries.size(); ++m_checked)
        checkDelivery(m_checked);
    for (const auto &node : m_world.nodes)
        checkAccess(*node);
    for (const Signal &signal : m_world.series)
        checkProgress(signal);
    checkOutageProgress();
}

void Oracle::checkRecovery()
{
    for (const auto &node : m_world.nodes) {
        const Process &process = *node->process;
        if (process.phase != OutagePhase::Normal || !node->hasDatabase() || process.gate->freezesAlerting ||
            !process.warnings.all().empty())
            m_world.violate(node->name() + u" has not returned to normal service"_s);
    }
    if (m_incidents[databaseAlert].isFiring && !wasConfused(0ms))
        m_world.violate(u"DatabaseUnavailable was never resolved"_s);
}

} // namespace mdash::simulator
