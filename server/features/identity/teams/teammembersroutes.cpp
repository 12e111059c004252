#include "features/identity/teams/teammembersroutes.h"

#include "api/codec/bodyreader.h"
#include "features/identity/people/listrequest.h"
#include "features/identity/teams/teamsjson.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

void TeamMembersRoutes::declare(Router &router)
{
    const auto write = Access::to("teams.permissions:write");
    const std::string members = "/api/teams/:id/members";
    const Effect changes = Effect::command("team", "id");
    router.add({Method::Get, members, Access::to("teams:read"), 1_KiB, handler(this, &TeamMembersRoutes::list)});
    router.add({Method::Post, members, write,
                changes.wideningAccess().worded(userText("auditAction.addedToTeam", u"{actor} added {related} to the team {name}"_s)),
                16_KiB, handler(this, &TeamMembersRoutes::add)});
    router.add(
        {Method::Put, members, write,
         changes.wideningAccess().worded(userText("auditAction.replacedMembersTeam", u"{actor} replaced the members of the team {name}"_s)),
         256_KiB, handler(this, &TeamMembersRoutes::replace)});
    router.add({Method::Put, members + "/:userId", write,
                changes.worded(userText("auditAction.changedRoleTeam", u"{actor} changed the role of {related} in the team {name}"_s)),
                16_KiB, handler(this, &TeamMembersRoutes::setPermission)});
    router.add({Method::Delete, members + "/:userId", write,
                changes.worded(userText("auditAction.removedFromTeam", u"{actor} removed {related} from the team {name}"_s)), 1_KiB,
                handler(this, &TeamMembersRoutes::remove)});
}

Result<Response> TeamMembersRoutes::list(const Request &request, const Principal &caller)
{
    return m_teams.idOf(caller.orgId, request.param("id"))
        .and_then([&](TeamId id) { return m_teams.members(caller, id, listFilterOf(request)); })
        .map([&](const ListPage<TeamMember> &found) {
            Response response = Response::json(teamMembersJson(caller.orgId, found.rows));
            response.header("X-Total-Count", std::to_string(found.total));
            return response;
        });
}

Result<Response> TeamMembersRoutes::add(const Request &request, const Principal &caller)
{
    const auto id = m_teams.idOf(caller.orgId, request.param("id"));
    const auto document = request.json();
    if (!id || !document)
        return tl::unexpected(!id ? id.error() : document.error());
    BodyReader body(document->root());
    const UserId userId{body.requiredId("userId")};
    if (const auto readable = body.done(); !readable)
        return tl::unexpected(readable.error());
    return m_teams.addMember(caller, *id, userId).map([] { return Response::message("Member added to Team"); });
}

Result<Response> TeamMembersRoutes::replace(const Request &request, const Principal &caller)
{
    const auto id = m_teams.idOf(caller.orgId, request.param("id"));
    const auto document = request.json();
    if (!id || !document)
        return tl::unexpected(!id ? id.error() : document.error());
    BodyReader body(document->root());
    const QStringList members = body.texts("members"), administrators = body.texts("admins");
    if (const auto readable = body.done(); !readable)
        return tl::unexpected(readable.error());
    return m_teams.replaceMembers(caller, *id, members, administrators).map([] { return Response::message("Team memberships have been updated"); });
}

Result<Response> TeamMembersRoutes::setPermission(const Request &request, const Principal &caller)
{
    const auto id = m_teams.idOf(caller.orgId, request.param("id"));
    const auto userId = request.idParam("userId");
    const auto document = request.json();
    if (!id || !userId || !document)
        return tl::unexpected(!id ? id.error() : !userId ? userId.error() : document.error());
    BodyReader body(document->root());
    const qint64 permission = body.integer("permission");
    if (permission != 0 && permission != 4)
        body.refuse("permission", u"0 (member) or 4 (administrator)"_s);
    if (const auto readable = body.done(); !readable)
        return tl::unexpected(readable.error());
    return m_teams.setPermission(caller, *id, UserId{*userId}, static_cast<TeamPermission>(permission)).map([] {
        return Response::message("Team member updated");
    });
}

Result<Response> TeamMembersRoutes::remove(const Request &request, const Principal &caller)
{
    const auto id = m_teams.idOf(caller.orgId, request.param("id"));
    const auto userId = request.idParam("userId");
    if (!id || !userId)
        return tl::unexpected(!id ? id.error() : userId.error());
    return m_teams.removeMember(caller, *id, UserId{*userId}).map([] { return Response::message("Team Member removed"); });
}

} // namespace mdash
