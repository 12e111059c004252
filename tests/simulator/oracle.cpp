#include "simulator/oracle.h"

#include "simulator/simulatednode.h"

#include <QFile>

namespace mdash::simulator {
namespace {

using enum Fault::Kind;

/// A database that is slow or refuses its requests may count as down for it. So may one whose statements hang after a failover.
bool hasUndoubtedDatabase(const SimulatedNode &node)
{
    const auto refusesRequests = [&](const Fault &fault) {
        return fault.to() > node.world.now() && fault.refuses(node.number, Purpose::Requests);
    };
    const Fault *hang = node.world.active(Hanging);
    const bool hangsAfterFailover = hang && node.world.faultSince({Older}, hang->from);
    return node.isRunning() && node.hasDatabase() && !node.world.active(Slow, node.number) && !hangsAfterFailover &&
           std::ranges::none_of(node.world.faults, refusesRequests);
}

} // namespace

/// Only a fault between the node that accepted the silence and the sender is an excuse.
void Oracle::checkSilence(const Delivery &delivery, const Signal &signal)
{
    const auto silence = std::ranges::find(m_users.silences, delivery.value, &Users::Silence::value);
    if (silence == m_users.silences.end() || signal.valueAt(delivery.at) != delivery.value ||
        std::exchange(m_brokenSilence, delivery.value) == delivery.value)
        return;
    const bool isMadeOnCopy = delivery.isFromCopy || delivery.body.find("Sent during a database outage") != std::string::npos;
    const bool usesJournal = silence->isOnCopy || isMadeOnCopy;
    const auto hides = [&](const Fault &fault) {
        if (fault.kind == Older) // after a failover, but not after a restore, the nodes store their journals again
            return fault.from >= silence->at &&
                   fault.from - fault.delay - 10s <= (silence->isOnCopy && fault.how == u"restore" ? silence->storedAt : silence->at);
        if (fault.kind == ClockStep) // the silence's times are those of another clock
            return fault.nodes.empty() ? fault.from >= silence->at - 6min
                                       : usesJournal && (fault.concerns(silence->node) || fault.concerns(delivery.node));
        if (fault.is({Empty, Foreign, LateRows}) && m_world.splitAt >= silence->at)
            return true;
        if (fault.kind == DataLoss && m_world.nodes.size() == 1 && silence->isOnCopy) // of the only journal
            return fault.from >= silence->at &&
                   m_world.findFault([&](const Fault &each) { return each.isOfDatabase() && each.overlaps(fault.from, fault.from); });
        if (!usesJournal || !fault.overlaps(silence->at, silence->at + 2 * timers::copyInterval))
            return false;
        if (fault.is({Down, ReadOnly, Empty, Foreign, LateRows})) // before any node had copied it
            return !silence->isOnCopy && fault.concerns(delivery.node);
        const bool isOfEither = fault.concerns(silence->node) || fault.concerns(delivery.node);
        return fault.blocks(delivery.node, silence->node) || (fault.is({Crash, DataLoss, Freeze}) && isOfEither);
    };
    m_world.fail(Check::Silence, u"%1 despite the silence of %2"_s.arg(delivery.text(), timeText(silence->at)), m_world.findFault(hides));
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
    m_world.count(Check::Access);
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

void Oracle::checkService()
{
    const auto &nodes = m_world.nodes;
    const auto shouldServe = [&](const auto &node) {
        if (!node->hasFreshCopy() || node->copy->updatedAt < m_servedAt - 15s)
            return false;
        return std::ranges::all_of(node->copy->header()->cluster.nodes, [&](const ListedNode &listed) {
            const SimulatedNode &other = *nodes.at(static_cast<std::size_t>(listed.name.front().unicode() - u'a'));
            return !listed.isRunning || (other.isRunning() && other.id() == listed.id && other.copy->header());
        });
    };
    const auto serves = [](const auto &node) { return node->copyAccess() && node->copyAccess()->silences; };
    const bool hasStepped = m_world.faultSince({ClockStep}, m_servedAt - 1min, sharedDatabase); // the copies then seem older
    if (m_servedAt == m_world.now() || m_world.active(Partition) || hasStepped || std::ranges::none_of(nodes, shouldServe))
        m_lackedMajorityAt = m_world.now();
    if (m_world.now() - m_lackedMajorityAt <= 1min)
        return;
    m_world.count(Check::Service);
    if (std::ranges::none_of(nodes, serves))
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
            m_world.splitAt = m_world.now();
    }
    for (; m_checked < m_world.deliveries.size(); ++m_checked) {
        const Delivery &delivery = m_world.deliveries[m_checked];
        m_duplicates.add(delivery);
        m_paging.add(delivery);
        if (const Signal *signal = m_world.signal(delivery.name); signal && signal->kind == Signal::Kind::SilencedRule && delivery.isFiring)
            checkSilence(delivery, *signal);
        const bool isLeavingCluster = m_world.splitAt >= delivery.at - 1s;
        if (delivery.name == databaseAlert && !delivery.isFiring && delivery.isFromCopy && !isLeavingCluster)
            m_world.violate(u"DatabaseUnavailable is resolved in outage mode"_s);
    }
    m_knowledge.step();
    m_duplicates.step();
    m_paging.step();
    for (const auto &node : m_world.nodes)
        checkAccess(*node);
    checkService();
}

void Oracle::checkRecovery()
{
    for (const auto &node : m_world.nodes) {
        const Process &process = *node->process;
        if (process.phase != OutagePhase::Normal || !node->hasDatabase() || process.gate->freezesAlerting)
            m_world.violate(node->name() + u" has not returned to normal service"_s);
        for (const Finding &warning : process.warnings.all())
            m_world.violate(u"%1 still has the warning %2"_s.arg(node->name(), warning.kind));
    }
    m_paging.finish();
}

} // namespace mdash::simulator
