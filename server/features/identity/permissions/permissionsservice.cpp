#include "features/identity/permissions/permissionsservice.h"

#include "base/try.h"
#include "model/accessdenied.h"
#include "platform/storage/batchwrite.h"

#include <set>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr OrgRole rolesWithDefaults[] = {OrgRole::Viewer, OrgRole::Editor};

Right defaultRight(OrgRole role)
{
    return role == OrgRole::Editor ? Right::Edit : Right::View;
}

Grantee granteeOf(OrgRole role)
{
    return {UserId{}, TeamId{}, role};
}

bool holdsByReach(const Action &action, const Reach &reach)
{
    const Right highest = action.scope == "serviceaccounts:*" ? reach.onAccounts : reach.highest;
    if (action.grantedWith != Right::None && highest >= action.grantedWith)
        return true;
    return (action.team == Action::Team::Member && reach.inTeam)
        || (action.team == Action::Team::Administrator && reach.administratesTeam);
}

bool sendsOwnQueries(const Action &action)
{
    return action.name == "datasources:query" || action.name == "datasources:explore";
}

bool canBeReached(const Action &action)
{
    return action.grantedWith != Right::None || action.team != Action::Team::No;
}

Right rightIn(const ObjectAccess &access, const Grantee &grantee)
{
    const auto found = access.find(grantee);
    return found == access.end() ? Right::None : found->second;
}

RolePermissions rolesIn(const ObjectAccess &access)
{
    return {rightIn(access, granteeOf(OrgRole::Viewer)), rightIn(access, granteeOf(OrgRole::Editor))};
}

void raiseTo(ObjectAccess &access, const ObjectGrant &grant)
{
    access[grant.grantee] = std::max(rightIn(access, grant.grantee), grant.right);
}

/// Those of @p stored that give something, and the defaults of the roles that none of them overrides.
std::vector<ObjectGrant> effectiveGrants(const SecuredObject &object, std::vector<ObjectGrant> stored)
{
    const bool isRoot = object.folders.empty();
    const auto rootKind = isRoot ? object.kind : SecuredObject::Kind::Folder;
    const qint64 rootId = isRoot ? object.id : object.folders.front().value;

    std::vector<ObjectGrant> all;
    std::set<OrgRole> overridden;
    for (ObjectGrant &grant : stored) {
        if (grant.grantee.role != OrgRole::None && grant.holderKind == rootKind && grant.holderId == rootId)
            overridden.insert(grant.grantee.role);
        if (grant.right != Right::None)
            all.push_back(std::move(grant));
    }
    if (object.kind == SecuredObject::Kind::ServiceAccount)
        return all;
    for (const OrgRole role : rolesWithDefaults) {
        if (!overridden.contains(role))
            all.push_back({0, granteeOf(role), defaultRight(role), !isRoot, rootKind, rootId});
    }
    return all;
}

} // namespace

bool isWithin(const ObjectAccess &access, const ObjectAccess &limit)
{
    return std::ranges::all_of(access, [&](const auto &each) { return each.second <= rightIn(limit, each.first); });
}

Result<Right> PermissionsService::rightOn(const Principal &caller, const SecuredObject &object)
{
    if (caller.role == OrgRole::Admin)
        return Right::Admin;
    return m_store.appliedTo(caller.orgId, caller.userId, object).map([&](const std::vector<AppliedGrant> &grants) {
        return CallerRights(caller.role, grants).on(object);
    });
}

Result<void> PermissionsService::require(const Principal &caller, const SecuredObject &object, Right least, const QString &action)
{
    const auto right = rightOn(caller, object);
    if (!right)
        return tl::unexpected(right.error());
    if (*right < least)
        return tl::unexpected(accessDenied(action));
    return {};
}

Result<CallerRights> PermissionsService::rightsOf(const Principal &caller)
{
    if (caller.role == OrgRole::Admin)
        return CallerRights(caller.role, {});
    return m_store.appliedTo(caller.orgId, caller.userId).map([&](const std::vector<AppliedGrant> &grants) {
        return CallerRights(caller.role, grants);
    });
}

bool PermissionsService::holdsByRole(const Action &action, const Principal &caller) const
{
    return holds(action, caller.role, caller.isServerAdmin) ||
           (m_editorsCanAdmin && caller.role == OrgRole::Editor && action.name == "teams:create") ||
           (m_viewersCanEdit && caller.role == OrgRole::Viewer && action.name == "datasources:explore");
}

Result<bool> PermissionsService::keepsQuerying(const Principal &caller)
{
    if (caller.role != OrgRole::Viewer)
        return true;
    const ViewerQueries allowed = TRY(m_store.viewerQueries(caller.orgId));
    const bool isToken = caller.kind == Principal::Kind::ServiceAccount || caller.kind == Principal::Kind::ApiKey;
    if (allowed == ViewerQueries::Everyone || (allowed == ViewerQueries::Tokens && (isToken || m_viewersCanEdit)))
        return true;
    return m_store.reachOf(caller.orgId, caller.userId, caller.role).map([](const Reach &reach) { return reach.highest >= Right::Edit; });
}

