#include "features/identity/permissions/roleauthorizer.h"

namespace mdash {

Result<bool> RoleAuthorizer::hasAction(const Principal &caller, std::string_view action)
{
    return m_permissions.hasAction(caller, action);
}

Result<void> RoleAuthorizer::requireRoom(const Principal &caller, std::string_view target)
{
    return m_quotas.requireRoom(caller, QString::fromLatin1(target.data(), static_cast<qsizetype>(target.size())));
}

} // namespace mdash
