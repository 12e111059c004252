#pragma once

#include "base/json.h"
#include "simulator/world.h"

namespace mdash::simulator {

/// Compares what the team's receivers get with the promises of docs/use/replicas.md and docs/reference/notification-details.md. It has
/// no excuses.
class TeamCheck
{
public:
    explicit TeamCheck(World &world) : m_world(world) {}

    /// @p alert is an element of a notification's `alerts`.
    void add(const QString &integration, const JsonValue &alert);
    void noteAcknowledged(const QString &rule, const QString &place, Millis startedAt);
    /// Server 2 has returned the true value @p value.
    void noteSeenBySecond(const QString &rule, int value) { m_seenBySecond.emplace(rule, value); }
    /// Call every second.
    void step();

private:
    using Kind = TeamEvent::Kind;
    struct Acknowledged
    {
        QString rule, place;
        Millis startedAt, at;
    };

    [[nodiscard]] bool holds(const QString &integration, const QString &rule) const;
    [[nodiscard]] bool isUndisturbed(const Signal &signal, Millis time) const;
    [[nodiscard]] bool hasBeen(const Signal &signal, bool isTrue, Millis time) const;
    [[nodiscard]] Millis allowedDelay() const;
    void checkResolution(const QString &integration, const Signal &signal, const QString &reason);
    void checkFiring(const Signal &signal);
    void checkEnd(const Signal &signal);
    void require(Check check, bool isKept, const QString &violation);

    World &m_world;
    std::map<std::pair<QString, QString>, std::set<QString>> m_held; // the places of the alerts, by integration and rule
    std::set<std::pair<QString, int>> m_seenBySecond;
    std::vector<Acknowledged> m_acknowledged;
};

} // namespace mdash::simulator
