#include "features/api/accesscontrol/effectiveaccessroutes.h"

#include "api/access.h"
#include "api/codec/describedjson.h"
#include "base/commontexts.h"
#include "base/try.h"
#include "features/api/accesscontrol/audiencebuilder.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace mdash {
namespace {

bool isAmongGrantees(const Principal &person, const std::vector<Team> &teams, const Grantee &grantee)
{
    if (grantee.role != OrgRole::None)
        return person.role >= grantee.role;
    return grantee.userId == person.userId || std::ranges::find(teams, grantee.teamId, &Team::id) != teams.end();
}

AccessReason accessReasonOf(const ObjectGrant &grant, const std::vector<FolderEntry> &folders)
{
    AccessReason reason;
    reason.permission = rightName(grant.right);
    reason.role = grant.grantee.role == OrgRole::None ? QString() : roleName(grant.grantee.role);
    reason.team = grant.teamName;
    reason.isDefault = grant.id == 0;
    const auto owner = std::ranges::find(folders, FolderId{grant.holderId}, &FolderEntry::id);
    if (grant.isInherited && owner != folders.end()) {
        reason.folderUid = owner->uid;
        reason.folderTitle = owner->title;
    }
    return reason;
}

/// Sorted by permission, highest first.
std::vector<AccessReason> accessReasonsOf(const std::vector<ObjectGrant> &grants, const std::vector<FolderEntry> &folders,
                                          const std::function<bool(const Grantee &)> &counts)
{
    std::vector<AccessReason> reasons;
    for (const Right strength : {Right::Admin, Right::Edit, Right::View}) {
        for (const ObjectGrant &grant : grants) {
            if (grant.right == strength && counts(grant.grantee))
                reasons.push_back(accessReasonOf(grant, folders));
        }
    }
    return reasons;
}

} // namespace

void EffectiveAccessRoutes::declare(Router &router)
{
    router.add({Method::Get, "/api/access-control/:resource/:id/audience",
                Access::to("dashboards.permissions:read|folders.permissions:read"), 0, handler(this, &EffectiveAccessRoutes::audience)});
    router.add({Method::Get, "/api/access-control/:resource/:id/users/:userId",
                Access::to("dashboards.permissions:read|folders.permissions:read"), 0, handler(this, &EffectiveAccessRoutes::explain)});
    router.add({Method::Get, "/api/access-control/:resource/:id/teams/:teamId",
                Access::to("dashboards.permissions:read|folders.permissions:read"), 0, handler(this, &EffectiveAccessRoutes::explainTeam)});
    router.add({Method::Post, "/api/content/move/preview", Access::to("dashboards:write|folders:write"), Effect::reads(), 256_KiB,
                handler(this, &EffectiveAccessRoutes::previewMove)});
    router.add({Method::Get, "/api/org/access", Access::to("orgs:read"), 0, handler(this, &EffectiveAccessRoutes::ofViewers)});
    router.add({Method::Put, "/api/org/access", Access::to("orgs:write"), Effect::writes({"organisation", {}, "/api/org/access"}), 1_KiB,
                handler(this, &EffectiveAccessRoutes::setOfViewers)});
}

Result<EffectiveAccessRoutes::Subject> EffectiveAccessRoutes::subjectOf(const QString &resource, const QString &uid,
                                                                        const Principal &caller)
{
    if (resource == "folders"_L1) {
        return m_folders.get(caller, uid).map([](const FolderView &view) {
            return Subject{SecuredObject::folder(view.folder.id, idsOf(view.parents)), view.parents};
        });
    }
    if (resource != "dashboards"_L1)
        return fail(ErrorCode::NotFound, userText("common.notFound", u"Not found"_s));
    return m_dashboards.get(caller, uid).map([](const DashboardView &view) {
        return Subject{DashboardsService::secured(view), view.folders};
    });
}

Result<EffectiveAccessRoutes::Subject> EffectiveAccessRoutes::administrated(const Request &request, const Principal &caller)
{
    const Subject subject = TRY(subjectOf(request.param("resource"), request.param("id"), caller));
    const QString action = request.param("resource") + u".permissions:read"_s;
    return m_permissions.require(caller, subject.secured, Right::Admin, action).map([&] { return subject; });
}

Result<Response> EffectiveAccessRoutes::audience(const Request &request, const Principal &caller)
{
    const QString format = request.query("format").value_or(u"json"_s);
    if (format != "csv"_L1 && format != "json"_L1)
        return fail(ErrorCode::InvalidInput,
                    withLabel(u"format"_s, userText("audit.invalidFormat", u"expected csv or json, got \"%1\""_s, format.left(80))));
    const Subject subject = TRY(administrated(request, caller));
    const Audience found = TRY(m_audiences.of(caller, subject.secured, subject.folders));
    if (format == "json"_L1)
        return Response::json(jsonOf(found));
    Response response = Response::text(audienceCsv(found));
    response.contentType = "text/csv; charset=utf-8";
    response.header("Content-Disposition", R"(attachment; filename="access.csv")");
    return response;
}

