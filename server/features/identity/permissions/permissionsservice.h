#pragma once

#include "features/identity/permissions/actions.h"
#include "features/identity/permissions/callerrights.h"
#include "model/principal.h"
#include "model/rolepermissions.h"

#include <map>

namespace mdash {

/// The highest right of each role, user and team that has any on an object, whether it is granted, inherited or a default.
using ObjectAccess = std::map<Grantee, Right>;
/// Whether @p access gives no grantee more than @p limit does.
[[nodiscard]] bool isWithin(const ObjectAccess &access, const ObjectAccess &limit);

/// Rights on single folders and dashboards. One per worker.
class PermissionsService
{
public:
    /// @p editorsCanAdmin is `[users] editors_can_admin`: editors may make teams.
    PermissionsService(PermissionsStore &store, bool editorsCanAdmin, bool viewersCanEdit = false)
        : m_store(store), m_editorsCanAdmin(editorsCanAdmin), m_viewersCanEdit(viewersCanEdit)
    {}

    /// The caller's right on one object. At most one statement; none for administrators.
    [[nodiscard]] Result<Right> rightOn(const Principal &caller, const SecuredObject &object);
    /// Succeeds if the caller has at least @p least on @p object; else Forbidden that names @p action.
    [[nodiscard]] Result<void> require(const Principal &caller, const SecuredObject &object, Right least, const QString &action);
    /// The caller's rights on all objects of his organisation, for lists and searches: one statement, then arithmetic.
    [[nodiscard]] Result<CallerRights> rightsOf(const Principal &caller);

    /// Whether role, server administration, or a grant on some object gives the caller @p action.
    [[nodiscard]] Result<bool> hasAction(const Principal &caller, std::string_view action);
    /// Every action the caller has, in order of name.
    [[nodiscard]] Result<std::vector<const Action *>> actionsOf(const Principal &caller);
    [[nodiscard]] Result<ViewerQueries> viewerQueries(OrgId orgId) { return m_store.viewerQueries(orgId); }
    Result<void> setViewerQueries(OrgId orgId, ViewerQueries allowed) { return m_store.setViewerQueries(orgId, allowed); }

    /// Everybody's rights on @p object: own and inherited grants, and the defaults of roles that nothing overrides.
    /// An administrator's is not listed.
    [[nodiscard]] Result<std::vector<ObjectGrant>> grantsOn(OrgId orgId, const SecuredObject &object);
    /// The same for each of @p objects, in their order.
    [[nodiscard]] Result<std::vector<std::vector<ObjectGrant>>> grantsOnEach(OrgId orgId, std::span<const SecuredObject> objects);
    /// Whether the object has grants of its own.
    [[nodiscard]] Result<bool> hasOwnGrants(OrgId orgId, const SecuredObject &object);

    /// Gives each grantee his right, or takes it with Right::None; all or nothing. Fails with InvalidInput if a grantee does
    /// not belong to the organisation or the role's right cannot be changed. The caller's own right is not checked here.
    Result<void> grant(OrgId orgId, const SecuredObject &object, const std::vector<std::pair<Grantee, Right>> &grants);
    Result<void> grant(OrgId orgId, const SecuredObject &object, const Grantee &grantee, Right right) { return grant(orgId, object, {{grantee, right}}); }
    /// The object's list becomes @p grants; a role at the root that is not in it loses its default. Checks as grant(),
    /// and fails with InvalidInput "permission already exists" for a grantee named twice.
    Result<void> replace(OrgId orgId, const SecuredObject &object, std::vector<std::pair<Grantee, Right>> grants);
    /// What a new object at the root gives to the one who made it: a member below Admin administrates what he made.
    /// Runs no transaction of its own, so it may be part of the one that makes the object.
    Result<void> grantCreator(const Principal &creator, const SecuredObject &object);
    [[nodiscard]] Result<ObjectAccess> accessTo(OrgId orgId, const SecuredObject &object);
    /// Grants what @p object lacks of @p access in its place. At the root, the roles get exactly that. Call in a transaction.
    Result<void> giveAccess(OrgId orgId, const SecuredObject &object, const ObjectAccess &access);
    /// Call in the transaction that moves @p object to the root: everyone may do there what they could before, and no more.
    Result<void> keepAccess(OrgId orgId, const SecuredObject &object);
    /// Call in the transaction that deletes @p objects, which are of one kind, before other folders that hold them: their grants give
    /// nothing until resume(). Returns what the roles could do with each, by its id.
    Result<std::map<qint64, RolePermissions>> suspend(OrgId orgId, std::span<const SecuredObject> objects);
    /// Returns what users and teams inherited at the time of suspend(), for the objects on which they did.
    Result<std::map<qint64, ObjectAccess>> resume(OrgId orgId, std::span<const SecuredObject> objects);
    /// Call in the transaction that restores @p object to the root without the folder that held it, with the results of suspend() and
    /// resume(): everyone may do what they could before, and the caller may edit it.
    Result<void> restoreAccess(const Principal &caller, const SecuredObject &object, RolePermissions roles, ObjectAccess inherited);
    /// Whether the folders that hold @p object give a role more than @p before, or show the object to a user or team that could not
    /// see it. The caller does not count.
    [[nodiscard]] Result<bool> inheritsMoreThan(const Principal &caller, const SecuredObject &object, RolePermissions before);

private:
    /// For an object at the root.
    Result<void> setRoleRights(OrgId orgId, const SecuredObject &object, RolePermissions roles);
    Result<void> check(OrgId orgId, const Grantee &grantee, Right right);
    [[nodiscard]] bool holdsByRole(const Action &action, const Principal &caller) const;
    /// Applies the organisation's ViewerQueries. A viewer who may edit something may query, because a panel can hold any query.
    [[nodiscard]] Result<bool> keepsQuerying(const Principal &caller);
    PermissionsStore &m_store;
    bool m_editorsCanAdmin, m_viewersCanEdit;
};

} // namespace mdash
