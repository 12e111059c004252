// Schedule::random(): faults in bursts, with quiet times between them.
#include "simulator/dice.h"
#include "simulator/schedule.h"

namespace mdash::simulator {
namespace {

using enum Fault::Kind;

class ScheduleGenerator
{
public:
    explicit ScheduleGenerator(unsigned seed) : m_dice(seed), m_schedule{.seed = seed} {}

    Schedule generate(const std::vector<Fault::Kind> &kinds)
    {
        addCluster();
        for (; m_now < m_schedule.duration - Schedule::quietEnd;
             m_now += m_dice.chance(55) ? m_dice.pick(1s, 45s) : m_dice.pick(140s, 300s))
            kinds.empty() ? addAny() : add(draw(m_dice.oneOf(kinds)));
        if (kinds.empty()) {
            addFaultsForShortPhases();
            addLostResponse();
        }
        return m_schedule;
    }

    Schedule generateWithTeam()
    {
        m_schedule.duration = 20min;
        addCluster();
        for (int count = m_dice.pick(0, 2); count > 0; --count)
            add({.kind = m_dice.chance(50) ? Restart : Crash, .from = m_dice.pick(60s, 900s), .duration = 1s, .nodes = {oneNode()}});
        for (Signal &signal : m_schedule.teamSeries) {
            for (Millis time = m_dice.pick(30s, 100s); time < m_schedule.duration - 3min; time += m_dice.pick(70s, 240s))
                signal.changes.push_back(time);
        }
        for (; m_now < m_schedule.duration - Schedule::quietEnd; m_now += m_dice.pick(5s, 70s))
            m_schedule.teamEvents.push_back(drawTeamEvent());
        return m_schedule;
    }

private:
    /// Only server 2 loses data, so that the judge knows the truth. An edit is most dangerous just after a change of the condition.
    TeamEvent drawTeamEvent()
    {
        using enum TeamEvent::Kind;
        TeamEvent event{static_cast<TeamEvent::Kind>(m_dice.pick(0, static_cast<int>(teamEventNames.size()) - 1)), m_now};
        const Signal signal = m_dice.oneOf(m_schedule.teamSeries);
        if (event.kind <= ReplicaDisagrees)
            event.server = event.kind >= ReplicaEmpty ? 2 : m_dice.pick(1, 2);
        else if (m_dice.chance(50))
            event.from = m_dice.oneOf(signal.changes) + m_dice.pick(0s, 20s);
        if (event.kind >= EditRule && event.kind <= Acknowledge)
            event.rule = signal.name;
        if (event.kind <= ReplicaDisagrees || event.kind == PauseRule || event.kind == IntegrationFails)
            event.duration = std::min(m_dice.pick(5s, event.kind == PauseRule ? 60s : 200s), m_schedule.duration - 2min - event.from);
        return event;
    }

    void add(Fault fault) { m_schedule.faults.push_back(std::move(fault)); }
    QString wordOf(const QString &words) { return m_dice.oneOf(words.split(u' ')); }

    void addCluster()
    {
        m_schedule.hasLoadBalancer = m_dice.chance(50);
        m_schedule.isSharded = m_dice.chance(30);
        for (int count = m_dice.oneOf(std::array{1, 2, 2, 2, 3, 3, 3, 4, 5}); count > 0; --count)
            m_schedule.evaluates.push_back(m_schedule.evaluates.empty() || m_dice.chance(75));
        m_evaluates = m_schedule.evaluates;
        for (Signal &signal : m_schedule.series) {
            for (Millis time = m_dice.pick(45s, 200s); time < m_schedule.duration - 3min; time += m_dice.pick(60s, 300s))
                signal.changes.push_back(time);
        }
    }

    int oneNode() { return m_dice.pick(0, static_cast<int>(m_evaluates.size()) - 1); }

    std::set<int> nodesWhere(const std::function<bool(int)> &isWanted)
    {
        std::set<int> nodes;
        for (int node = 0; node < std::ssize(m_evaluates); ++node) {
            if (isWanted(node))
                nodes.insert(node);
        }
        return nodes;
    }

    std::set<int> someNodes()
    {
        return nodesWhere([this, first = oneNode()](int node) { return node == first || m_dice.chance(25); });
    }

    std::set<int> nodesOutside(const Fault &fault)
    {
        return nodesWhere([&](int node) { return !fault.nodes.contains(node); });
    }

