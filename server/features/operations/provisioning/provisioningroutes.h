#pragma once

#include "features/operations/provisioning/provisioningturn.h"
#include "platform/http/router.h"

namespace mdash {

/// POST /api/admin/provisioning/KIND/reload.
class ProvisioningRoutes
{
public:
    /// With @p acceptsPostponed, a reload that must wait for other nodes succeeds. The node's next poll completes it.
    ProvisioningRoutes(ProvisioningTurn &provisioning, bool acceptsPostponed)
        : m_provisioning(provisioning), m_acceptsPostponed(acceptsPostponed)
    {}
    void declare(Router &router);

private:
    Result<void> reload();

    ProvisioningTurn &m_provisioning;
    const bool m_acceptsPostponed;
};

} // namespace mdash