Result<bool> PermissionsService::hasAction(const Principal &caller, std::string_view action)
{
    const Action *known = findAction(action);
    if (!known)
        return false;
    if (holdsByRole(*known, caller))
        return sendsOwnQueries(*known) ? keepsQuerying(caller) : Result<bool>(true);
    if (!canBeReached(*known))
        return false;
    return m_store.reachOf(caller.orgId, caller.userId, caller.role).map([&](const Reach &reach) { return holdsByReach(*known, reach); });
}

Result<std::vector<const Action *>> PermissionsService::actionsOf(const Principal &caller)
{
    const auto reach = m_store.reachOf(caller.orgId, caller.userId, caller.role);
    if (!reach)
        return tl::unexpected(reach.error());
    const auto queries = keepsQuerying(caller);
    if (!queries)
        return tl::unexpected(queries.error());
    std::vector<const Action *> held;
    for (const Action &action : allActions()) {
        if (!*queries && sendsOwnQueries(action))
            continue;
        if (holdsByRole(action, caller) || holdsByReach(action, *reach))
            held.push_back(&action);
    }
    return held;
}

Result<std::vector<ObjectGrant>> PermissionsService::grantsOn(OrgId orgId, const SecuredObject &object)
{
    return m_store.grantsOn(orgId, object).map([&](std::vector<ObjectGrant> stored) { return effectiveGrants(object, std::move(stored)); });
}

Result<std::vector<std::vector<ObjectGrant>>> PermissionsService::grantsOnEach(OrgId orgId, std::span<const SecuredObject> objects)
{
    auto grants = TRY(m_store.grantsOnEach(orgId, objects));
    for (std::size_t i = 0; i < objects.size(); ++i)
        grants[i] = effectiveGrants(objects[i], std::move(grants[i]));
    return grants;
}

Result<bool> PermissionsService::hasOwnGrants(OrgId orgId, const SecuredObject &object)
{
    return m_store.ownGrants(orgId, object.kind, object.id).map([](const auto &grants) { return !grants.empty(); });
}

Result<void> PermissionsService::check(OrgId orgId, const Grantee &grantee, Right right)
{
    const int named = int(grantee.userId.isSet()) + int(grantee.teamId.isSet()) + int(grantee.role != OrgRole::None);
    if (named != 1)
        return fail(ErrorCode::InvalidInput,
                    userText("permissions.ambiguousSubject", u"a permission needs exactly one of userId, teamId and role"_s));
    if (grantee.role == OrgRole::Admin) {
        if (right == Right::Admin)
            return {};
        return fail(ErrorCode::InvalidInput, userText("permissions.adminRoleFixed", u"the role Admin always has the permission Admin"_s));
    }
    if (grantee.role != OrgRole::None)
        return {};
    const auto member = m_store.isMember(orgId, grantee);
    if (!member)
        return tl::unexpected(member.error());
    if (!*member && right != Right::None)
        return fail(ErrorCode::InvalidInput,
                    grantee.userId.isSet()
                        ? userText("permissions.userNotMember", u"user %1 is not a member of this organization"_s, grantee.userId.value)
                        : userText("permissions.teamNotFound", u"team %1 does not exist"_s, grantee.teamId.value));
    return {};
}

Result<void> PermissionsService::grant(OrgId orgId, const SecuredObject &object, const std::vector<std::pair<Grantee, Right>> &grants)
{
    std::vector<std::pair<Grantee, std::optional<Right>>> changes;
    for (const auto &[grantee, right] : grants) {
        if (auto checked = check(orgId, grantee, right); !checked)
            return checked;
        if (grantee.role == OrgRole::Admin)
            continue; // has it without a row
        const bool takesDefault = right == Right::None && grantee.role != OrgRole::None && object.folders.empty();
        const bool isRow = right != Right::None || takesDefault;
        changes.emplace_back(grantee, isRow ? std::optional(right) : std::nullopt);
    }
    return m_store.change(orgId, object.kind, object.id, changes);
}

Result<void> PermissionsService::replace(OrgId orgId, const SecuredObject &object, std::vector<std::pair<Grantee, Right>> grants)
{
    std::set<Grantee> seen;
    for (const auto &[grantee, right] : grants) {
        if (auto checked = check(orgId, grantee, right); !checked)
            return checked;
        if (!seen.insert(grantee).second)
            return fail(ErrorCode::InvalidInput, userText("permissions.exists", u"permission already exists"_s));
    }
    std::erase_if(grants, [](const auto &grant) { return grant.first.role == OrgRole::Admin || grant.second == Right::None; });
    if (object.folders.empty()) {
        for (const OrgRole role : rolesWithDefaults) {
            const bool listed = std::ranges::any_of(grants, [&](const auto &grant) { return grant.first.role == role; });
            if (!listed)
                grants.emplace_back(granteeOf(role), Right::None);
        }
    }
    return m_store.replace(orgId, object.kind, object.id, grants);
}

