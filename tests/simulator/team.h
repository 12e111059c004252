#pragma once

#include "features/alerting/routing/notificationdocument.h"
#include "features/alerting/rules/alertrule.h"
#include "simulator/world.h"

namespace mdash::simulator {

struct Services;

/// The second user of a cluster. Its two rules query a pair of replicas, and it edits its definitions at any moment. A policy routes the
/// rule `routed` to the integrations `chat` and `hook`, which both fall back to `spare`. The rule `direct` names the contact point of
/// `ops`.
class Team
{
public:
    explicit Team(World &world) : m_world(world) {}

    static void define(NotificationDocument &document);
    [[nodiscard]] static AlertRule ruleOf(const Signal &signal);

    /// Call every second.
    void step();

private:
    [[nodiscard]] Result<void> perform(const TeamEvent &event, Services &services);
    [[nodiscard]] Result<void> acknowledge(const QString &rule, Services &services);

    World &m_world;
    std::vector<TeamEvent> m_waiting = m_world.schedule.teamEvents; // edits wait for a node that is ready
};

} // namespace mdash::simulator