Result<Response> EffectiveAccessRoutes::previewMove(const Request &request, const Principal &caller)
{
    constexpr std::size_t maxObjects = 1'000;
    const JsonDocument document = TRY(request.json());
    const ContentMove move = TRY(readBody<ContentMove>(document.root()));
    if (const std::size_t count = move.folders.size() + move.dashboards.size(); count > maxObjects)
        return fail(ErrorCode::InvalidInput,
                    userText("audience.tooManyMoved", u"expected at most %1 folders and dashboards, got %2"_s, maxObjects, count));
    bool showsNames = true;
    const auto editable = [&](const QString &resource, const QString &uid) -> Result<SecuredObject> {
        const Subject subject = TRY(subjectOf(resource, uid, caller));
        if (!m_permissions.require(caller, subject.secured, Right::Admin, resource + u".permissions:read"_s)) {
            showsNames = false;
            TRY(m_permissions.require(caller, subject.secured, Right::Edit, resource + u":write"_s));
        }
        return subject.secured;
    };
    std::vector<SecuredObject> objects;
    for (const auto &[resource, uids] : {std::pair(u"folders"_s, move.folders), std::pair(u"dashboards"_s, move.dashboards)}) {
        for (const QString &uid : uids) {
            SecuredObject object = TRY(editable(resource, uid));
            objects.push_back(std::move(object));
        }
    }
    std::vector<FolderId> destination;
    if (!move.folderUid.isEmpty()) {
        const SecuredObject folder = TRY(editable(u"folders"_s, move.folderUid));
        destination = folder.folders;
        destination.push_back(FolderId{folder.id});
    }
    const MovePreview preview = TRY(m_audiences.previewMove(caller, objects, destination, showsNames));
    return Response::json(jsonOf(preview));
}

Result<Response> EffectiveAccessRoutes::explainTeam(const Request &request, const Principal &caller)
{
    const auto subject = TRY(administrated(request, caller));
    const auto team = TRY(m_teams.find(caller, request.param("teamId")));
    const auto grants = TRY(m_permissions.grantsOn(caller.orgId, subject.secured));
    GrantedAccess notified;
    notified.reasons = accessReasonsOf(grants, subject.folders, [&](const Grantee &grantee) { return grantee.teamId == team.id; });
    notified.permission = notified.reasons.empty() ? QString() : notified.reasons.front().permission;
    return Response::json(jsonOf(notified));
}

Result<Response> EffectiveAccessRoutes::explain(const Request &request, const Principal &caller)
{
    const auto subject = TRY(administrated(request, caller));
    const auto id = TRY(request.idParam("userId"));
    const auto user = TRY(m_people.users.find(UserId{id}));
    const auto role = TRY(m_people.members.roleOf(caller.orgId, UserId{id}));
    if (!user || !role)
        return fail(ErrorCode::NotFound, userText("users.notFound", u"User not found"_s));
    Principal asUser;
    asUser.userId = UserId{id};
    asUser.orgId = caller.orgId;
    asUser.role = *role;
    asUser.isServerAdmin = user->isAdmin;
    return explanation(subject, *user, asUser);
}

/// Uses the same calls that authorise the user's own requests.
Result<Response> EffectiveAccessRoutes::explanation(const Subject &subject, const User &user, const Principal &asUser)
{
    const auto permission = TRY(m_permissions.rightOn(asUser, subject.secured));
    const auto queries = TRY(m_permissions.hasAction(asUser, "datasources:query"));
    auto grants = TRY(m_permissions.grantsOn(asUser.orgId, subject.secured));
    const auto teams = TRY(m_teams.teamsOf(asUser.orgId, user.id));
    grants.push_back({0, {UserId{}, TeamId{}, OrgRole::Admin}, Right::Admin});

    AccessExplanation notified{user.login,
                               roleName(asUser.role),
                               user.isDisabled,
                               user.isAdmin,
                               queries && !user.isDisabled,
                               rightName(user.isDisabled ? Right::None : permission),
                               {}};
    notified.reasons =
        accessReasonsOf(grants, subject.folders, [&](const Grantee &grantee) { return isAmongGrantees(asUser, teams, grantee); });
    return Response::json(jsonOf(notified));
}

Result<Response> EffectiveAccessRoutes::ofViewers(const Request &, const Principal &caller)
{
    const ViewerQueries allowed = TRY(m_permissions.viewerQueries(caller.orgId));
    return Response::json(jsonOf(OrganisationAccess{allowed == ViewerQueries::Everyone, allowed != ViewerQueries::Nobody}));
}

Result<Response> EffectiveAccessRoutes::setOfViewers(const Request &request, const Principal &caller)
{
    const auto document = TRY(request.json());
    const OrganisationAccess wanted = TRY(readBody<OrganisationAccess>(document.root()));
    const ViewerQueries allowed = wanted.viewersMayQuery                  ? ViewerQueries::Everyone
                                  : wanted.tokensMayQuery.value_or(false) ? ViewerQueries::Tokens
                                                                          : ViewerQueries::Nobody;
    TRY(m_permissions.setViewerQueries(caller.orgId, allowed));
    return ofViewers(request, caller);
}

} // namespace mdash
