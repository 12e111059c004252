#pragma once

#include "features/alerting/alertingfeature.h"
#include "features/alerting/integrations/integrationsfeature.h"
#include "features/dashboards/dashboards/dashboardsfeature.h"
#include "features/datasources/queries/queriesfeature.h"

namespace mdash {

/// Maps legacy panel alerts and notification channels to rules and contact points.
class LegacyAlertingWorker final : public WorkerPart, public HasJobs
{
public:
    using Dependencies =
        Uses<QuotasWorker, ContentNode, DashboardsWorker, QueriesWorker, ProvisioningWorker, AlertingWorker, IntegrationsWorker>;
    LegacyAlertingWorker(WorkerBase &worker, Dependencies deps);
    ~LegacyAlertingWorker() override;
    [[nodiscard]] static std::vector<PeriodicJob> jobs(NodeBase &node);
    void declare(Router &router) override;

private:
    struct Components;
    std::unique_ptr<Components> m_components;
};

} // namespace mdash
