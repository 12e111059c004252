#include "simulator/teamcheck.h"

#include <QDateTime>

namespace mdash::simulator {
namespace {

constexpr Millis teamInterval = 10s; // of evaluations, and of flushes
constexpr Millis teamFlushTime = teamInterval + 5s, teamTakeoverTime = 45s;

QString mainIntegrationOf(const Signal &signal)
{
    return signal.name == u"direct" ? u"ops"_s : u"chat"_s;
}

} // namespace

void TeamCheck::require(Check check, bool isKept, const QString &violation)
{
    m_world.count(check);
    if (!isKept)
        m_world.violate(violation);
}

bool TeamCheck::holds(const QString &integration, const QString &rule) const
{
    const auto held = m_held.find({integration, rule});
    return held != m_held.end() && !held->second.empty();
}

bool TeamCheck::hasBeen(const Signal &signal, bool isTrue, Millis time) const
{
    const int value = signal.valueAt(m_world.now());
    return (value % 2 == 1) == isTrue && signal.valueAt(m_world.now() - time) == value;
}

/// Whether the rule has been evaluated with the same labels for the last @p time.
bool TeamCheck::isUndisturbed(const Signal &signal, Millis time) const
{
    return !m_world.faultSince({Fault::Kind::Crash, Fault::Kind::Restart}, m_world.now() - time - teamTakeoverTime) &&
           !m_world.hasTeamEvent({Kind::PauseRule, Kind::MoveRule}, time, 0, signal.name);
}

/// What one server alone needs, and the one interval that a replica may add. Alone, it needs the next evaluation, another one if it
/// stumbles, its own delay, and a flush.
Millis TeamCheck::allowedDelay() const
{
    const auto lasting = [&](Kind kind, Millis time) { return m_world.hasTeamEvent({kind}, 2min) ? time : 0ms; };
    return teamInterval + lasting(Kind::ReplicaStumbles, teamInterval) + lasting(Kind::ReplicaSlow, 2 * replicaDelay) +
           lasting(Kind::ReplicaLags, replicaDelay) + teamFlushTime + teamInterval;
}

void TeamCheck::checkResolution(const QString &integration, const Signal &signal, const QString &reason)
{
    const Millis time = allowedDelay() + teamTakeoverTime;
    if (!hasBeen(signal, true, time) || integration != mainIntegrationOf(signal) || reason == u"Paused")
        return;
    // An alert ends when a server that has seen it says so, and the other one is down.
    const bool hasLostData = m_world.hasTeamEvent({Kind::ReplicaEmpty, Kind::ReplicaDisagrees}, time, 2);
    const bool isEndedBySecond = hasLostData && m_seenBySecond.contains({signal.name, signal.valueAt(m_world.now())}) &&
                                 m_world.hasTeamEvent({Kind::ReplicaDown}, time, 1);
    const bool isSuccessorAcknowledged = m_world.hasTeamEvent({Kind::Acknowledge}, time, 0, signal.name);
    const bool hasSuccessor = reason == u"Updated" && (holds(integration, signal.name) || isSuccessorAcknowledged);
    require(Check::TeamRecovery, isEndedBySecond || hasSuccessor, u"%1 is reported as resolved while it is true"_s.arg(signal.name));
}

void TeamCheck::add(const QString &integration, const JsonValue &alert)
{
    const QString rule = alert["labels"]["alertname"].text(), place = alert["labels"]["place"].text();
    const bool isFiring = alert["status"].string() == "firing";
    const QString reason = alert["annotations"]["grafana_state_reason"].text();
    m_world.note(u"%1 gets %2 %3 at %4 %5"_s.arg(integration, rule, alert["status"].text(), place, reason));
    const auto signal = std::ranges::find(m_world.schedule.teamSeries, rule, &Signal::name);
    if (signal == m_world.schedule.teamSeries.end()) // an alert about the data source
        return;
    if (integration == u"pager" || (integration == u"ops") != (rule == u"direct"))
        m_world.violate(u"%1 is sent to %2, which is not its receiver"_s.arg(rule, integration));
    if (!isFiring) {
        m_held[{integration, rule}].erase(place);
        return checkResolution(integration, *signal, reason);
    }
    m_held[{integration, rule}].insert(place);
    const Millis startedAt =
        fromEpochMillis(QDateTime::fromString(alert["startsAt"].text(), Qt::ISODateWithMs).toMSecsSinceEpoch()) - startOfTime;
    for (const Acknowledged &each : m_acknowledged) {
        const bool isSame = each.rule == rule && each.place == place && std::chrono::abs(each.startedAt - startedAt) < 1s;
        if (isSame && isUndisturbed(*signal, 0ms)) // a notification that was decided before is withdrawn at the next flush
            require(Check::TeamAcknowledgement, m_world.now() <= each.at + teamFlushTime,
                    rule + u" is notified although it is acknowledged"_s);
    }
}

void TeamCheck::noteAcknowledged(const QString &rule, const QString &place, Millis startedAt)
{
    m_acknowledged.push_back({rule, place, startedAt, m_world.now()});
    m_world.count(Check::TeamAcknowledgement);
}

void TeamCheck::checkFiring(const Signal &signal)
{
    const auto isSeenFor = [&](Millis time) {
        return hasBeen(signal, true, time) && isUndisturbed(signal, time) && std::ranges::any_of(std::array{1, 2}, [&](int server) {
                   return !m_world.hasTeamEvent(
                       {Kind::ReplicaDown, Kind::ReplicaFails, Kind::ReplicaDrops, Kind::ReplicaEmpty, Kind::ReplicaDisagrees}, time,
                       server);
               });
    };
    const Millis time = signal.pendingFor + allowedDelay(), fallbackTime = time + 20s + teamFlushTime;
    const int value = signal.valueAt(m_world.now());
    if (!isSeenFor(time) || m_world.hasTeamEvent({Kind::Acknowledge}, m_world.now() - signal.timeOf(value), 0, signal.name))
        return;
    require(Check::TeamFiring, holds(mainIntegrationOf(signal), signal.name),
            u"%1 firing (%2) was not delivered"_s.arg(signal.name).arg(value));
    if (signal.name == u"routed" && isSeenFor(fallbackTime) && !holds(u"hook"_s, signal.name) &&
        !m_world.hasTeamEvent({Kind::EditPolicy}, fallbackTime))
        require(Check::TeamFallback, holds(u"spare"_s, signal.name), u"the fallback did not get routed firing (%1)"_s.arg(value));
}

/// A server that fails may know better, so only a pair that responds must end an alert.
void TeamCheck::checkEnd(const Signal &signal)
{
    const Millis time = allowedDelay() + 2 * teamInterval; // a series may be missing twice
    const bool isKnownFalse = hasBeen(signal, false, time) && isUndisturbed(signal, time) &&
                              !m_world.hasTeamEvent({Kind::ReplicaDown, Kind::ReplicaFails, Kind::ReplicaDrops}, time);
    if (!isKnownFalse)
        return;
    for (const QString &integration : {u"chat"_s, u"hook"_s, u"spare"_s, u"ops"_s}) {
        const bool isRetrying = integration == u"hook" && m_world.hasTeamEvent({Kind::IntegrationFails}, 5min);
        require(Check::TeamEnd, isRetrying || !holds(integration, signal.name),
                u"%1 did not get the end of %2 (%3)"_s.arg(integration, signal.name).arg(signal.valueAt(m_world.now())));
    }
}

void TeamCheck::step()
{
    for (const Signal &signal : m_world.schedule.teamSeries) {
        checkFiring(signal);
        checkEnd(signal);
    }
}

} // namespace mdash::simulator
