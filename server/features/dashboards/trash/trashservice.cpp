#include "features/dashboards/trash/trashservice.h"

#include "api/codec/describedjson.h"
#include "base/try.h"
#include "features/dashboards/dashboards/dashboarderrors.h"
#include "features/dashboards/dashboards/dashboardsservice.h"
#include "features/dashboards/folders/folderrules.h"
#include "features/dashboards/folders/foldersservice.h"
#include "features/identity/quotas/quotasservice.h"
#include "model/accessdenied.h"
#include "platform/storage/batchwrite.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

SecuredObject securedOfTrashItem(const TrashItem &item, std::vector<FolderId> folders)
{
    return {item.isFolder() ? SecuredObject::Kind::Folder : SecuredObject::Kind::Dashboard, item.id, std::move(folders)};
}

QString deleteActionOf(const TrashItem &item)
{
    return item.isFolder() ? u"folders:delete"_s : u"dashboards:delete"_s;
}

} // namespace

/// One attempt at the restore transaction.
struct TrashService::Run
{
    Transaction &transaction;
    const Principal &caller;
    bool isProvisioning = false;
    qint64 seq = 0;
    UserTextList warnings{};
    struct Folder
    {
        QString uid;
        std::vector<FolderId> path; // with itself
    };
    std::map<FolderId, Folder> folders{}; // restored so far

    void noteRestored(const TrashItem &item, std::vector<FolderId> above)
    {
        above.push_back(FolderId{item.id});
        if (item.isFolder())
            folders[FolderId{item.id}] = {item.uid, std::move(above)};
    }
};