Result<void> PermissionsService::grantCreator(const Principal &creator, const SecuredObject &object)
{
    if (!creator.userId.isSet() || creator.role == OrgRole::Admin || !object.folders.empty())
        return {};
    return m_store.insert(creator.orgId, object.kind, object.id, {creator.userId, TeamId{}, OrgRole::None}, Right::Admin);
}

Result<ObjectAccess> PermissionsService::accessTo(OrgId orgId, const SecuredObject &object)
{
    const std::vector<ObjectGrant> grants = TRY(grantsOn(orgId, object));
    ObjectAccess access;
    for (const ObjectGrant &grant : grants)
        raiseTo(access, grant);
    return access;
}

Result<void> PermissionsService::setRoleRights(OrgId orgId, const SecuredObject &object, RolePermissions roles)
{
    for (const OrgRole role : rolesWithDefaults) {
        const auto row = roles.of(role) == defaultRight(role) ? std::nullopt : std::optional(roles.of(role));
        if (auto done = m_store.changeOne(orgId, object.kind, object.id, granteeOf(role), row); !done)
            return done;
    }
    return {};
}

Result<void> PermissionsService::giveAccess(OrgId orgId, const SecuredObject &object, const ObjectAccess &access)
{
    if (object.folders.empty())
        TRY(setRoleRights(orgId, object, rolesIn(access)));
    const ObjectAccess present = TRY(accessTo(orgId, object));
    for (const auto &[grantee, right] : access) {
        if (rightIn(present, grantee) < right)
            TRY(m_store.changeOne(orgId, object.kind, object.id, grantee, right));
    }
    return {};
}

Result<void> PermissionsService::keepAccess(OrgId orgId, const SecuredObject &object)
{
    const ObjectAccess access = TRY(accessTo(orgId, object));
    return giveAccess(orgId, {object.kind, object.id, {}}, access);
}

Result<std::map<qint64, RolePermissions>> PermissionsService::suspend(OrgId orgId, std::span<const SecuredObject> objects)
{
    const auto grants = TRY(grantsOnEach(orgId, objects));
    std::map<qint64, RolePermissions> rolesById;
    PermissionsStore::Inherited inherited;
    for (std::size_t i = 0; i < objects.size(); ++i) {
        ObjectAccess access;
        for (const ObjectGrant &grant : grants[i]) {
            raiseTo(access, grant);
            if (grant.isInherited && grant.grantee.role == OrgRole::None)
                raiseTo(inherited[objects[i].id], grant);
        }
        RolePermissions &roles = rolesById[objects[i].id] = rolesIn(access);
        roles.editor = std::max(roles.editor, roles.viewer); // an editor is a viewer too
    }
    if (!objects.empty())
        TRY(m_store.suspend(orgId, objects.front().kind, keysOf(objects, &SecuredObject::id), inherited));
    return rolesById;
}

Result<std::map<qint64, ObjectAccess>> PermissionsService::resume(OrgId orgId, std::span<const SecuredObject> objects)
{
    return m_store.resume(orgId, objects.front().kind, keysOf(objects, &SecuredObject::id));
}

Result<void> PermissionsService::restoreAccess(const Principal &caller, const SecuredObject &object, RolePermissions roles,
                                               ObjectAccess inherited)
{
    for (const OrgRole role : rolesWithDefaults)
        inherited[granteeOf(role)] = roles.of(role);
    return giveAccess(caller.orgId, object, inherited).and_then([&] { return rightOn(caller, object); }).and_then([&](Right right) {
        if (right >= Right::Edit || !caller.userId.isSet())
            return Result<void>();
        return m_store.changeOne(caller.orgId, object.kind, object.id, {caller.userId, TeamId{}, OrgRole::None}, Right::Edit);
    });
}

Result<bool> PermissionsService::inheritsMoreThan(const Principal &caller, const SecuredObject &object, RolePermissions before)
{
    return grantsOn(caller.orgId, object).map([&](const std::vector<ObjectGrant> &grants) {
        std::set<Grantee> couldSee{Grantee{caller.userId, TeamId{}, OrgRole::None}};
        for (const ObjectGrant &grant : grants) {
            if (!grant.isInherited)
                couldSee.insert(grant.grantee);
        }
        return std::ranges::any_of(grants, [&](const ObjectGrant &grant) {
            if (grant.grantee.role != OrgRole::None)
                return grant.isInherited && grant.right > before.of(grant.grantee.role);
            return before.viewer == Right::None && !couldSee.contains(grant.grantee);
        });
    });
}

} // namespace mdash
