#include "features/folders/folderrules.h"
#include "features/folders/foldersservice.h"
#include "features/takeover/contentplace.h"
#include "features/takeover/takeoversteps.h"
#include "features/takeover/unifiedstorage.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

using TheirFolders = std::map<std::pair<qint64, QString>, SourceContent>; // by organisation and uid

/// Each folder is a row of `dashboard`; since they nest, one of `folder` has its parent.
Result<void> readTheirFolderTables(TakeoverRun &run, TheirFolders &folders)
{
    const auto ofDashboard = [&](const ForeignRow &row) {
        SourceContent content = contentOfTheirRow(run, row);
        content.folderUid = folderUidOf(row.text("folder_uid"));
        run.folderUids[content.id] = content.uid;
        folders.try_emplace({content.orgId, content.uid}, content);
        return Result<void>();
    };
    const auto ofFolder = [&](const ForeignRow &row) {
        if (const auto known = folders.find({row.integer("org_id"), row.text("uid")}); known != folders.end()) {
            known->second.folderUid = folderUidOf(row.text("parent_uid"));
            known->second.description = row.text("description");
        }
        return Result<void>();
    };
    return run.source.forEach({"dashboard", {{"is_folder", true}}}, ofDashboard).and_then([&] {
        return run.source.forEach({"folder"}, ofFolder);
    });
}

/// Whether somebody who may not see @p theirs sees the folder of its uid here.
Result<bool> isSeenByMoreHere(TakeoverRun &run, OrgId orgId, std::vector<FolderEntry> path, const Grants &theirs)
{
    const FolderId id = path.back().id;
    path.pop_back();
    return run.means.permissions.grantsOn(orgId, SecuredObject::folder(id, idsOf(path))).map([&](const std::vector<ObjectGrant> &ours) {
        return !theirs.contains(everybodyWithRole(OrgRole::Viewer)) &&
               std::ranges::any_of(ours, [&](const ObjectGrant &grant) { return !theirs.contains(grant.grantee); });
    });
}

Result<FolderId> addTakenFolder(TakeoverRun &run, const TakenOrganisation &org, const SourceContent &content, const ContentPlace &place,
                                TakeoverSubject &subject)
{
    Database &database = run.means.database;
    auto title = checkFolderUid(content.uid).and_then([&] { return checkedFolderTitle(content.title); });
    const auto isFolders = title.and_then([&](const QString &own) { return hasFolderCalled(run, org.id, place.folderUid, own); });
    const auto dashboard = isFolders.and_then([&](bool) { return DashboardsStore(database).findByTitle(org.id, place.folderUid, *title); });
    if (!dashboard)
        return tl::unexpected(dashboard.error());
    if (*isFolders || *dashboard)
        title = renamedForTakeover(subject, content.uid);
    run.folderTitles.emplace(org.id, place.folderUid, *title);
    if (!run.options.applies)
        return FolderId{-1};
    const auto grant = [&] {
        return FoldersStore(database).find(org.id, content.uid).and_then([&](const std::optional<FolderEntry> &made) {
            return made ? place.grantOn(database, org.id, SecuredObject::Kind::Folder, made->id.value) : folderNotFound();
        });
    };
    return run.means.folders.create(org.caller(), {content.uid, *title, content.description, place.folderUid}, grant)
        .map([](const FolderView &made) { return made.folder.id; });
}

Result<Taken> takeFolder(TakeoverRun &run, const TakenOrganisation &org, const SourceContent &content, TakeoverSubject &subject,
                         TakenFolder &taken)
{
    if (!content.problem.isEmpty())
        return leftOutBecause(content.problem);
    const auto place = placeOfContent(run, org, content, subject);
    const auto path = FoldersStore(run.means.database).path(org.id, content.uid);
    if (!path)
        return tl::unexpected(path.error());
    if (!place) {
        taken.problem = place.error().detail;
        return path->empty() ? tl::unexpected(place.error()) : Result<Taken>(Taken::Present);
    }
    taken.grants = place->withInherited;
    if (path->empty()) {
        return addTakenFolder(run, org, content, *place, subject).map([&](FolderId id) {
            taken.id = id;
            return Taken::Added;
        });
    }
    taken.id = path->back().id;
    return isSeenByMoreHere(run, org.id, *path, taken.grants).map([&](bool isWider) {
        if (isWider)
            taken.problem = u"the folder \"%1\" (%2) is open to more people here than there"_s.arg(path->back().title, content.uid);
        return Taken::Present;
    });
}

/// Takes the folder at @p start after those that hold it. A circle of parents is cut where it closes.
Result<void> takeFolderWithParents(TakeoverRun &run, const TakenOrganisation &org, TheirFolders &waiting, TheirFolders::iterator start)
{
    std::vector<SourceContent> chain;
    for (auto each = start; each != waiting.end(); each = waiting.find({org.theirId, chain.back().folderUid}))
        chain.push_back(std::move(waiting.extract(each).mapped()));
    for (auto content = chain.rbegin(); content != chain.rend(); ++content) {
        TakeoverSubject subject{org.name, u"folder"_s, content->title};
        TakenFolder taken;
        const auto outcome = takeFolder(run, org, *content, subject, taken);
        if (!outcome && taken.problem.isEmpty())
            taken.problem = u"the folder \"%1\" is left out"_s.arg(content->title);
        run.folders[{org.theirId, content->uid}] = std::move(taken);
        if (auto settled = run.settle(subject, outcome); !settled)
            return settled;
    }
    return {};
}

} // namespace

Result<void> takeOverFolders(TakeoverRun &run)
{
    if (run.grants.isAmbiguous()) {
        run.report.notes.push_back({{},
                                    u"permissions"_s,
                                    {},
                                    false,
                                    u"Grafana has run with [rbac] on and off: folders and dashboards get only what both ways allow"_s});
    }
    TheirFolders waiting;
    auto done = (run.isUnified ? Result<void>() : readTheirFolderTables(run, waiting)).and_then([&] {
        return forEachUnifiedContent(run.source, true, [&](const SourceContent &content) {
            waiting.try_emplace({content.orgId, content.uid}, content);
            return Result<void>();
        });
    });
    while (done && !waiting.empty()) {
        if (const TakenOrganisation *org = run.organisation(waiting.begin()->first.first))
            done = takeFolderWithParents(run, *org, waiting, waiting.begin());
        else
            waiting.erase(waiting.begin());
    }
    return done;
}

} // namespace mdash
