#pragma once

#include "features/identity/permissions/permissionsservice.h"
#include "features/identity/serviceaccounts/serviceaccountsstore.h"
#include "model/principal.h"

namespace mdash {

/// Accounts of programs. One per worker. Everything is within the caller's organisation, whose administrators may everything;
/// others what they were given on single accounts: with Edit they change one and its tokens, with Admin they also delete it.
class ServiceAccountsService
{
public:
    ServiceAccountsService(ServiceAccountsStore &store, PermissionsService &permissions) : m_store(store), m_permissions(permissions) {}

    /// Fails with NotFound, or with Forbidden that names @p action unless the caller has @p least on it.
    [[nodiscard]] Result<ServiceAccount> find(const Principal &caller, UserId id, const QString &action, Right least = Right::Edit);
    [[nodiscard]] Result<QStringList> teamsOf(const ServiceAccount &account) { return m_store.teamsOf(account.orgId, account.id); }
    [[nodiscard]] Result<UserId> idOf(OrgId orgId, const QString &idOrUid) { return m_store.idOf(orgId, idOrUid); }

    using Page = ListPage<ServiceAccount>;
    /// Those that the caller may change.
    [[nodiscard]] Result<Page> list(const Principal &caller, ServiceAccountsStore::Filter filter);

    /// Fails with InvalidInput if the name is taken, Forbidden if the role is above the caller's.
    Result<ServiceAccount> create(const Principal &caller, const QString &name, OrgRole role, bool isDisabled);
    Result<ServiceAccount> change(const Principal &caller, UserId id, const ServiceAccountChange &change);
    Result<void> remove(const Principal &caller, UserId id);

private:
    ServiceAccountsStore &m_store;
    PermissionsService &m_permissions;
};

} // namespace mdash
