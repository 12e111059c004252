#include "features/identity/teams/teamgroupsroutes.h"

#include "api/codec/bodyreader.h"
#include "base/try.h"
#include "platform/http/paging.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

std::string teamGroupsJson(OrgId orgId, TeamId id, const std::vector<QString> &groups)
{
    return jsonBody([&](JsonWriter &json) {
        json.beginArray();
        for (const QString &group : groups)
            json.beginObject().member("orgId", orgId.value).member("teamId", id.value).member("groupId", group).endObject();
        json.endArray();
    });
}

} // namespace

void TeamGroupsRoutes::declare(Router &router)
{
    const auto read = Access::to("teams.permissions:read"), write = Access::to("teams.permissions:write");
    const std::string groups = "/api/teams/:id/groups";
    const Effect changes = Effect::writes({"team", "id", groups});
    router.add({Method::Get, groups, read, 1_KiB, handler(this, &TeamGroupsRoutes::list)});
    router.add({Method::Get, groups + "/search", read, 1_KiB, handler(this, &TeamGroupsRoutes::search)});
    router.add({Method::Post, groups, write,
                changes.wideningAccess().worded(
                    userText("auditAction.addedExternalGroupTeam", u"{actor} added an external group to the team {name}"_s)),
                16_KiB, handler(this, &TeamGroupsRoutes::add)});
    router.add(
        {Method::Delete, groups, write,
         changes.worded(userText("auditAction.removedExternalGroupTeam", u"{actor} removed an external group from the team {name}"_s)),
         1_KiB, handler(this, &TeamGroupsRoutes::remove)});
    router.add(
        {Method::Delete, groups + "/:groupId", write,
         changes.worded(userText("auditAction.removedExternalGroupTeam", u"{actor} removed an external group from the team {name}"_s)),
         1_KiB, handler(this, &TeamGroupsRoutes::remove)});
}

Result<TeamId> TeamGroupsRoutes::managedTeam(const Request &request, const Principal &caller)
{
    const TeamId id = TRY(m_teams.idOf(caller.orgId, request.param("id")));
    TRY(m_teams.requireAdministrator(caller, id,
                                     request.method == Method::Get ? u"teams.permissions:read"_s : u"teams.permissions:write"_s));
    return id;
}

Result<Response> TeamGroupsRoutes::list(const Request &request, const Principal &caller)
{
    const TeamId id = TRY(managedTeam(request, caller));
    const auto groups = TRY(m_groups.groupsOf(id));
    return Response::json(teamGroupsJson(caller.orgId, id, groups));
}

Result<Response> TeamGroupsRoutes::search(const Request &request, const Principal &caller)
{
    const TeamId id = TRY(managedTeam(request, caller));
    auto groups = TRY(m_groups.groupsOf(id));
    const QString query = request.query("query").value_or(QString()), name = request.query("name").value_or(QString());
    std::erase_if(groups,
                  [&](const QString &group) { return !group.contains(query, Qt::CaseInsensitive) || (!name.isEmpty() && group != name); });
    const Paging paging = Paging::of(request);
    const qint64 total = std::ssize(groups);
    const std::vector<QString> page(groups.begin() + std::min(paging.offset(), total),
                                    groups.begin() + std::min(paging.offset() + paging.perPage, total));
    return Response::json(jsonBody([&](JsonWriter &json) {
        json.beginObject().member("totalCount", total).rawMember("teamGroups", teamGroupsJson(caller.orgId, id, page));
        json.member("page", paging.page).member("perPage", paging.perPage).endObject();
    }));
}

Result<Response> TeamGroupsRoutes::add(const Request &request, const Principal &caller)
{
    const TeamId id = TRY(managedTeam(request, caller));
    const auto document = TRY(request.json());
    BodyReader body(document.root());
    const QString group = body.requiredText("groupId");
    TRY(body.done());
    TRY(TeamGroupsStore::validate(group));
    const auto added = m_groups.add(id, group);
    if (!added && added.error().code == ErrorCode::Conflict)
        return fail(ErrorCode::InvalidInput, userText("teams.groupExists", u"Group is already added to this team"_s));
    return added.map([] { return Response::message("Group added to Team"); });
}

Result<Response> TeamGroupsRoutes::remove(const Request &request, const Principal &caller)
{
    const TeamId id = TRY(managedTeam(request, caller));
    const QString group = request.query("groupId").value_or(request.param("groupId")).trimmed();
    TRY(TeamGroupsStore::validate(group));
    const bool isRemoved = TRY(m_groups.remove(id, group));
    if (!isRemoved)
        return fail(ErrorCode::NotFound, userText("teams.groupNotFound", u"Group not found"_s));
    return Response::message("Team Group removed");
}

} // namespace mdash