Result<UserTextList> TrashService::restore(const Principal &caller, const std::vector<TrashItem> &items, const Options &options)
{
    return m_database.transact([&](Transaction &transaction) {
        return ContentStore(m_database).nextSequence(caller.orgId).and_then([&](qint64 seq) -> Result<UserTextList> {
            Run run{transaction, caller, options.isProvisioning, seq};
            for (auto first = items.begin(); first != items.end();) {
                constexpr std::ptrdiff_t maxBatch = 128; // their JSON is in memory together
                const auto end = std::find_if_not(first, first + std::min(maxBatch, items.end() - first), [&](const TrashItem &each) {
                    return each.kind == first->kind && each.folderId && run.folders.contains(*each.folderId);
                });
                TRY(end != first ? restoreInner(run, {first, end})
                                 : restoreOuter(run, *first, first == items.begin() ? options.folderUid : std::nullopt));
                first = std::max(end, first + 1);
            }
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
        std::map<ContentKind, SqlValues> ids;
        for (const TrashItem &item : items)
            ids[item.kind].emplace_back(item.id);
        for (const auto &[kind, ofKind] : ids)
            TRY(m_store.remove(orgId, kind, ofKind));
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

Result<void> TrashService::restoreOuter(Run &run, TrashItem item, const std::optional<QString> &folderUid)
{
    const Place place = TRY(placeOf(run.caller.orgId, item, folderUid));
    TRY(restorePermissions(run.caller, item, place));
    item.folderUid = place.folderUid();
    TRY(checkTitle(run.caller.orgId, item));
    run.noteRestored(item, idsOf(place.path));
    return item.isFolder() ? restoreFolders(run, {item}) : restoreDashboards(run, {item});
}

Result<void> TrashService::restoreInner(Run &run, std::vector<TrashItem> items)
{
    std::vector<SecuredObject> objects;
    for (TrashItem &item : items) {
        const Run::Folder &folder = run.folders.at(item.folderId.value_or(FolderId{}));
        item.folderUid = folder.uid;
        objects.push_back(securedOfTrashItem(item, folder.path));
        run.noteRestored(item, folder.path);
    }
    TRY(m_services.permissions.resume(run.caller.orgId, objects));
    const CallerRights rights = TRY(m_services.permissions.rightsOf(run.caller));
    if (!std::ranges::all_of(objects, [&](const SecuredObject &object) { return rights.allows(object, Right::Edit); }))
        return tl::unexpected(accessDenied(deleteActionOf(items.front())));
    if (!items.front().isFolder())
        return restoreDashboards(run, std::move(items));
    const auto deepest = std::ranges::max_element(objects, {}, [](const SecuredObject &object) { return object.folders.size(); });
    TRY(checkTitle(run.caller.orgId, items[static_cast<std::size_t>(deepest - objects.begin())])); // also checks its depth
    return restoreFolders(run, items);
}

Result<void> TrashService::restorePermissions(const Principal &caller, const TrashItem &item, const Place &place)
{
    PermissionsService &permissions = m_services.permissions;
    const SecuredObject object = securedOfTrashItem(item, idsOf(place.path));
    auto inherited = TRY(permissions.resume(caller.orgId, {&object, 1}));
    if (place.keepsPermissions)
        return permissions.require(caller, object, Right::Edit, deleteActionOf(item));
    TRY(m_services.folders.requireCreateIn(caller, place.folderUid()));
    if (place.path.empty())
        return permissions.restoreAccess(caller, object, item.roles, inherited[item.id]);
    const bool isMoreOpen = TRY(permissions.inheritsMoreThan(caller, object, item.roles));
    if (!isMoreOpen)
        return {};
    return fail(ErrorCode::Conflict,
                userText("trash.restoreWidensAccess",
                         uR"(folder "%1" would give more users access to "%2": restore it to the top level, then move it)"_s,
                         place.path.back().title, item.title),
                u"trash.moreOpen"_s);
}

Result<void> TrashService::checkTitle(OrgId orgId, const TrashItem &item)
{
    if (!item.isFolder()) {
        const auto duplicate = TRY(m_folders.findByTitle(orgId, item.folderUid, item.title));
        return duplicate && !m_services.folders.allowsEqualTitles() ? dashboardTitleOfFolder() : Result<void>();
    }
    auto fits = m_services.folders.checkPlace(orgId, {.parentUid = item.folderUid, .title = item.title}, 1);
    if (!fits && fits.error().code == ErrorCode::Conflict)
        fits.error().detail = userText("trash.nameTaken", u"the name \"%1\" is in use there: choose another name or folder"_s, item.title);
    return fits;
}

Result<void> TrashService::restoreFolders(Run &run, const std::vector<TrashItem> &items)
{
    for (const TrashItem &item : items)
        run.transaction.publish(u"folder"_s, item.uid);
    TRY(run.isProvisioning ? Result<void>() : restoreRules(run, items));
    return namingTheConflict(restoreRows(run, items));
}

Result<void> TrashService::restoreDashboards(Run &run, std::vector<TrashItem> items)
{
    const SqlValues ids = keysOf(items, &TrashItem::id);
    auto texts = TRY(m_store.dataOfDashboards(ids));
    if (texts.size() < items.size())
        return notInTrash();
    std::vector<JsonDocument> models;
    std::vector<TrashItem> withSameUid; // a dashboard with a new uid gets new panel alerts, as their uids derive from it
    for (TrashItem &item : items) {
        JsonDocument model = TRY(JsonDocument::parse(texts[item.id]));
        item.tags = dashboardTagsOf(model.root());
        if (model.root()["uid"].text() == item.uid)
            withSameUid.push_back(item);
        models.push_back(std::move(model));
    }
    DashboardsStore dashboards(m_database);
    if (run.isProvisioning) {
        for (const TrashItem &item : items)
            TRY(dashboards.setFileMissing(DashboardId{item.id}, false));
    } else {
        TRY(dashboards.clearProvisioned(ids));
        TRY(m_services.quotas.requireRoom(run.caller, u"dashboard"_s, std::ssize(items)));
    }
    TRY(restoreRules(run, withSameUid));
    TRY(restoreRows(run, items));
    for (std::size_t i = 0; i < items.size(); ++i)
        TRY(completeDashboard(run, items[i], std::move(texts[items[i].id]), models[i].root()));
    return {};
}

Result<void> TrashService::completeDashboard(Run &run, const TrashItem &item, std::string json, const JsonValue &model)
{
    DashboardEntry entry{DashboardId{item.id}, item.uid, item.folderUid, item.title, item.tags, item.version};
    if (model["uid"].text() != item.uid || model["title"].text().trimmed() != item.title) {
        entry.version = item.version + 1;
        entry.updatedBy = run.caller.userId;
        json = withMembersOfObject(json, {{"uid", jsonOf(item.uid)}, {"title", jsonOf(item.title)}, {"version", jsonOf(entry.version)}});
        DashboardsStore dashboards(m_database);
        TRY(dashboards.update(run.caller.orgId, entry));
        TRY(dashboards.insertVersion({0, entry.id, entry.version, item.version, 0, 0, run.caller.userId}, json));
    }
    run.warnings += TRY(m_services.dashboards.followRestored(run.transaction, run.caller, entry, json, model));
    return {};
}

Result<void> TrashService::restoreRules(Run &run, const std::vector<TrashItem> &items)
{
    if (items.empty() || !m_rules)
        return {};
    const auto ids = TRY(m_store.ruleIds(items.front().kind, keysOf(items, &TrashItem::id)));
    for (const TrashItem &item : items) {
        if (const auto found = ids.find(item.id); found != ids.end())
            run.warnings += TRY(m_rules->restore(run.transaction, run.caller, found->second, item.isFolder() ? item.uid : item.folderUid));
    }
    return {};
}

Result<void> TrashService::restoreRows(Run &run, const std::vector<TrashItem> &items)
{
    const std::set<qint64> incomplete = TRY(m_store.restore(run.caller.orgId, items, run.seq));
    for (const TrashItem &item : items) {
        if (incomplete.contains(item.id))
            run.warnings << userText("trash.partlyRestored",
                                     u"a public link or library panel of \"%1\" was not restored: its uid or token is in use"_s,
                                     item.title);
    }
    return {};
}

} // namespace mdash
