#include "simulator/faults.h"

#include "simulator/simulatednode.h"

namespace mdash::simulator {

using enum Fault::Kind;

bool Faults::isPossible(const Fault &fault) const
{
    constexpr int maxNodes = 5;
    const auto count = std::ssize(m_world.nodes);
    if (fault.kind == Join ? count == maxNodes : !fault.nodes.empty() && *fault.nodes.rbegin() >= count)
        return false;
    if (fault.is({Crash, DataLoss, Restart, Freeze}))
        return m_world.node(*fault.nodes.begin()).isReady() && !m_world.active(Restart, *fault.nodes.begin());
    if (fault.is({Older, Empty, Foreign, LateRows}))
        return !m_backups.empty() && (fault.kind != LateRows || fault.delay + 5s <= fault.duration);
    return fault.is({Down, Slow, Partition, SourceUnreachable}) || !m_world.active(fault.kind);
}

void Faults::record(const Fault &fault)
{
    m_world.note(u"BEGIN "_s + fault.text());
    m_world.faults.push_back(fault);
    if (fault.duration > 0ms)
        at(fault.to(), [this, fault] { m_world.note(u"END "_s + fault.text()); });
}

void Faults::replaceDatabase(const Fault &fault)
{
    DatabaseServer &database = *m_world.database;
    const auto newer = m_backups.upper_bound(fault.from - fault.delay);
    const Image present = database.image(), backup = (newer == m_backups.begin() ? newer : std::prev(newer))->second;
    m_backups.clear();
    if (fault.kind == Older)
        return database.replace(backup);
    fault.kind == Foreign ? database.initialise(false) : database.replace(nullptr);
    if (fault.kind == Foreign) // its operator upgrades it
        database.recordCommand(false, database.clusterId());
    if (fault.kind == LateRows) {
        at(fault.to() - fault.delay - 3s, [&database] { database.replace(nullptr); }); // a new node may have initialised it
        at(fault.to() - fault.delay, [&database, present, fault] { database.restoreWithout(present, fault.table); });
    }
    at(fault.to(), [=, this] { endReplacement(fault, present, backup); });
}

void Faults::endReplacement(const Fault &fault, const Image &present, const Image &backup)
{
    DatabaseServer &database = *m_world.database;
    if (fault.kind == LateRows) {
        database.restoreRows(present, fault.table);
    } else if (fault.how == u"returns") {
        database.replace(present);
    } else {
        const QString lost = database.usersCluster;
        fault.how == u"restore" ? database.replace(backup) : database.initialise(true);
        database.recordCommand(fault.how == u"restore", lost);
        record({.kind = Older, .from = m_world.now(), .how = fault.how, .delay = fault.duration + fault.delay});
    }
    for (const auto &node : m_world.nodes) {
        if (node->isAstray() && node->copy->header()) // it had no copy, and has joined what it found
            database.recordCommand(false, node->copy->header()->cluster.clusterId);
    }
}

void Faults::breakNode(const Fault &fault, SimulatedNode &node)
{
    if (fault.kind == Freeze) {
        node.isFrozen = true;
        return at(fault.to(), [&node] { node.isFrozen = false; });
    }
    fault.kind == Restart ? node.beginStop() : node.crash();
    if (fault.kind == DataLoss)
        node.loseData();
    startWhenStopped(node, fault.to());
}

void Faults::startWhenStopped(SimulatedNode &node, Millis time)
{
    at(time, [this, &node, time] { node.process ? startWhenStopped(node, time + 1s) : node.start(); });
}

void Faults::stepClock(const Fault &fault)
{
    if (fault.nodes.empty())
        m_world.databaseClockError += fault.delay;
    for (const int node : fault.nodes)
        m_world.node(node).clock.error += fault.delay;
}

void Faults::begin(Fault fault)
{
    fault.from = m_world.now();
    fault.duration = std::min(fault.duration, m_world.schedule.duration - Schedule::quietEnd - fault.from);
    if (fault.kind == Restart)
        fault.duration = std::max<Millis>(fault.duration, SimulatedNode::longestStop + 1s);
    if (!isPossible(fault))
        return;
    if (fault.kind == Join)
        fault.nodes = {m_world.addNode(fault.how == u"evaluates")};
    record(fault);
    if (fault.is({Older, Empty, Foreign, LateRows}))
        replaceDatabase(fault);
    else if (fault.is({Crash, DataLoss, Restart, Freeze, Join}))
        breakNode(fault, m_world.node(*fault.nodes.begin()));
    else if (fault.kind == ClockStep)
        stepClock(fault);
    else if (fault.kind == Authorise)
        m_world.node(*fault.nodes.begin()).authoriseReads();
}

void Faults::step()
{
    const Millis now = m_world.now();
    while (!m_due.empty() && m_due.begin()->first <= now)
        m_due.extract(m_due.begin()).mapped()();
    if (now >= m_world.schedule.duration - Schedule::quietEnd)
        return;
    if (now % 10s == 0ms && m_world.database->clusterId() == m_world.database->usersCluster && !m_world.active(LateRows)) {
        m_backups[now] = m_world.database->image();
        m_backups.erase(m_backups.begin(), m_backups.lower_bound(now - 2min));
    }
    const std::set<OutagePhase> phases = m_world.phases();
    m_waiting.remove_if([&](const Fault &fault) {
        const bool isDue = fault.from <= now && (!fault.when || phases.contains(*fault.when));
        if (isDue)
            begin(fault);
        return isDue;
    });
    for (const Fault &fault : m_world.faults) {
        for (const OutagePhase phase : phases) {
            if (fault.from == now || fault.to() > now)
                m_world.outcome.pairs.emplace(fault.kind, phase);
        }
    }
}

} // namespace mdash::simulator
