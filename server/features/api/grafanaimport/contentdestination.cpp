#include "features/takeover/contentplace.h"

#include "features/content/foldersstore.h"
#include "features/permissions/permissionsstore.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// Nothing if he is not in the organisation here.
std::optional<Grantee> ourGranteeFor(const TakeoverRun &run, OrgId orgId, const Grantee &theirs)
{
    if (theirs.role != OrgRole::None)
        return theirs;
    if (const auto team = run.teams.find(theirs.teamId.value); team != run.teams.end())
        return Grantee{{}, team->second, OrgRole::None};
    if (const auto user = run.users.find(theirs.userId.value); user != run.users.end() && run.members.contains({orgId, user->second}))
        return Grantee{user->second, {}, OrgRole::None};
    return std::nullopt;
}

/// Editors here have every right of viewers, which they have not there.
void keepEditorsOut(ContentPlace &place, TakeoverSubject &subject)
{
    const Grantee viewers = everybodyWithRole(OrgRole::Viewer), editors = everybodyWithRole(OrgRole::Editor);
    const Right most = std::max(rightAmong(place.own, editors), rightAmong(place.withInherited, editors));
    if (rightAmong(place.own, viewers) <= most)
        return;
    place.own.erase(viewers);
    raiseRight(place.own, viewers, most);
    subject.changes.append(u"the role Viewer has no more right than Editor: editors would share it here"_s);
}

} // namespace

Result<void> ContentPlace::grantOn(Database &database, OrgId orgId, SecuredObject::Kind kind, qint64 id) const
{
    Grants rows = own;
    if (folderUid.isEmpty()) {
        for (const auto &[role, standard] : {std::pair(OrgRole::Viewer, Right::View), std::pair(OrgRole::Editor, Right::Edit)}) {
            if (const auto row = rows.try_emplace(everybodyWithRole(role), Right::None).first; row->second == standard)
                rows.erase(row);
        }
    }
    for (const auto &[grantee, right] : rows) {
        if (auto done = PermissionsStore(database).insert(orgId, kind, id, grantee, right); !done)
            return done;
    }
    return {};
}

Result<ContentPlace> placeOfContent(const TakeoverRun &run, const TakenOrganisation &org, const SourceContent &content,
                                    TakeoverSubject &subject)
{
    ContentPlace place;
    if (content.folderUid.isEmpty() || run.folders.contains({org.theirId, content.folderUid}))
        place.folderUid = content.folderUid;
    else
        subject.changes.append(u"its folder %1 is gone: it lies at the root, closed to all but its own grantees"_s.arg(content.folderUid));
    const auto folder = run.usableFolder(org, place.folderUid);
    if (!folder)
        return tl::unexpected(folder.error());
    if (const TakenFolder *parent = *folder)
        place.withInherited = parent->grants;
    for (const auto &[theirs, right] : run.grants.on(content)) {
        if (const auto ours = ourGranteeFor(run, org.id, theirs))
            raiseRight(place.own, *ours, right);
        else
            subject.changes.append(u"is closed to the %1 with the id %2 there, who is not in the organisation here"_s.arg(
                theirs.userId.isSet() ? u"user"_s : u"team"_s, QString::number(theirs.userId.value + theirs.teamId.value)));
    }
    keepEditorsOut(place, subject);
    for (const auto &[grantee, right] : place.own)
        raiseRight(place.withInherited, grantee, right);
    return place;
}

SourceContent contentOfTheirRow(const TakeoverRun &run, const ForeignRow &row)
{
    const QString uid = row.text("uid");
    return {.orgId = row.integer("org_id"),
            .isFolder = row.truth("is_folder"),
            .uid = uid.isEmpty() ? run.lastingUidOf(row, u"dashboard"_s) : uid,
            .folderUid = run.folderUidOfRow(row),
            .title = row.text("title"),
            .json = row.utf8("data"),
            .id = row.integer("id"),
            .hasAcl = row.truth("has_acl"),
            .problem = row.isNull("deleted") ? QString() : u"it is deleted there"_s};
}

Result<bool> hasFolderCalled(const TakeoverRun &run, OrgId orgId, const QString &parentUid, const QString &title)
{
    return FoldersStore(run.means.database).findByTitle(orgId, parentUid, title).map([&](const std::optional<FolderEntry> &found) {
        return found || run.folderTitles.contains({orgId, parentUid, title});
    });
}

} // namespace mdash
