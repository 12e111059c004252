#pragma once

#include "features/identity/people/versionvisibility.h"
#include "features/operations/administration/administrationfeature.h"
#include "features/operations/health/healthroutes.h"
#include "features/operations/health/metricsroutes.h"

namespace mdash {

class DirectRoutes;

struct HealthNode final : NodePart
{
    explicit HealthNode(NodeBase &node);
    void declare(DirectRoutes &routes) override;

    ReadinessExtension readinessExtension; // set before declare()

private:
    const HealthService &m_health;
    const VersionVisibility m_visibility;
};

struct HealthWorker final : WorkerPart
{
    using Dependencies = Uses<AdministrationNode, AdministrationWorker>;
    HealthWorker(WorkerBase &worker, Dependencies deps);
    void declare(Router &router) override;

private:
    const bool m_servesMetrics;
    MetricsRoutes m_metricsRoutes;
};

} // namespace mdash
