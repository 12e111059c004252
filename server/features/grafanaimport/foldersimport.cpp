#include "base/try.h"
#include "features/dashboards/folders/folderrules.h"
#include "features/dashboards/folders/foldersservice.h"
#include "features/grafanaimport/contentchanges.h"
#include "features/grafanaimport/importsteps.h"
#include "features/grafanaimport/unifiedstorage.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

using SourceFolders = std::map<std::pair<qint64, QString>, SourceContent>; // by organisation and uid

/// Each folder has a row in `dashboard`. In Grafana versions with nested folders, a row in `folder` holds its parent.
Result<void> readSourceFolderTables(GrafanaImportRun &run, SourceFolders &folders)
{
    const auto ofDashboard = [&](const ForeignRow &row) {
        SourceContent content = contentOfSourceRow(run, row);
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
    TRY(run.source.forEach({"dashboard", {{"is_folder", true}}}, ofDashboard));
    return run.source.forEach({"folder"}, ofFolder);
}

/// Whether the local folder with the same uid is visible to someone who has no grant in @p theirs.
Result<bool> hasWiderAccessHere(GrafanaImportRun &run, OrgId orgId, std::vector<FolderEntry> path, const Grants &theirs)
{
    const FolderId id = path.back().id;
    path.pop_back();
    return run.deps.permissions.grantsOn(orgId, SecuredObject::folder(id, idsOf(path))).map([&](const std::vector<ObjectGrant> &ours) {
        return !theirs.contains(granteesWithRole(OrgRole::Viewer)) &&
               std::ranges::any_of(ours, [&](const ObjectGrant &grant) { return !theirs.contains(grant.grantee); });
    });
}

Result<FolderId> addImportedFolder(GrafanaImportRun &run, const ImportedOrganisation &org, const SourceContent &content,
                                   const ContentDestination &destination, GrafanaImportSubject &subject)
{
    Database &database = run.deps.database;
    TRY(checkFolderUid(content.uid));
    QString title = TRY(checkedFolderTitle(content.title));
    const auto hasFolder = TRY(hasFolderNamed(run, org.id, destination.folderUid, title));
    const auto dashboard = TRY(DashboardsStore(database).findByTitle(org.id, destination.folderUid, title));
    if ((hasFolder || dashboard) && !run.deps.folders.allowsEqualTitles())
        title = renamedForImport(subject, content.uid);
    run.folderTitles.emplace(org.id, destination.folderUid, title);
    if (!run.options.applies)
        return FolderId{-1};
    const auto grant = [&] {
        return FoldersStore(database).find(org.id, content.uid).and_then([&](const std::optional<FolderEntry> &created) {
            return created ? destination.grantOn(database, org.id, SecuredObject::Kind::Folder, created->id.value) : folderNotFound();
        });
    };
    return run.deps.folders.create(org.caller(), {content.uid, title, content.description, destination.folderUid}, grant)
        .map([](const FolderView &created) { return created.folder.id; });
}

const QString importedFolderKind = u"folder"_s;

/// A folder that Grafana has deleted is only reported, because it may hold objects that were created here.
ImportComparison folderComparison(const GrafanaImportRun &run, const ImportedOrganisation &org, const QString &uid,
                                  const SourceContent *theirs)
{
    const auto ours = [&run, orgId = org.id, uid]() -> Result<ComparedValue> {
        const std::optional<FolderEntry> folder = TRY(FoldersStore(run.deps.database).find(orgId, uid));
        return folder ? ComparedValue(comparedFields({folder->title, folder->description})) : std::nullopt;
    };
    ImportComparison comparison{.id = {org.id, importedFolderKind, uid}, .ours = ours};
    if (theirs) {
        comparison.theirs = comparedFields({theirs->title.trimmed(), theirs->description});
        comparison.update = [&run, &org, theirs] {
            const FolderChange change{.title = theirs->title, .description = theirs->description, .overwrite = true};
            return run.deps.folders.update(org.caller(), theirs->uid, change).map([](const FolderView &) {});
        };
    }
    return comparison;
}

Result<void> compareFolder(GrafanaImportRun &run, const ImportedOrganisation &org, const SourceContent &content,
                           const ContentDestination &destination, const GrafanaImportSubject &subject, Presence presence)
{
    ImportComparison comparison = folderComparison(run, org, content.uid, &content);
    comparison.presence = presence;
    TRY(run.history.compare(subject, comparison));
    const auto find = [&]() -> Result<std::optional<LocalContent>> {
        const std::optional<FolderEntry> folder = TRY(FoldersStore(run.deps.database).find(org.id, content.uid));
        return folder ? std::optional(LocalContent{SecuredObject::Kind::Folder, folder->id.value, folder->parentUid}) : std::nullopt;
    };
    const auto move = [&](const BeforeCommit &last) {
        const FolderChange change{.overwrite = true, .parentUid = destination.folderUid};
        return run.deps.folders.update(org.caller(), content.uid, change, last).map([](const FolderView &) {});
    };
    return compareAccess(run, subject, comparison.id, presence, destination, {find, move});
}

Result<ImportOutcome> importFolder(GrafanaImportRun &run, const ImportedOrganisation &org, const SourceContent &content,
                                   GrafanaImportSubject &subject, ImportedFolder &imported)
{
    if (!content.problem.isEmpty())
        return skippedBecause(content.problem);
    const auto destination = destinationOfContent(run, org, content, subject);
    auto path = TRY(FoldersStore(run.deps.database).path(org.id, content.uid));
    if (!destination) {
        run.history.markUnreadable(content.uid);
        imported.problem = destination.error().detail;
        return path.empty() ? tl::unexpected(destination.error()) : Result<ImportOutcome>(ImportOutcome::Present);
    }
    imported.grants = destination->withInherited;
    if (path.empty()) {
        TRY(run.history.checkMayAdd({org.id, importedFolderKind, content.uid}, subject));
        imported.id = TRY(addImportedFolder(run, org, content, *destination, subject));
        return compareFolder(run, org, content, *destination, subject, Presence::Added).map([] { return ImportOutcome::Added; });
    }
    TRY(compareFolder(run, org, content, *destination, subject, Presence::Existing));
    path = TRY(FoldersStore(run.deps.database).path(org.id, content.uid)); // it may have moved
    if (path.empty())
        return skippedBecause(u"it was deleted during the import"_s);
    imported.id = path.back().id;
    return hasWiderAccessHere(run, org.id, path, imported.grants).map([&](bool isWider) {
        if (isWider)
            imported.problem =
                u"the existing folder \"%1\" (%2) is accessible to more users than in Grafana"_s.arg(path.back().title, content.uid);
        return ImportOutcome::Present;
    });
}

/// Imports the folder at @p start after its ancestors. A cycle of parents is broken where it closes.
Result<void> importFolderWithParents(GrafanaImportRun &run, const ImportedOrganisation &org, SourceFolders &waiting,
                                     SourceFolders::iterator start)
{
    std::vector<SourceContent> chain;
    for (auto each = start; each != waiting.end(); each = waiting.find({org.sourceId, chain.back().folderUid}))
        chain.push_back(std::move(waiting.extract(each).mapped()));
    for (auto content = chain.rbegin(); content != chain.rend(); ++content) {
        GrafanaImportSubject subject{org.name, importedFolderKind, content->title};
        ImportedFolder imported;
        const auto outcome = importFolder(run, org, *content, subject, imported);
        if (!outcome && content->problem != deletedInGrafanaProblem)
            run.history.markUnreadable(content->uid);
        if (!outcome && imported.problem.isEmpty())
            imported.problem = u"the folder \"%1\" was skipped"_s.arg(content->title);
        run.folders[{org.sourceId, content->uid}] = std::move(imported);
        TRY(run.recordOutcome(subject, outcome));
    }
    return {};
}

} // namespace

