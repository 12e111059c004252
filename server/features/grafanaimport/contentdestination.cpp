#include "features/grafanaimport/contentdestination.h"

#include "base/try.h"
#include "features/dashboards/content/foldersstore.h"
#include "features/identity/permissions/permissionsstore.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// Maps a Grafana grantee to a local one. Empty if it is not in the target organisation.
std::optional<Grantee> localGranteeFor(const GrafanaImportRun &run, OrgId orgId, const Grantee &theirs)
{
    if (theirs.role != OrgRole::None)
        return theirs;
    if (const auto team = run.teams.find(theirs.teamId.value); team != run.teams.end())
        return Grantee{{}, team->second, OrgRole::None};
    if (const auto user = run.users.find(theirs.userId.value); user != run.users.end() && run.members.contains({orgId, user->second}))
        return Grantee{user->second, {}, OrgRole::None};
    return std::nullopt;
}

/// Limits the Viewer role's permission. Editors inherit all permissions of viewers here, but not in Grafana.
void denyEditors(ContentDestination &destination, GrafanaImportSubject &subject)
{
    const Grantee viewers = granteesWithRole(OrgRole::Viewer), editors = granteesWithRole(OrgRole::Editor);
    const Right limit = std::max(permissionAmong(destination.own, editors), permissionAmong(destination.withInherited, editors));
    if (permissionAmong(destination.own, viewers) <= limit)
        return;
    destination.own.erase(viewers);
    raisePermission(destination.own, viewers, limit);
    subject.changes.append(u"the Viewer role is limited to the Editor role's permission, because editors inherit the permissions of "
                           "viewers"_s);
}

} // namespace

Grants ContentDestination::rows() const
{
    Grants rows = own;
    if (folderUid.isEmpty()) {
        for (const auto &[role, standard] : {std::pair(OrgRole::Viewer, Right::View), std::pair(OrgRole::Editor, Right::Edit)}) {
            if (const auto row = rows.try_emplace(granteesWithRole(role), Right::None).first; row->second == standard)
                rows.erase(row);
        }
    }
    return rows;
}

Result<void> ContentDestination::grantOn(Database &database, OrgId orgId, SecuredObject::Kind kind, qint64 id) const
{
    for (const auto &[grantee, permission] : rows())
        TRY(PermissionsStore(database).insert(orgId, kind, id, grantee, permission));
    return {};
}

Result<ContentDestination> destinationOfContent(const GrafanaImportRun &run, const ImportedOrganisation &org, const SourceContent &content,
                                                GrafanaImportSubject &subject)
{
    ContentDestination destination;
    if (content.folderUid.isEmpty() || run.folders.contains({org.sourceId, content.folderUid}))
        destination.folderUid = content.folderUid;
    else
        subject.changes.append(
            u"its folder %1 no longer exists: it is placed at the top level and keeps only its own permissions"_s.arg(content.folderUid));
    const auto folder = TRY(run.usableFolder(org, destination.folderUid));
    if (const ImportedFolder *parent = folder)
        destination.withInherited = parent->grants;
    for (const auto &[theirs, permission] : run.grants.on(content)) {
        if (const auto ours = localGranteeFor(run, org.id, theirs))
            raisePermission(destination.own, *ours, permission);
        else
            subject.changes.append(
                u"the permission of the %1 with the Grafana id %2 is dropped, because it is not in the organisation"_s.arg(
                    theirs.userId.isSet() ? u"user"_s : u"team"_s, QString::number(theirs.userId.value + theirs.teamId.value)));
    }
    denyEditors(destination, subject);
    for (const auto &[grantee, permission] : destination.own)
        raisePermission(destination.withInherited, grantee, permission);
    return destination;
}

SourceContent contentOfSourceRow(const GrafanaImportRun &run, const ForeignRow &row)
{
    const QString uid = row.text("uid");
    return {.orgId = row.integer("org_id"),
            .isFolder = row.boolean("is_folder"),
            .uid = uid.isEmpty() ? run.stableUidOf(row, u"dashboard"_s) : uid,
            .folderUid = run.folderUidOfRow(row),
            .title = row.text("title"),
            .json = row.utf8("data"),
            .id = row.integer("id"),
            .hasAcl = row.boolean("has_acl"),
            .problem = row.isNull("deleted") ? QString() : deletedInGrafanaProblem,
            .version = static_cast<int>(row.integer("version"))};
}

Result<bool> hasFolderNamed(const GrafanaImportRun &run, OrgId orgId, const QString &parentUid, const QString &title)
{
    return FoldersStore(run.deps.database).findByTitle(orgId, parentUid, title).map([&](const std::optional<FolderEntry> &found) {
        return found || run.folderTitles.contains({orgId, parentUid, title});
    });
}

} // namespace mdash
