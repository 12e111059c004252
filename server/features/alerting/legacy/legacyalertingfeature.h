#pragma once

#include "features/alerting/alertingfeature.h"
#include "features/alerting/integrations/integrationsfeature.h"
#include "features/dashboards/dashboardsfeature.h"
#include "features/queries/queriesfeature.h"

namespace mdash {

/// Alerts that dashboards have in their panels, and notification channels, as real rules and contact points.
class LegacyAlertingWorker
{
public:
    using Needs = Uses<QuotasWorker, ContentNode, DashboardsWorker, QueriesWorker, AlertingWorker, IntegrationsWorker>;
    LegacyAlertingWorker(WorkerBase &worker, Needs needs);
    ~LegacyAlertingWorker();
    [[nodiscard]] static std::vector<PeriodicJob> jobs(NodeBase &node);
    void declare(Router &router);

private:
    struct Rooms;
    std::unique_ptr<Rooms> m_rooms;
};

} // namespace mdash