Result<void> importFolders(GrafanaImportRun &run)
{
    if (run.grants.isAmbiguous()) {
        run.report.notes.push_back({{},
                                    u"permissions"_s,
                                    {},
                                    false,
                                    u"Grafana has run with [rbac] both on and off: folders and dashboards get only the permissions "
                                    "that both modes grant"_s});
    }
    SourceFolders waiting;
    auto done = (run.isUnified ? Result<void>() : readSourceFolderTables(run, waiting)).and_then([&] {
        return forEachUnifiedContent(run.source, true, [&](const SourceContent &content) {
            if (const qint64 id = formerIdOf(content); id > 0)
                run.folderUids.try_emplace(id, content.uid);
            waiting.try_emplace({content.orgId, content.uid}, content);
            return Result<void>();
        });
    });
    while (done && !waiting.empty()) {
        if (const ImportedOrganisation *org = run.organisation(waiting.begin()->first.first))
            done = importFolderWithParents(run, *org, waiting, waiting.begin());
        else
            waiting.erase(waiting.begin());
    }
    TRY(done);
    return run.forEachDeleted(
        run.isUnified ? "resource" : "dashboard", importedFolderKind, [&](const ImportedOrganisation &org, const ImportRecord &record) {
            return run.history.compare({org.name, importedFolderKind, record.name}, folderComparison(run, org, record.id.key, nullptr));
        });
}

} // namespace mdash
