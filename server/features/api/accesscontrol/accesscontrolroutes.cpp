#include "features/api/accesscontrol/accesscontrolroutes.h"

#include "api/codec/bodyreader.h"
#include "features/api/accesscontrol/accesscontroljson.h"
#include "features/dashboards/dashboards/dashboardsservice.h"
#include "features/dashboards/folders/foldersservice.h"
#include "features/identity/serviceaccounts/serviceaccountsservice.h"
#include "features/identity/teams/teamsservice.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

/// One element of `{"permissions":[…]}`; an empty permission takes what there was.
struct AccessControlRoutes::Wish
{
    Grantee grantee;
    QString permission;
};

namespace {

tl::unexpected<Error> cannotSet(const Grantee &grantee, const QString &permission, const QString &expected)
{
    const UserText what = grantee.userId.isSet()   ? userText("access.user", u"user"_s)
                          : grantee.teamId.isSet() ? userText("access.team", u"team"_s)
                                                   : userText("access.builtinRole", u"builtin role"_s);
    return fail(ErrorCode::InvalidInput,
                userText("access.invalidPermission", u"failed to set %1 permission: expected %2 or nothing, got \"%3\""_s, what, expected,
                         permission));
}

tl::unexpected<Error> unknownRole(const QString &role)
{
    return fail(ErrorCode::InvalidInput,
                userText("access.invalidBuiltinRole",
                         u"failed to set builtin role permission: expected the role Viewer, Editor or Admin, got \"%1\""_s, role));
}

bool isTeam(const Request &request)
{
    return request.param("resource") == "teams"_L1;
}

Result<Grantee> readGrantee(BodyReader &entry)
{
    const QString role = entry.text("builtInRole");
    const auto known = parseRole(role);
    if (!role.isEmpty() && (!known || *known == OrgRole::None))
        return unknownRole(role);
    return Grantee{UserId{entry.integer("userId")}, TeamId{entry.integer("teamId")}, known.value_or(OrgRole::None)};
}

} // namespace

void AccessControlRoutes::declare(Router &router)
{
    const std::string root = "/api/access-control";
    const auto anyone = Access::signedIn();
    router.add({Method::Get, root + "/user/actions", anyone, 0, handler(this, &AccessControlRoutes::ownActions)});
    router.add({Method::Get, root + "/user/permissions", anyone, 0, handler(this, &AccessControlRoutes::ownPermissions)});
    router.add({Method::Get, root + "/:resource/description", anyone, 0, handler(this, &AccessControlRoutes::describe)});
    // Who may is decided on the object: its administrators.
    const Effect changes = Effect::writes({"permissions", "id", root + "/:resource/:id"}).wideningAccess();
    const Effect changesOne = changes.worded(
        userText("auditAction.changedPermission", u"{actor} changed the permission of {related} on {name} from {old} to {new}"_s),
        "permission");
    router.add({Method::Get, root + "/:resource/:id", anyone, 0, handler(this, &AccessControlRoutes::list)});
    router.add({Method::Post, root + "/:resource/:id", anyone, changes, 256_KiB, handler(this, &AccessControlRoutes::setMany)});
    router.add(
        {Method::Post, root + "/:resource/:id/users/:userId", anyone, changesOne, 16_KiB, handler(this, &AccessControlRoutes::setUser)});
    router.add(
        {Method::Post, root + "/:resource/:id/teams/:teamId", anyone, changesOne, 16_KiB, handler(this, &AccessControlRoutes::setTeam)});
    router.add({Method::Post, root + "/:resource/:id/builtInRoles/:role", anyone, changesOne, 16_KiB,
                handler(this, &AccessControlRoutes::setRole)});
}

Result<Response> AccessControlRoutes::ownActions(const Request &, const Principal &caller)
{
    return m_permissions.actionsOf(caller).map([](const std::vector<const Action *> &actions) {
        return Response::json(jsonBody([&](JsonWriter &json) {
            json.beginObject();
            for (const Action *action : actions)
                json.member(action->name, true);
            json.endObject();
        }));
    });
}

Result<Response> AccessControlRoutes::ownPermissions(const Request &, const Principal &caller)
{
    return m_permissions.actionsOf(caller).map([](const std::vector<const Action *> &actions) {
        return Response::json(jsonBody([&](JsonWriter &json) {
            json.beginObject();
            for (const Action *action : actions) {
                json.key(action->name).beginArray();
                if (!action->scope.empty())
                    json.value(action->scope);
                json.endArray();
            }
            json.endObject();
        }));
    });
}

Result<Response> AccessControlRoutes::describe(const Request &request, const Principal &)
{
    const AccessResource *resource = findAccessResource(request.param("resource").toStdString());
    if (!resource)
        return fail(ErrorCode::NotFound, userText("common.notFound", u"Not found"_s));
    return Response::json(descriptionJson(*resource));
}

Result<SecuredObject> AccessControlRoutes::administrated(const Request &request, const Principal &caller)
{
    const QString resource = request.param("resource"), uid = request.param("id");
    if (resource == "folders"_L1)
        return m_folders.administrated(caller, uid).map([](const auto &found) { return found.second; });
    if (resource == "serviceaccounts"_L1) {
        return m_accounts.idOf(caller.orgId, uid)
            .and_then([&](UserId id) { return m_accounts.find(caller, id, u"serviceaccounts.permissions:write"_s, Right::Admin); })
            .map([](const ServiceAccount &account) { return SecuredObject::serviceAccount(account.id); });
    }
    if (resource != "dashboards"_L1)
        return fail(ErrorCode::NotFound, userText("common.notFound", u"Not found"_s));
    return m_dashboards.get(caller, uid).and_then([&](const DashboardView &view) {
        return m_dashboards.require(caller, view, Right::Admin, u"dashboards.permissions:write"_s).map([&] {
            return DashboardsService::secured(view);
        });
    });
}

