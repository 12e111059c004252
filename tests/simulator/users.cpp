#include "simulator/users.h"

#include "base/try.h"
#include "features/alerting/alerts/silencesstore.h"
#include "features/outage/journal/outageentries.h"
#include "simulator/simulatednode.h"

namespace mdash::simulator {
namespace {

bool usesCopyFor(const SimulatedNode &node, bool CopyAccess::*kind)
{
    const auto access = node.copyAccess();
    return access && ((*access).*kind || (kind == &CopyAccess::silences && access->alertStates && node.hasDatabase()));
}

/// @p request is told whether it runs on the working copy. Returns the node that has accepted it, or null.
SimulatedNode *sendRequest(World &world, bool CopyAccess::*kind,
                           const std::function<Result<void>(SimulatedNode &, Services &, bool)> &request)
{
    const auto first = static_cast<std::size_t>(world.dice.pick(0, 59));
    for (std::size_t i = 0; i < world.nodes.size(); ++i) {
        SimulatedNode &node = *world.nodes[(first + i) % world.nodes.size()];
        const bool usesCopy = usesCopyFor(node, kind);
        if (!node.isReady() || !(usesCopy || node.hasDatabase()))
            continue;
        Services &services = usesCopy ? node.process->copyServer->features->requests() : node.process->member->features.requests();
        static_cast<void>(services.database.ping()); // its connection may have been cut
        if (request(node, services, usesCopy))
            return &node;
    }
    return nullptr;
}

} // namespace

void Users::postAlert(const Signal &signal)
{
    const int value = signal.valueAt(m_world.now());
    if (value == 0)
        return;
    const Millis endsIn = value % 2 == 1 ? 10min : signal.timeOf(value) - m_world.now();
    const auto request = [&](SimulatedNode &, Services &services, bool) -> Result<void> {
        const TimePoint ownTime = TRY(SilencesStore(services.database).now());
        const TimePoint sharedTime = m_world.databaseTime();
        const TimePoint now = value % 2 == 1 ? std::max(ownTime, sharedTime) : std::min(ownTime, sharedTime); // clear on both clocks
        if (ownTime > sharedTime + 5s)
            misdatedUntil = std::max(misdatedUntil, m_world.now() + (ownTime - sharedTime));
        const ReceivedAlert alert{.labels = {{"alertname", signal.name.toStdString()}},
                                  .annotations = {{"value", std::to_string(value)}},
                                  .endsAt = now + endsIn};
        return services.received.receive(mainOrg, {alert}, ReceivedAlertsService::Address::Default);
    };
    const SimulatedNode *node = sendRequest(m_world, &CopyAccess::postedAlerts, request);
    isPostAccepted = node != nullptr;
    if (!node)
        return;
    m_world.sightings[{signal.name, value}].push_back({node->number, m_world.now()});
    if (std::exchange(postedValue, value) != value)
        m_world.note(u"%1 accepts the posted value %2"_s.arg(node->name()).arg(value));
}

void Users::silence(const Signal &signal, std::size_t change)
{
    const Millis endsAt = change + 1 < signal.changes.size() ? signal.changes[change + 1] + 30s : m_world.schedule.duration + 1h;
    const auto request = [&](SimulatedNode &node, Services &services, bool isOnCopy) -> Result<void> {
        SilencesStore store(services.database);
        const TimePoint now = TRY(store.now());
        TRY(store.put(mainOrg, {.id = QString::number(change),
                                .matchers = {{.label = "alertname", .value = signal.name.toStdString()}},
                                .startsAt = now,
                                .endsAt = std::max(now, m_world.databaseTime()) + (endsAt - m_world.now())})); // on both clocks
        return isOnCopy ? node.process->board.journal()->add(must(entriesOfSilences(services.database, mainOrg, now))) : Result<void>();
    };
    if (const SimulatedNode *node = sendRequest(m_world, &CopyAccess::silences, request)) {
        silences.push_back({m_world.now(), static_cast<int>(change) + 1, node->number, usesCopyFor(*node, &CopyAccess::silences)});
        m_world.count(Check::Silence);
        m_world.note(u"%1 accepts the silence for the value %2"_s.arg(node->name()).arg(change + 1));
    }
}

void Users::step()
{
    const bool usesDatabase = std::ranges::any_of(m_world.nodes, &SimulatedNode::hasWorkingDatabase);
    for (Silence &each : silences)
        each.storedAt = usesDatabase ? std::min(each.storedAt, m_world.now()) : each.storedAt;
    for (const Signal &signal : m_world.schedule.series) {
        if (signal.kind == Signal::Kind::Posted && m_world.now() >= m_postsAt) {
            m_postsAt = m_world.now() + 15s;
            postAlert(signal);
        }
        const int next = signal.valueAt(m_world.now() + 15s);
        if (signal.kind == Signal::Kind::SilencedRule && next % 2 == 1 && next > signal.valueAt(m_world.now() + 14s))
            silence(signal, static_cast<std::size_t>(next - 1));
        if (const int value = signal.valueAt(m_world.now()); value > signal.valueAt(m_world.now() - 1s))
            m_world.note(u"%1 has the value %2"_s.arg(signal.name).arg(value));
    }
}

} // namespace mdash::simulator
