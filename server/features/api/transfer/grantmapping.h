#pragma once

#include "features/api/transfer/transferdependencies.h"

namespace mdash {

/// The access to a folder or dashboard, which in a preview may not exist yet.
struct PlaceAccess
{
    std::set<Grantee> readers; // besides the organisation's Admins
    Right callerPermission = Right::None;
};

/// The permissions of a new folder or dashboard.
struct GrantPlan
{
    std::map<Grantee, Right> grants; // None removes a role's default
    PlaceAccess access; // once they are written
};

/// Decides the permissions of the items of one import. Unless an option says otherwise, no grantee but the caller can read an item that
/// it could not read at the item's origin.
class GrantMapping
{
public:
    /// All references must outlive this object.
    GrantMapping(const TransferDependencies &deps, const Principal &caller, const ImportAccessOptions &options)
        : m_deps(deps), m_caller(caller), m_options(options)
    {}

    [[nodiscard]] Result<PlaceAccess> accessTo(const SecuredObject &object);
    /// Fails with Conflict if @p place has readers that @p exported lacks. Permissions only add up, so nothing can be closed to them there.
    Result<void> requireNoWiderAccess(const ExportedAccess &exported, const PlaceAccess &place);
    /// @p parent is null at the top level. Adds notes to @p item. Fails as requireNoWiderAccess() does.
    [[nodiscard]] Result<GrantPlan> plan(const ExportedAccess &exported, const PlaceAccess *parent, ImportedItem &item);
    /// Call in the transaction that creates the object, so that it never has other permissions.
    Result<void> write(const GrantPlan &plan, SecuredObject::Kind kind, qint64 id);

private:
    [[nodiscard]] Result<std::optional<Grantee>> granteeOf(const ExportedGrant &grant);
    [[nodiscard]] Result<std::map<Grantee, Right>> mappedGrants(const ExportedAccess &exported, bool isTopLevel, ImportedItem &item);
    [[nodiscard]] bool usesDefaults(const ExportedAccess &exported) const { return exported.usesDefaults || m_options.ignoresPermissions; }

    const TransferDependencies &m_deps;
    const Principal &m_caller;
    const ImportAccessOptions &m_options;
    std::map<QStringList, std::optional<Grantee>> m_known; // by kind, name and e-mail address
};

} // namespace mdash
