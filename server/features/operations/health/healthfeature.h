#pragma once

#include "features/administration/administrationfeature.h"
#include "features/health/metricsroutes.h"

namespace mdash {

class DirectRoutes;

struct HealthNode
{
    explicit HealthNode(NodeBase &node);
    void declare(DirectRoutes &routes);

private:
    const HealthService &m_health;
    const std::string m_version;
};

struct HealthWorker
{
    using Needs = Uses<AdministrationNode, AdministrationWorker>;
    HealthWorker(WorkerBase &worker, Needs needs);
    void declare(Router &router);

private:
    const bool m_servesMetrics;
    MetricsRoutes m_metricsRoutes;
};

} // namespace mdash
