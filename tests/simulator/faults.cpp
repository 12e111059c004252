#include "simulator/faults.h"

#include "simulator/simulatednode.h"

namespace mdash::simulator {
namespace {

using enum Fault::Kind;

QString nodesText(const std::set<int> &nodes)
{
    QString text;
    for (const int node : nodes)
        text += node == loadBalancer ? u" load-balancer"_s : u" "_s + QChar(u'a' + node);
    return text;
}

QString describe(const Fault &fault)
{
    QString text = faultNames().at(static_cast<int>(fault.kind)) + nodesText(fault.nodes);
    if (!fault.others.empty())
        text += u" to"_s + nodesText(fault.others);
    for (const Purpose purpose : fault.purposes)
        text += u' ' + u"heartbeat shards states flushes attempts requests copy"_s.split(u' ').at(static_cast<int>(purpose));
    text += u" %1%2%3"_s.arg(fault.table, fault.blocksReads ? u" also for reads"_s : QString(), QString::fromStdString(fault.source));
    return text.trimmed() + (fault.delay == 0ms ? QString() : u" %1 ms"_s.arg(fault.delay.count()));
}

} // namespace

const QStringList &faultNames()
{
    static const QStringList names =
        u"down read-only stalled slow locked-table no-connections flapping older empty foreign relapse partition "
        "crash data-loss restart freeze join source-unreachable clock-step slow-receiver authorise"_s.split(u' ');
    return names;
}

Faults::Faults(World &world) : m_world(world), m_kinds(world.options.kinds.begin(), world.options.kinds.end())
{
    if (!m_kinds.empty())
        return;
    m_kinds = {Down, Down, Down, Down, Relapse, Relapse, Partition};
    for (int kind = 0; kind < faultNames().size(); ++kind)
        m_kinds.push_back(static_cast<Fault::Kind>(kind));
}

std::set<int> Faults::someNodes()
{
    const int count = static_cast<int>(m_world.nodes.size());
    std::set<int> nodes{m_world.pick(0, count - 1)};
    for (int node = 0; node < count; ++node) {
        if (m_world.chance(25))
            nodes.insert(node);
    }
    return nodes;
}

std::set<int> Faults::evaluatingNodes() const
{
    std::set<int> nodes;
    for (const auto &node : m_world.nodes) {
        if (node->evaluates)
            nodes.insert(node->number);
    }
    return nodes;
}

std::set<int> Faults::nodesOtherThan(const std::set<int> &excluded) const
{
    std::set<int> nodes;
    for (const auto &node : m_world.nodes) {
        if (!excluded.contains(node->number))
            nodes.insert(node->number);
    }
    return nodes;
}

void Faults::begin(Fault fault, Millis duration, std::function<void()> onEnd)
{
    const std::size_t index = m_world.faults.size();
    m_world.disturbedAt = fault.from = m_world.now();
    m_world.note(u"BEGIN "_s + describe(fault));
    m_world.faults.push_back(std::move(fault));
    at(std::min(m_world.now() + duration, m_world.options.duration - quietEnd), [this, index, onEnd = std::move(onEnd)] {
        m_world.disturbedAt = m_world.faults[index].to = m_world.now();
        m_world.note(u"END "_s + describe(m_world.faults[index]));
        onEnd();
    });
}

void Faults::breakDatabase(Fault fault, Millis duration)
{
    static const QStringList tables{u"alert_outbox"_s,     u"alert_instance"_s,   u"alert_group"_s,   u"alert_shard"_s,
                                    u"alert_transition"_s, u"alert_rule_state"_s, u"alert_attempt"_s, u"alert_told"_s};
    if (fault.kind != Down && isActive(fault.kind))
        return;
    if ((fault.kind == Down || fault.kind == Slow || fault.kind == NoConnections) && m_world.chance(40))
        fault.nodes = m_world.chance(40) ? evaluatingNodes() : someNodes();
    if (fault.kind == Slow)
        fault.delay = m_world.pick(600ms, 2'500ms);
    if (fault.kind == LockedTable) {
        fault.table = tables.at(m_world.pick(0, static_cast<int>(tables.size()) - 1));
        fault.blocksReads = m_world.chance(50);
    }
    while (fault.kind == NoConnections && (fault.purposes.empty() || m_world.chance(40)))
        fault.purposes.insert(static_cast<Purpose>(m_world.pick(static_cast<int>(Purpose::Shards), static_cast<int>(Purpose::Requests))));
    begin(std::move(fault), duration);
}

/// An operator ends it: with the database itself, with a backup, or with a new start.
void Faults::replaceDatabase(Fault fault, Millis duration)
{
    DatabaseServer &database = *m_world.database;
    if (isActive(Empty) || isActive(Foreign) || m_backups.empty())
        return;
    const Image present = database.image(), backup = m_backups.at(m_world.random() % m_backups.size());
    if (fault.kind == Older) {
        database.replace(backup);
        m_backups.clear();
        return begin(std::move(fault), 0ms);
    }
    fault.kind == Empty ? database.replace(nullptr) : database.initialise(false);
    begin(std::move(fault), duration, [this, &database, present, backup] {
        const int way = m_world.pick(0, 2);
        m_backups.clear();
        if (way == 0) {
            database.replace(present);
            if (std::ranges::any_of(m_world.nodes, &SimulatedNode::isAstray)) // a node without a copy has joined what it found
                database.recordCommand(false);
            return;
        }
        m_world.note(way == 1 ? u"the operator restores a backup"_s : u"the operator runs migrate, and creates the rules again"_s);
        way == 1 ? database.replace(backup) : database.initialise(true);
        database.recordCommand(way == 1);
        m_world.startedAgainAt = m_world.now();
        begin({Older}, 0ms);
    });
}

void Faults::breakNode(Fault fault, Millis duration)
{
    if (fault.kind == Join && m_world.nodes.size() < 5)
        m_world.nodes.push_back(std::make_unique<SimulatedNode>(m_world, static_cast<int>(m_world.nodes.size()), m_world.chance(75)));
    SimulatedNode &node = fault.kind == Join ? *m_world.nodes.back() : *m_world.nodes.at(m_world.random() % m_world.nodes.size());
    if (m_world.hadFault({Crash, DataLoss, Restart, Freeze, Join}, m_world.now(), node.number) || (fault.kind == Join && node.process))
        return;
    fault.nodes = {node.number};
    if (fault.kind == Freeze) {
        node.isFrozen = true;
        return begin(std::move(fault), duration / 3, [&node] { node.isFrozen = false; });
    }
    fault.kind == Restart ? node.stop() : node.crash();
    if (fault.kind == DataLoss)
        node.loseData();
    const bool isQuick = fault.kind == Join || m_world.chance(40);
    begin(std::move(fault), isQuick ? 1s : duration, [&node] { node.start(); });
}

void Faults::partition(Millis duration)
{
    Fault fault{.kind = Partition, .nodes = someNodes()};
    fault.others = nodesOtherThan(fault.nodes);
    if (fault.others.empty())
        return;
    if (m_world.chance(65))
        begin({.kind = Partition, .nodes = fault.others, .others = fault.nodes}, duration);
    if (m_world.chance(50))
        fault.others.insert(loadBalancer);
    begin(std::move(fault), duration);
}

/// The other nodes may lose the other data source, and the same cause may take the database too.
void Faults::cutSources(Millis duration)
{
    const std::set<int> nodes = someNodes(), others = nodesOtherThan(nodes);
    const bool isNear = m_world.chance(50);
    begin({.kind = SourceUnreachable, .nodes = nodes, .source = isNear ? "near" : "far"}, duration);
    if (!others.empty() && m_world.chance(50))
        begin({.kind = SourceUnreachable, .nodes = others, .source = isNear ? "far" : "near"}, duration);
    if (m_world.chance(50))
        begin({Down}, duration - m_world.pick(0s, duration / 4));
}

void Faults::flap(int times)
{
    if (times > 0 && m_world.now() < m_world.options.duration - quietEnd)
        begin({Down}, m_world.pick(8s, 28s),
              [this, times] { at(m_world.now() + m_world.pick(2s, 9s), [this, times] { flap(times - 1); }); });
}

/// Each step of the recovery meets a second outage, or any other fault.
void Faults::relapse()
{
    const auto isInPhase = [this](const auto &node) { return node->process && node->process->phase == m_relapsesIn; };
    if (!m_relapsesIn || std::ranges::none_of(m_world.nodes, isInPhase))
        return;
    m_relapsesIn.reset();
    at(m_world.now() + (m_world.chance(50) ? 0ms : m_world.pick(1s, 12s)), [this] {
        if (m_world.now() < m_world.options.duration - quietEnd)
            m_world.chance(70) ? begin({Down}, m_world.pick(5s, 200s)) : beginAny();
    });
}

void Faults::beginAny()
{
    Fault fault{m_kinds.at(m_world.random() % m_kinds.size())};
    const Millis duration = m_world.chance(30) ? m_world.pick(2s, 40s) : m_world.pick(40s, 330s);
    ++m_world.statistics.faults[fault.kind];
    switch (fault.kind) {
    case Down:
    case ReadOnly:
    case Stalled:
    case Slow:
    case LockedTable:
    case NoConnections: return breakDatabase(fault, duration);
    case Older:
    case Empty:
    case Foreign: return replaceDatabase(fault, duration);
    case Crash:
    case DataLoss:
    case Restart:
    case Freeze:
    case Join: return breakNode(fault, duration);
    case Flapping: return flap(m_world.pick(2, 8));
    case Partition: return partition(duration);
    case Relapse:
        if (m_world.chance(40)) // it makes the return last
            begin({.kind = SlowReceiver, .delay = 25s}, 2min);
        return begin({Down}, m_world.pick(40s, 120s), [this] {
            m_relapsesIn = static_cast<OutagePhase>(
                m_world.pick(static_cast<int>(OutagePhase::StoringStates), static_cast<int>(OutagePhase::AwaitingPeers)));
            at(m_world.now() + 1min, [this] { m_relapsesIn.reset(); });
        });
    case SourceUnreachable: return cutSources(duration);
    case SlowReceiver: return begin({.kind = fault.kind, .delay = m_world.pick(2s, 25s)}, duration);
    case ClockStep:
        if (m_world.chance(30)) {
            m_world.databaseClockSetAt = m_world.now();
            m_world.databaseClockError += fault.delay = m_world.pick(-5s, 2min);
            return begin(fault, 0ms);
        }
        fault = {.kind = ClockStep, .nodes = someNodes(), .delay = m_world.pick(-3min, 3min)};
        for (const int node : fault.nodes)
            m_world.nodes.at(static_cast<std::size_t>(node))->clock.error += fault.delay;
        return begin(fault, 0ms);
    case Authorise:
        SimulatedNode &node = *m_world.nodes.at(m_world.random() % m_world.nodes.size());
        if (!authoriseOutageReads(OutageFiles(node.dataDirectory()), u"operator"_s))
            return;
        node.isAuthorised = true;
        return begin({.kind = Authorise, .nodes = {node.number}}, 0ms);
    }
}

void Faults::step()
{
    const Millis now = m_world.now();
    while (!m_due.empty() && m_due.begin()->first <= now)
        m_due.extract(m_due.begin()).mapped()();
    if (now >= m_world.options.duration - quietEnd)
        return;
    if (now % 10s == 0ms && m_world.database->clusterId() == m_world.database->usersCluster) {
        m_backups.push_back(m_world.database->image());
        if (m_backups.size() > 4)
            m_backups.pop_front();
    }
    relapse();
    if (now < m_nextAt)
        return;
    beginAny();
    m_nextAt = now + (m_world.chance(60) ? m_world.pick(1s, 45s) : m_world.pick(140s, 260s));
}

} // namespace mdash::simulator
