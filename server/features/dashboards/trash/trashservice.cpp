#include "features/dashboards/trash/trashservice.h"

#include "api/codec/describedjson.h"
#include "base/try.h"
#include "features/dashboards/dashboards/dashboarderrors.h"
#include "features/dashboards/dashboards/dashboardsservice.h"
#include "features/dashboards/folders/folderrules.h"
#include "features/dashboards/folders/foldersservice.h"
#include "features/identity/quotas/quotasservice.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

/// One attempt at the restore transaction.
struct TrashService::Run
{
    Transaction &transaction;
    const Principal &caller;
    bool isProvisioning = false;
    qint64 seq = 0;
    UserTextList warnings{};
};

Result<UserTextList> TrashService::restore(const Principal &caller, const std::vector<TrashItem> &items, const Options &options)
{
    return m_database.transact([&](Transaction &transaction) {
        return ContentStore(m_database).nextSequence(caller.orgId).and_then([&](qint64 seq) -> Result<UserTextList> {
            Run run{transaction, caller, options.isProvisioning, seq};
            for (const TrashItem &item : items)
                TRY(restoreOne(run, item, &item == &items.front() ? options.folderUid : std::nullopt));
            return (options.last ? options.last() : Result<void>()).map([&] { return run.warnings; });
        });
    });
}

Result<void> TrashService::restoreProvisioned(const Principal &provisioner, DashboardId id,
                                              const std::function<Result<QString>()> &folderOfFile)
{
    const auto item = TRY(m_services.list.find(provisioner, ContentKind::Dashboard, id.value));
    if (item.isUidInUse)
        return notInTrash();
    const auto items = TRY(m_services.list.restoredWith(provisioner, item, true));
    const auto place = TRY(placeOf(provisioner.orgId, item, std::nullopt));
    if (place.keepsPermissions || items.size() > 1) {
        const auto done = restore(provisioner, items, {.isProvisioning = true});
        if (done || done.error().code != ErrorCode::Conflict) // Conflict: another folder has the name of a deleted one
            return done.map([](const UserTextList &) {});
    }
    const QString uid = TRY(folderOfFile());
    auto done = restore(provisioner, {item}, {.folderUid = uid, .isProvisioning = true});
    if (!done && done.error().messageId == "trash.moreOpen"_L1)
        done = restore(provisioner, {item}, {.folderUid = QString(), .isProvisioning = true});
    return done.map([](const UserTextList &) {});
}

Result<void> TrashService::restoreProvisioned(const Principal &provisioner, FolderId id)
{
    const auto item = TRY(m_services.list.find(provisioner, ContentKind::Folder, id.value));
    if (item.isUidInUse)
        return notInTrash();
    auto items = TRY(m_services.list.restoredWith(provisioner, item, true));
    items.erase(std::next(std::ranges::find(items, item.id, &TrashItem::id)), items.end()); // only folders precede it
    auto done = restore(provisioner, items, {.isProvisioning = true});
    if (!done && done.error().code == ErrorCode::Conflict) // another folder has the name of a deleted one above it
        done = restore(provisioner, {item}, {.isProvisioning = true});
    return done.map([](const UserTextList &) {});
}

Result<void> TrashService::remove(OrgId orgId, const std::vector<TrashItem> &items)
{
    return m_database.transact([&](Transaction &) -> Result<void> {
        TRY(ContentStore(m_database).nextSequence(orgId)); // waits for a concurrent restore
        for (const TrashItem &item : items)
            TRY(m_store.remove(orgId, item));
        return {};
    });
}

Result<TrashService::Place> TrashService::placeOf(OrgId orgId, const TrashItem &item, const std::optional<QString> &folderUid)
{
    auto previous = TRY(item.folderId ? m_folders.find(orgId, *item.folderId) : m_folders.find(orgId, item.folderUid));
    if (previous && !item.wasIn(previous->id.value, previous->uid, previous->createdAt))
        previous.reset();
    const bool wantsPrevious = !folderUid || (previous && *folderUid == item.folderUid); // its uid may have changed
    const QString uid = wantsPrevious ? previous.value_or(FolderEntry()).uid : folderUidOf(*folderUid);
    return m_folders.path(orgId, uid).and_then([&](std::vector<FolderEntry> path) -> Result<Place> {
        if (path.empty() && !uid.isEmpty())
            return folderNotFound();
        const bool keepsPermissions = path.empty() ? item.folderId == FolderId{} : previous && previous->uid == uid;
        return Place{std::move(path), keepsPermissions};
    });
}

Result<void> TrashService::restoreOne(Run &run, const TrashItem &item, const std::optional<QString> &folderUid)
{
    const Place place = TRY(placeOf(run.caller.orgId, item, folderUid));
    TRY(restorePermissions(run.caller, item, place));
    return item.isFolder() ? restoreFolder(run, item, place.folderUid()) : restoreDashboard(run, item, place.folderUid());
}

