#pragma once

#include "features/alerting/routing/routingproblems.h"
#include "platform/feature/nodebase.h"

namespace mdash {

/// Shows the problems of reportRoutingProblem() as a cluster warning.
class AlertRoutingNode
{
public:
    explicit AlertRoutingNode(NodeBase &node) : m_findings(node.findings) {}

    void tick()
    {
        const QString problem = recentRoutingProblem();
        m_findings.set({.kind = QStringLiteral("alert-routing"),
                        .text = QStringLiteral("A matcher or mute timing could not be applied to an alert: %1").arg(problem),
                        .advice = QStringLiteral("Correct it. Until then it suppresses no notification.")},
                       !problem.isEmpty());
    }

private:
    OwnFindings &m_findings;
};

} // namespace mdash
