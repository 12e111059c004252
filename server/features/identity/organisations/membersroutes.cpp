#include "features/identity/organisations/membersroutes.h"

#include "api/codec/bodyreader.h"
#include "api/warnings.h"
#include "features/identity/organisations/organisationsjson.h"
#include "features/identity/organisations/organisationsroutes.h"
#include "features/identity/people/avatar.h"
#include "features/identity/people/listrequest.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// The member `role`, which there must be.
std::optional<OrgRole> roleOf(BodyReader &body)
{
    const auto role = parseRole(body.text("role"));
    if (!role)
        body.refuse("role", userText("expected.orgRole", u"Viewer, Editor, Admin or None"_s));
    return role;
}

} // namespace

void MembersRoutes::declare(Router &router)
{
    const Effect changes = Effect::writes({"user", "userId", "/api/users/:id/orgs"});
    const Effect removes =
        changes.worded(userText("auditAction.removedFromOrganisation", u"{actor} removed {name} from the organisation {related}"_s));
    const auto route = [&](Method method, const char *path, const char *action,
                           Result<Response> (MembersRoutes::*call)(const Request &, const Principal &),
                           const Effect &effect = Effect::reads()) {
        router.add({method, path, Access::to(action), effect, 16_KiB, handler(this, call)});
    };
    route(Method::Get, "/api/org/users", "org.users:read", &MembersRoutes::list);
    route(Method::Get, "/api/org/users/search", "org.users:read", &MembersRoutes::search);
    // Whoever may give rights on something must be able to name people.
    route(Method::Get, "/api/org/users/lookup",
          "org.users:read|folders.permissions:write|teams.permissions:write|serviceaccounts.permissions:write", &MembersRoutes::lookup);
    router.add({Method::Post, "/api/org/users", Access::to("org.users:add"),
                changes.wideningAccess().worded(
                    userText("auditAction.addedToOrganisation", u"{actor} added {name} to the organisation {related}"_s)),
                16_KiB, handler(this, &MembersRoutes::add), WithoutDatabase::Fails, "org_user"});
    route(Method::Patch, "/api/org/users/:userId", "org.users:write", &MembersRoutes::setRole, changes.wideningAccess());
    route(Method::Delete, "/api/org/users/:userId", "org.users:remove", &MembersRoutes::removeFromOwn, removes);

    route(Method::Get, "/api/orgs/:orgId/users", "org.users:read", &MembersRoutes::list);
    route(Method::Get, "/api/orgs/:orgId/users/search", "org.users:read", &MembersRoutes::search);
    // Others add people by the path above, where quotas count.
    router.add({Method::Post, "/api/orgs/:orgId/users", Access::serverAdmin(),
                changes.wideningAccess().worded(
                    userText("auditAction.addedToOrganisation", u"{actor} added {name} to the organisation {related}"_s)),
                16_KiB, handler(this, &MembersRoutes::add)});
    route(Method::Patch, "/api/orgs/:orgId/users/:userId", "org.users:write", &MembersRoutes::setRole, changes.wideningAccess());
    route(Method::Delete, "/api/orgs/:orgId/users/:userId", "org.users:remove", &MembersRoutes::removeFromAny, removes);
}

Result<Response> MembersRoutes::list(const Request &request, const Principal &caller)
{
    return organisationOf(request, caller)
        .and_then([&](OrgId id) { return m_organisations.members(id, listFilterOf(request)); })
        .map([&](const ListPage<OrgMember> &found) { return Response::json(membersJson(found.rows, m_clock.now())); });
}

Result<Response> MembersRoutes::search(const Request &request, const Principal &caller)
{
    const Paging paging = Paging::of(request);
    const auto orgId = organisationOf(request, caller);
    if (!orgId)
        return tl::unexpected(orgId.error());
    const auto found = m_organisations.members(*orgId, listFilterOf(request, paging));
    if (!found)
        return tl::unexpected(found.error());
    const std::string members = membersJson(found->rows, m_clock.now());
    return Response::json(jsonBody([&](JsonWriter &json) {
        // Clients of different ages read different spellings.
        json.beginObject().member("totalCount", found->total).rawMember("OrgUsers", members).rawMember("orgUsers", members);
        json.member("page", paging.page).member("perPage", paging.perPage).endObject();
    }));
}

Result<Response> MembersRoutes::lookup(const Request &request, const Principal &caller)
{
    return m_organisations.members(caller.orgId, listFilterOf(request)).map([](const ListPage<OrgMember> &found) {
        return Response::json(jsonBody([&](JsonWriter &json) {
            json.beginArray();
            for (const OrgMember &one : found.rows) {
                json.beginObject().member("userId", one.userId.value).member("uid", one.uid).member("login", one.login);
                json.member("name", one.name).member("avatarUrl", avatarPath(one.email, one.login)).endObject();
            }
            json.endArray();
        }));
    });
}

Result<Response> MembersRoutes::add(const Request &request, const Principal &caller)
{
    const auto orgId = organisationOf(request, caller);
    const auto document = request.json();
    if (!orgId || !document)
        return tl::unexpected(!orgId ? orgId.error() : document.error());
    BodyReader body(document->root());
    const QString loginOrEmail = body.requiredText("loginOrEmail");
    const auto role = roleOf(body);
    if (const auto readable = body.done(); !readable)
        return tl::unexpected(readable.error());
    return m_organisations.addMember(caller, *orgId, loginOrEmail, *role).map([](const User &user) {
        return Response::json(jsonBody([&](JsonWriter &json) {
            json.beginObject().member("message", "User added to organization").member("userId", user.id.value);
            writeWarnings(json, membershipWarnings(user.external));
            json.endObject();
        }));
    });
}

Result<Response> MembersRoutes::setRole(const Request &request, const Principal &caller)
{
    const auto orgId = organisationOf(request, caller);
    const auto userId = request.idParam("userId");
    const auto document = request.json();
    if (!orgId || !userId || !document)
        return tl::unexpected(!orgId ? orgId.error() : !userId ? userId.error() : document.error());
    BodyReader body(document->root());
    const auto role = roleOf(body);
    if (const auto readable = body.done(); !readable)
        return tl::unexpected(readable.error());
    return m_organisations.setMemberRole(caller, *orgId, UserId{*userId}, *role).map([] {
        return Response::message("Organization user updated");
    });
}

Result<Response> MembersRoutes::removeFromOwn(const Request &request, const Principal &caller)
{
    return remove(request, caller, true);
}

Result<Response> MembersRoutes::removeFromAny(const Request &request, const Principal &caller)
{
    return remove(request, caller, false);
}

Result<Response> MembersRoutes::remove(const Request &request, const Principal &caller, bool deleteOrphan)
{
    const auto orgId = organisationOf(request, caller);
    const auto userId = request.idParam("userId");
    if (!orgId || !userId)
        return tl::unexpected(!orgId ? orgId.error() : userId.error());
    return m_organisations.removeMember(*orgId, UserId{*userId}, deleteOrphan).map([](OrganisationsService::Removal removal) {
        return Response::message(removal == OrganisationsService::Removal::User ? "User deleted" : "User removed from organization");
    });
}

} // namespace mdash
