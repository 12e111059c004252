#pragma once

#include "features/alerting/routing/routingproblems.h"
#include "platform/feature/nodebase.h"

namespace mdash {

/// Shows the problems of reportRoutingProblem() as a cluster warning.
class AlertRoutingNode final : public NodePart
{
public:
    explicit AlertRoutingNode(NodeBase &node) : m_warnings(node.warnings) {}

    void tick() override
    {
        const UserText problem = recentRoutingProblem();
        m_warnings.set({.kind = QStringLiteral("alert-routing"),
                        .text = userText("routing.matcherFailed",
                                         QStringLiteral("A matcher or mute timing could not be applied to an alert: %1"), problem),
                        .advice = userText("routing.matcherFailedAdvice",
                                           QStringLiteral("Correct it. Until then, it does not suppress notifications."))},
                       !problem.isEmpty());
    }

private:
    OwnFindings &m_warnings;
};

} // namespace mdash
