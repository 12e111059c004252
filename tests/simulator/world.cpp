#include "simulator/world.h"

#include "platform/storage/backoff.h"
#include "simulator/databaseserver.h"
#include "simulator/simulatednode.h"

#include <QTextStream>

namespace mdash::simulator {

World::World(unsigned seed, const Options &given, Statistics &counts, const QString &temporaryDirectory)
    : options(given), statistics(counts), directory(temporaryDirectory), random(seed)
{
    seedJitter(seed);
    hasLoadBalancer = chance(50);
    series = {{"first", "near"},
              {"second", "far"},
              {"pending", "near", Signal::Kind::Rule, 20s},
              {"silenced", "near", Signal::Kind::SilencedRule},
              {"posted", {}, Signal::Kind::Posted}};
    for (Signal &signal : series) {
        for (Millis time = pick(45s, 200s); time < options.duration - 3min; time += pick(60s, 300s))
            signal.changes.push_back(time);
    }
    database = std::make_unique<DatabaseServer>(*this);
    const int count = std::array{1, 2, 2, 2, 3, 3, 3, 4, 5}.at(static_cast<std::size_t>(pick(0, 8)));
    for (int number = 0; number < count; ++number)
        nodes.push_back(std::make_unique<SimulatedNode>(*this, number, number == 0 || chance(75)));
}

World::~World()
{
    nodes.clear();
}

const Fault *World::active(Fault::Kind kind, std::optional<int> node) const
{
    for (const Fault &fault : faults) {
        if (fault.kind == kind && fault.to > now() && (!node || fault.nodes.empty() || fault.nodes.contains(*node)))
            return &fault;
    }
    return nullptr;
}

bool World::hadFault(std::initializer_list<Fault::Kind> kinds, Millis time, std::optional<int> node) const
{
    return std::ranges::any_of(faults, [&](const Fault &fault) {
        return fault.to >= time && std::ranges::count(kinds, fault.kind) > 0 &&
               (!node || fault.nodes.empty() || fault.nodes.contains(*node));
    });
}

bool World::reaches(int from, int to) const
{
    return std::ranges::none_of(faults, [&](const Fault &fault) {
        return fault.kind == Fault::Kind::Partition && fault.to > now() && fault.nodes.contains(from) && fault.others.contains(to);
    });
}

bool World::reachesSource(int node, const std::string &source) const
{
    return std::ranges::none_of(faults, [&](const Fault &fault) {
        return fault.kind == Fault::Kind::SourceUnreachable && fault.to > now() && fault.source == source && fault.nodes.contains(node);
    });
}

void World::note(const QString &text)
{
    traceHash = qHashMulti(traceHash, now().count(), text);
    log(text);
}

void World::log(const QString &text)
{
    trace.append(timeText(now()) + u' ' + text);
    if (options.printsTrace)
        QTextStream(stdout) << trace.back() << '\n';
}

void World::violate(const QString &text)
{
    note(u"VIOLATION: "_s + text);
    if (violation.isEmpty())
        violation = text;
}

QString nameOf(OutagePhase phase)
{
    static const QStringList names = u"Starting Normal Waiting OnCopy StoringStates AwaitingSender WritingBack AwaitingPeers"_s.split(u' ');
    return names.at(static_cast<int>(phase));
}

QString timeText(Millis time)
{
    return u"%1:%2"_s.arg(time / 1min, 2, 10, QChar(u'0')).arg(static_cast<double>((time % 1min).count()) / 1'000, 6, 'f', 3, u'0');
}

} // namespace mdash::simulator
