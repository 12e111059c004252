#include "simulator/world.h"

#include "platform/storage/backoff.h"
#include "simulator/databaseserver.h"
#include "simulator/simulatednode.h"
#include "simulator/teamcheck.h"

#include <QTextStream>

namespace mdash::simulator {

QString Delivery::text() const
{
    return u"%1 %2 (%3) from %4%5"_s.arg(name, isFiring ? u"firing"_s : u"resolved"_s, QString::number(value), QChar(u'a' + node),
                                         isFromCopy ? u"'s copy"_s : QString());
}

World::World(const Schedule &planned, const Options &given, const QString &temporaryDirectory)
    : schedule(planned), options(given), directory(temporaryDirectory), dice(planned.seed)
{
    seedJitter(schedule.seed);
    if (schedule.hasTeam())
        team = std::make_unique<TeamCheck>(*this);
    database = std::make_unique<DatabaseServer>(*this);
    for (const bool evaluates : schedule.evaluates)
        addNode(evaluates);
}

World::~World()
{
    nodes.clear();
}

int World::addNode(bool evaluates)
{
    return nodes.emplace_back(std::make_unique<SimulatedNode>(*this, static_cast<int>(nodes.size()), evaluates))->number;
}

std::set<OutagePhase> World::phases() const
{
    std::set<OutagePhase> all;
    for (const auto &each : nodes) {
        if (each->isRunning())
            all.insert(each->process->phase);
    }
    return all;
}

const Signal *World::signal(const QString &name) const
{
    const auto found = std::ranges::find(schedule.series, name, &Signal::name);
    return found == schedule.series.end() ? nullptr : &*found;
}

const Fault *World::findFault(const std::function<bool(const Fault &)> &matches) const
{
    const auto found = std::ranges::find_if(faults, matches);
    return found == faults.end() ? nullptr : &*found;
}

const Fault *World::active(Fault::Kind kind, std::optional<int> node) const
{
    return faultSince({kind}, now() + 1ms, node);
}

const Fault *World::faultSince(std::initializer_list<Fault::Kind> kinds, Millis time, std::optional<int> node) const
{
    for (const Fault &fault : faults) {
        if (fault.to() >= time && fault.is(kinds) && (!node || fault.concerns(*node)))
            return &fault;
    }
    return nullptr;
}

bool World::hasTeamEvent(std::initializer_list<TeamEvent::Kind> kinds, Millis time, int server, const QString &rule) const
{
    return std::ranges::any_of(teamEvents, [&](const TeamEvent &event) {
        return std::ranges::count(kinds, event.kind) > 0 && event.from + event.duration > now() - time &&
               (server == 0 || event.server == server) && (rule.isEmpty() || event.rule == rule);
    });
}

bool World::reaches(int from, int to) const
{
    return !findFault([&](const Fault &fault) { return fault.to() > now() && fault.blocks(from, to); });
}

bool World::reachesSource(int node, const QString &source) const
{
    return !findFault([&](const Fault &fault) {
        return fault.kind == Fault::Kind::SourceUnreachable && fault.to() > now() && fault.names.contains(source) && fault.concerns(node);
    });
}

void World::note(const QString &text)
{
    outcome.traceHash = qHashMulti(outcome.traceHash, now().count(), text);
    log(text);
}

void World::log(const QString &text)
{
    outcome.trace.append(timeText(now()) + u' ' + text);
    if (options.printsTrace)
        QTextStream(stdout) << outcome.trace.back() << '\n';
}

void World::violate(const QString &text)
{
    if (outcome.violations.contains(text))
        return;
    note(u"VIOLATION: "_s + text);
    outcome.violations.append(text);
}

void World::fail(Check check, const QString &text, const Fault *excuse)
{
    if (!excuse)
        return violate(text);
    ++outcome.checks[check].excused;
    note(u"EXCUSED by \"%1\": %2"_s.arg(excuse->text(), text));
}

QString timeText(Millis time)
{
    return QString::number(std::chrono::duration<double>(time).count(), 'f', 1);
}

} // namespace mdash::simulator