Result<void> TrashService::restorePermissions(const Principal &caller, const TrashItem &item, const Place &place)
{
    PermissionsService &permissions = m_services.permissions;
    const SecuredObject object{item.isFolder() ? SecuredObject::Kind::Folder : SecuredObject::Kind::Dashboard, item.id, idsOf(place.path)};
    const ObjectAccess inherited = TRY(permissions.resume(caller.orgId, object));
    if (place.keepsPermissions)
        return permissions.require(caller, object, Right::Edit, item.isFolder() ? u"folders:delete"_s : u"dashboards:delete"_s);
    TRY(m_services.folders.requireCreateIn(caller, place.folderUid()));
    if (place.path.empty())
        return permissions.restoreAccess(caller, object, item.roles, inherited);
    const bool isMoreOpen = TRY(permissions.inheritsMoreThan(caller, object, item.roles));
    if (!isMoreOpen)
        return {};
    return fail(ErrorCode::Conflict,
                userText("trash.restoreWidensAccess",
                         uR"(folder "%1" would give more users access to "%2": restore it to the top level, then move it)"_s,
                         place.path.back().title, item.title),
                u"trash.moreOpen"_s);
}

Result<void> TrashService::restoreFolder(Run &run, const TrashItem &item, const QString &parentUid)
{
    run.transaction.publish(u"folder"_s, item.uid);
    auto fits = m_services.folders.checkPlace(run.caller.orgId, {.parentUid = parentUid, .title = item.title}, 1);
    if (!fits && fits.error().code == ErrorCode::Conflict)
        fits.error().detail = userText("trash.nameTaken", u"the name \"%1\" is in use there: choose another name or folder"_s, item.title);
    TRY(fits);
    TRY(run.isProvisioning ? Result<void>() : restoreRules(run, item, item.uid));
    return namingTheConflict(restoreRow(run, item, parentUid));
}

Result<void> TrashService::restoreDashboard(Run &run, TrashItem item, const QString &folderUid)
{
    auto json = TRY(m_store.data(item));
    const auto model = TRY(JsonDocument::parse(json));
    const auto duplicate = TRY(m_folders.findByTitle(run.caller.orgId, folderUid, item.title));
    if (duplicate && !m_services.folders.allowsEqualTitles())
        return dashboardTitleOfFolder();
    item.tags = dashboardTagsOf(model.root());
    DashboardEntry entry{DashboardId{item.id}, item.uid, folderUid, item.title, item.tags, item.version};
    DashboardsStore dashboards(m_database);
    TRY((run.isProvisioning ? dashboards.setFileMissing(entry.id, false) : dashboards.clearProvisioned(entry.id)));
    TRY(run.isProvisioning ? Result<void>() : m_services.quotas.requireRoom(run.caller, u"dashboard"_s));
    const bool keepsUid = model.root()["uid"].text() == item.uid;
    if (keepsUid) // otherwise its panel alerts are created anew, because their uids derive from it
        TRY(restoreRules(run, item, folderUid));
    TRY(restoreRow(run, item, folderUid));
    if (!keepsUid || model.root()["title"].text().trimmed() != item.title) {
        entry.version = item.version + 1;
        entry.updatedBy = run.caller.userId;
        json = withMembersOfObject(json, {{"uid", jsonOf(item.uid)}, {"title", jsonOf(item.title)}, {"version", jsonOf(entry.version)}});
        TRY(dashboards.update(run.caller.orgId, entry));
        TRY(dashboards.insertVersion({0, entry.id, entry.version, item.version, 0, 0, run.caller.userId}, json));
    }
    run.warnings += TRY(m_services.dashboards.followRestored(run.transaction, run.caller, entry, json, model.root()));
    return {};
}

Result<void> TrashService::restoreRules(Run &run, const TrashItem &item, const QString &folderUid)
{
    const std::vector<qint64> ids = TRY(m_store.ruleIds(item));
    if (ids.empty() || !m_rules)
        return Result<void>();
    return m_rules->restore(run.transaction, run.caller, ids, folderUid).map([&](const UserTextList &more) { run.warnings += more; });
}

Result<void> TrashService::restoreRow(Run &run, const TrashItem &item, const QString &folderUid)
{
    return m_store.restore(run.caller.orgId, item, folderUid, run.seq).map([&](bool isComplete) {
        if (!isComplete)
            run.warnings << userText("trash.partlyRestored",
                                     u"a public link or library panel of \"%1\" was not restored: its uid or token is in use"_s,
                                     item.title);
    });
}

} // namespace mdash
