#pragma once

#include "features/identity/permissions/permissionsservice.h"
#include "features/identity/quotas/quotasservice.h"
#include "platform/http/authenticator.h"

namespace mdash {

/// Answers the router from roles, grants and quotas. One per worker.
class RoleAuthorizer final : public Authorizer
{
public:
    RoleAuthorizer(PermissionsService &permissions, QuotasService &quotas) : m_permissions(permissions), m_quotas(quotas) {}
    [[nodiscard]] Result<bool> hasAction(const Principal &caller, std::string_view action) override;
    [[nodiscard]] Result<void> requireRoom(const Principal &caller, std::string_view target) override;

private:
    PermissionsService &m_permissions;
    QuotasService &m_quotas;
};

} // namespace mdash
