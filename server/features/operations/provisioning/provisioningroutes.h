#pragma once

#include "features/operations/provisioning/provisioningturn.h"
#include "platform/http/router.h"

namespace mdash {

/// POST /api/admin/provisioning/KIND/reload.
class ProvisioningRoutes
{
public:
    explicit ProvisioningRoutes(ProvisioningTurn &provisioning) : m_provisioning(provisioning) {}
    void declare(Router &router);

private:
    Result<void> reload();

    ProvisioningTurn &m_provisioning;
};

} // namespace mdash