Result<Response> AccessControlRoutes::list(const Request &request, const Principal &caller)
{
    if (isTeam(request)) {
        const auto id = m_teams.idOf(caller.orgId, request.param("id"));
        if (!id)
            return tl::unexpected(id.error());
        return m_teams.requireAdministrator(caller, *id, u"teams.permissions:read"_s)
            .and_then([&] { return m_teams.members(caller, *id); })
            .map([](const ListPage<TeamMember> &found) { return Response::json(teamGrantsJson(found.rows)); });
    }
    const auto object = administrated(request, caller);
    if (!object)
        return tl::unexpected(object.error());
    return m_permissions.grantsOn(caller.orgId, *object).map([&](const std::vector<ObjectGrant> &grants) {
        return Response::json(grantsJson(grants, object->kind));
    });
}

Result<void> AccessControlRoutes::give(const Request &request, const Principal &caller, const std::vector<Wish> &wishes)
{
    if (isTeam(request))
        return giveInTeam(request, caller, wishes);
    const auto object = administrated(request, caller);
    if (!object)
        return tl::unexpected(object.error());
    const bool isAccount = object->kind == SecuredObject::Kind::ServiceAccount;
    std::vector<std::pair<Grantee, Right>> grants;
    for (const Wish &wish : wishes) {
        const auto right = parseRight(wish.permission);
        if (!right || (isAccount && *right == Right::View))
            return cannotSet(wish.grantee, wish.permission, isAccount ? u"Edit, Admin"_s : u"View, Edit, Admin"_s);
        if (isAccount && wish.grantee.role != OrgRole::None)
            return fail(ErrorCode::InvalidInput,
                        userText("access.serviceAccountNeedsSubject", u"a permission on a service account needs a userId or a teamId"_s));
        grants.emplace_back(wish.grantee, *right);
    }
    return m_permissions.grant(caller.orgId, *object, grants);
}

Result<void> AccessControlRoutes::giveInTeam(const Request &request, const Principal &caller, const std::vector<Wish> &wishes)
{
    const auto team = m_teams.idOf(caller.orgId, request.param("id"));
    if (!team)
        return tl::unexpected(team.error());
    TeamsStore::MemberChanges changes;
    for (const auto &[grantee, permission] : wishes) {
        if (!grantee.userId.isSet())
            return fail(ErrorCode::InvalidInput, userText("access.teamNeedsUser", u"a permission on a team needs a userId"_s));
        if (permission == "Admin"_L1)
            changes.emplace_back(grantee.userId, TeamPermission::Administrator);
        else if (permission == "Member"_L1)
            changes.emplace_back(grantee.userId, TeamPermission::Member);
        else if (permission.isEmpty())
            changes.emplace_back(grantee.userId, std::nullopt);
        else
            return cannotSet(grantee, permission, u"Member, Admin"_s);
    }
    return m_teams.changeMembers(caller, *team, changes);
}

Result<Response> AccessControlRoutes::setMany(const Request &request, const Principal &caller)
{
    const auto document = request.json();
    if (!document)
        return tl::unexpected(document.error());
    BodyReader body(document->root());
    std::vector<Wish> wishes;
    for (const JsonValue &value : body.elements("permissions")) {
        BodyReader entry(value, u"permissions[%1]"_s.arg(wishes.size()));
        const auto grantee = readGrantee(entry);
        const QString permission = entry.text("permission");
        if (const auto readable = entry.done(); !readable)
            return tl::unexpected(readable.error());
        if (!grantee)
            return tl::unexpected(grantee.error());
        wishes.push_back({*grantee, permission});
    }
    if (const auto readable = body.done(); !readable)
        return tl::unexpected(readable.error());
    return give(request, caller, wishes).map([] { return Response::message("Permissions updated"); });
}

Result<Response> AccessControlRoutes::setOne(const Request &request, const Principal &caller, const Grantee &grantee)
{
    const auto document = request.json();
    if (!document)
        return tl::unexpected(document.error());
    BodyReader body(document->root());
    const QString permission = body.text("permission");
    if (const auto readable = body.done(); !readable)
        return tl::unexpected(readable.error());
    return give(request, caller, {{grantee, permission}}).map([&] {
        return Response::message(permission.isEmpty() ? "Permission removed" : "Permission updated");
    });
}

Result<Response> AccessControlRoutes::setUser(const Request &request, const Principal &caller)
{
    return request.idParam("userId").and_then([&](qint64 id) { return setOne(request, caller, {UserId{id}, TeamId{}, OrgRole::None}); });
}

Result<Response> AccessControlRoutes::setTeam(const Request &request, const Principal &caller)
{
    return m_teams.idOf(caller.orgId, request.param("teamId")).and_then([&](TeamId id) {
        return setOne(request, caller, {UserId{}, id, OrgRole::None});
    });
}

Result<Response> AccessControlRoutes::setRole(const Request &request, const Principal &caller)
{
    const auto role = parseRole(request.param("role"));
    if (!role || *role == OrgRole::None)
        return unknownRole(request.param("role"));
    return setOne(request, caller, {UserId{}, TeamId{}, *role});
}

} // namespace mdash
