#pragma once

#include "features/operations/provisioning/planrunner.h"
#include "features/operations/provisioning/provisioningturn.h"
#include "platform/http/router.h"

namespace mdash {

/// POST /api/admin/provisioning/KIND/reload and /api/admin/provisioning/plan.
class ProvisioningRoutes
{
public:
    /// With @p acceptsPostponed, a reload that must wait for other nodes succeeds. The node's next poll completes it.
    ProvisioningRoutes(ProvisioningTurn &provisioning, PlanRunner &plans, bool acceptsPostponed)
        : m_provisioning(provisioning), m_plans(plans), m_acceptsPostponed(acceptsPostponed)
    {}
    void declare(Router &router);

private:
    Result<void> reload();
    Reply plan(const Request &request, const Principal &caller);

    ProvisioningTurn &m_provisioning;
    PlanRunner &m_plans;
    const bool m_acceptsPostponed;
};

} // namespace mdash