    void drawForDatabase(Fault &fault)
    {
        const auto evaluates = [this](int node) -> bool { return m_evaluates[static_cast<std::size_t>(node)]; };
        if (fault.is({Down, Slow, NoConnections}) && m_dice.chance(40))
            fault.nodes = m_dice.chance(40) ? nodesWhere(evaluates) : someNodes();
        if (fault.is({LockedTable, Hanging, FailingWrites}))
            fault.table = u"alert_"_s + wordOf(u"outbox instance group shard transition rule_state attempt told"_s);
        if (fault.is({LockedTable, FailingWrites}))
            fault.how = wordOf(fault.kind == LockedTable ? u"writes reads"_s : u"error lock"_s);
        if (fault.is({Slow, Older, Empty, Foreign}))
            fault.delay = fault.kind == Slow ? m_dice.pick(600ms, 2'500ms) : m_dice.pick(1s, 30s);
        if (fault.is({Empty, Foreign}))
            fault.how = wordOf(u"returns restore migrate"_s);
        while (fault.kind == NoConnections && (fault.names.isEmpty() || m_dice.chance(40)))
            fault.names.append(wordOf(u"shards states flushes attempts requests"_s));
        if (fault.kind == LockedRows) {
            fault.table = wordOf(u"alert_rule_state alert_instance"_s);
            fault.names = wordOf(u"first second first,silenced second,pending"_s).split(u',');
        }
        if (fault.kind == LateRows) {
            fault.table = wordOf(u"alert_rule alert_rule alert_config alert_instance data_source"_s);
            fault.delay = m_dice.pick(10s, fault.table == u"alert_rule" || fault.table == u"alert_config" ? 150s : 45s);
            fault.duration = fault.delay + m_dice.pick(10s, 90s);
        }
    }

    void drawForNodes(Fault &fault)
    {
        if (fault.is({Crash, DataLoss, Restart, Freeze, Authorise}))
            fault.nodes = {oneNode()};
        if (fault.is({Partition, SourceUnreachable}) || (fault.kind == ClockStep && m_dice.chance(70)))
            fault.nodes = someNodes();
        if (fault.kind == Freeze || (fault.is({Crash, DataLoss, Restart}) && m_dice.chance(40)))
            fault.duration = fault.kind == Freeze ? m_dice.pick(1s, 110s) : 1s;
        if (fault.kind == ClockStep)
            fault.delay = fault.nodes.empty() ? m_dice.pick(-5s, 120s) : m_dice.pick(-180s, 180s);
        if (fault.kind == Join) {
            fault.how = wordOf(u"evaluates evaluates evaluates serves"_s);
            m_evaluates.push_back(fault.how == u"evaluates");
        }
        if (fault.kind == Partition) {
            fault.how = wordOf(u"one-way both-ways both-ways"_s);
            fault.others = nodesOutside(fault);
            if (m_dice.chance(50))
                fault.others.insert(loadBalancer);
        }
    }

    Fault draw(Fault::Kind kind)
    {
        Fault fault{kind, m_now};
        if (!fault.is({Older, Join, ClockStep, Authorise}))
            fault.duration = m_dice.chance(30) ? m_dice.pick(2s, 40s) : m_dice.pick(40s, 330s);
        if (kind == SourceUnreachable)
            fault.names = {wordOf(u"near far"_s)};
        if (kind == SlowReceiver)
            fault.delay = m_dice.pick(2s, 25s);
        if (kind == FailingReceiver)
            fault.how = wordOf(u"refuses refuses drops drops rejects"_s);
        fault.isOfDatabase() ? drawForDatabase(fault) : drawForNodes(fault);
        return fault;
    }

    void addFlapping()
    {
        Millis time = m_now;
        for (int times = m_dice.pick(2, 8); times > 0; --times) {
            add({Down, time, m_dice.pick(8s, 28s)});
            time = m_schedule.faults.back().to() + m_dice.pick(2s, 9s);
        }
    }

    /// An outage whose last phases take some seconds each.
    void addSlowReturn()
    {
        add({Down, m_now, m_dice.pick(70s, 130s)});
        m_now = m_schedule.faults.back().to();
        add({.kind = Slow, .from = m_now, .duration = 60s, .nodes = someNodes(), .delay = m_dice.pick(50ms, 150ms)});
        Fault second = draw(m_dice.chance(60) ? Partition : SlowReceiver);
        second.from -= second.kind == Partition ? 0s : 20s;
        second.duration = 50s;
        add(std::move(second));
        m_now += 30s;
    }

    /// The other nodes lose the other data source, and the same cause takes the database.
    void addDividedSources()
    {
        Fault fault{
            .kind = SourceUnreachable, .from = m_now, .duration = m_dice.pick(60s, 330s), .nodes = someNodes(), .names = {u"near"_s}};
        add(fault);
        add({Down, m_now, fault.duration - m_dice.pick(0s, 20s)});
        fault.nodes = nodesOutside(fault);
        fault.names = {u"far"_s};
        if (!fault.nodes.empty())
            add(fault);
    }

    void addAny()
    {
        const int percent = m_dice.pick(1, 100);
        if (percent <= 15)
            addSlowReturn();
        else if (percent <= 21)
            percent <= 18 ? addFlapping() : addDividedSources();
        else if (percent <= 42)
            add(draw(percent <= 30 ? Down : FailingReceiver));
        else
            add(draw(static_cast<Fault::Kind>(m_dice.pick(0, static_cast<int>(faultNames.size()) - 1))));
    }

    /// Chance alone would rarely hit them. Consecutive seeds go through all kinds.
    void addFaultsForShortPhases()
    {
        using enum OutagePhase;
        m_now = 40s;
        m_evaluates = m_schedule.evaluates;
        qsizetype kind = m_schedule.seed;
        for (const OutagePhase phase :
             {m_dice.oneOf(std::array{Waiting, StoringStates}), Starting, AwaitingSender, WritingBack, AwaitingPeers}) {
            Fault fault = draw(static_cast<Fault::Kind>((kind += 5) % faultNames.size()));
            fault.when = phase;
            fault.duration = std::min<Millis>(fault.duration, fault.kind == LateRows ? fault.duration : 70s);
            add(std::move(fault));
        }
    }

    /// The other faults seldom begin just when a notification is due, and only a repeated one has a key to compare.
    void addLostResponse()
    {
        const Millis change = m_dice.oneOf(m_schedule.series.front().changes);
        if (m_dice.chance(70))
            add({.kind = FailingReceiver, .from = change, .duration = m_dice.pick(20s, 40s), .how = u"drops"_s});
    }

    Dice m_dice;
    Schedule m_schedule;
    std::vector<bool> m_evaluates; // with the nodes that have joined
    Millis m_now = 40s;
};

} // namespace

Schedule Schedule::randomWithTeam(unsigned seed)
{
    return ScheduleGenerator(seed).generateWithTeam();
}

Schedule Schedule::random(unsigned seed, const std::vector<Fault::Kind> &kinds)
{
    return ScheduleGenerator(seed).generate(kinds);
}

} // namespace mdash::simulator
