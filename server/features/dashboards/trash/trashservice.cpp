#include "features/trash/trashservice.h"

#include "features/dashboards/dashboarderrors.h"
#include "features/dashboards/dashboardsservice.h"
#include "features/folders/folderrules.h"
#include "features/folders/foldersservice.h"
#include "features/quotas/quotasservice.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

/// One attempt of a restore's transaction.
struct TrashService::Run
{
    Transaction &transaction;
    const Principal &caller;
    bool isProvisioning = false;
    qint64 seq = 0;
    QStringList warnings{};
};

Result<QStringList> TrashService::restore(const Principal &caller, const std::vector<TrashItem> &items, const Options &options)
{
    return m_database.transact([&](Transaction &transaction) {
        return ContentStore(m_database).nextSequence(caller.orgId).and_then([&](qint64 seq) -> Result<QStringList> {
            Run run{transaction, caller, options.isProvisioning, seq};
            for (const TrashItem &item : items) {
                if (const auto done = restoreOne(run, item, &item == &items.front() ? options.folderUid : std::nullopt); !done)
                    return tl::unexpected(done.error());
            }
            return (options.last ? options.last() : Result<void>()).map([&] { return run.warnings; });
        });
    });
}

Result<void> TrashService::restoreProvisioned(const Principal &provisioner, DashboardId id,
                                              const std::function<Result<QString>()> &folderOfFile)
{
    const auto item = m_services.list.find(provisioner, ContentKind::Dashboard, id.value);
    const auto items = item.and_then([&](const TrashItem &found) { return m_services.list.restoredWith(provisioner, found, true); });
    const auto place = items.and_then([&](const auto &) { return placeOf(provisioner.orgId, *item, std::nullopt); });
    if (!place)
        return tl::unexpected(place.error());
    if (place->keepsPermissions || items->size() > 1) {
        const auto done = restore(provisioner, *items, {.isProvisioning = true});
        if (done || done.error().code != ErrorCode::Conflict) // else another folder has the name of a deleted one
            return done.map([](const QStringList &) {});
    }
    return folderOfFile()
        .and_then([&](const QString &uid) { return restore(provisioner, {*item}, {.folderUid = uid, .isProvisioning = true}); })
        .map([](const QStringList &) {});
}

Result<TrashService::Place> TrashService::placeOf(OrgId orgId, const TrashItem &item, const std::optional<QString> &folderUid)
{
    auto former = item.folderId ? m_folders.find(orgId, *item.folderId) : m_folders.find(orgId, item.folderUid);
    if (!former)
        return tl::unexpected(former.error());
    if (*former && !item.wasIn((*former)->id.value, (*former)->uid, (*former)->createdAt))
        former->reset();
    const bool wantsFormer = !folderUid || (*former && *folderUid == item.folderUid); // it may have another uid by now
    const QString uid = wantsFormer ? former->value_or(FolderEntry()).uid : folderUidOf(*folderUid);
    return m_folders.path(orgId, uid).and_then([&](std::vector<FolderEntry> path) -> Result<Place> {
        if (path.empty() && !uid.isEmpty())
            return folderNotFound();
        const bool keepsPermissions = path.empty() ? item.folderId == FolderId{} : *former && (*former)->uid == uid;
        return Place{std::move(path), keepsPermissions};
    });
}

Result<void> TrashService::restoreOne(Run &run, const TrashItem &item, const std::optional<QString> &folderUid)
{
    return placeOf(run.caller.orgId, item, folderUid).and_then([&](const Place &place) {
        return restorePermissions(run.caller, item, place).and_then([&] {
            return item.isFolder() ? restoreFolder(run, item, place.folderUid()) : restoreDashboard(run, item, place.folderUid());
        });
    });
}

Result<void> TrashService::restorePermissions(const Principal &caller, const TrashItem &item, const Place &place)
{
    PermissionsService &permissions = m_services.permissions;
    const SecuredObject object{item.isFolder() ? SecuredObject::Kind::Folder : SecuredObject::Kind::Dashboard, item.id, idsOf(place.path)};
    if (auto resumed = permissions.resume(caller.orgId, object); !resumed)
        return resumed;
    if (place.keepsPermissions)
        return permissions.require(caller, object, Right::Edit, item.isFolder() ? u"folders:delete"_s : u"dashboards:delete"_s);
    if (auto allowed = m_services.folders.requireCreateIn(caller, place.folderUid()); !allowed)
        return allowed;
    if (place.path.empty())
        return permissions.restoreRoles(caller, object, item.roles);
    return permissions.inheritsMoreThan(caller, object, item.roles).and_then([&](bool isMoreOpen) -> Result<void> {
        if (!isMoreOpen)
            return {};
        return fail(ErrorCode::Conflict,
                    u"folder \"%1\" would give more people access to \"%2\": restore it to the top level, then move it"_s.arg(
                        place.path.back().title, item.title),
                    u"trash.moreOpen"_s);
    });
}

Result<void> TrashService::restoreFolder(Run &run, const TrashItem &item, const QString &parentUid)
{
    run.transaction.publish(u"folder"_s, item.uid);
    return m_services.folders.checkPlace(run.caller.orgId, {.parentUid = parentUid, .title = item.title}, 1)
        .and_then([&] { return run.isProvisioning ? Result<void>() : restoreRules(run, item, item.uid); })
        .and_then([&] { return namingTheConflict(restoreRow(run, item, parentUid)); });
}

Result<void> TrashService::restoreDashboard(Run &run, TrashItem item, const QString &folderUid)
{
    const auto json = m_store.data(item);
    const auto model = json.and_then([](const std::string &text) { return JsonDocument::parse(text); });
    const auto namesake = model.and_then([&](const auto &) { return m_folders.findByTitle(run.caller.orgId, folderUid, item.title); });
    if (!namesake)
        return tl::unexpected(namesake.error());
    if (*namesake)
        return dashboardTitleOfFolder();
    item.tags = dashboardTagsOf(model->root());
    const DashboardEntry entry{DashboardId{item.id}, item.uid, folderUid, item.title, item.tags, item.version};
    DashboardsStore dashboards(m_database);
    return (run.isProvisioning ? dashboards.setFileMissing(entry.id, false) : dashboards.clearProvisioned(entry.id))
        .and_then([&] { return run.isProvisioning ? Result<void>() : m_services.quotas.requireRoom(run.caller, u"dashboard"_s); })
        .and_then([&] { return restoreRules(run, item, folderUid); })
        .and_then([&] { return restoreRow(run, item, folderUid); })
        .and_then([&] { return m_services.dashboards.followRestored(run.transaction, run.caller, entry, *json, model->root()); });
}

Result<void> TrashService::restoreRules(Run &run, const TrashItem &item, const QString &folderUid)
{
    return m_store.ruleIds(item).and_then([&](const std::vector<qint64> &ids) {
        if (ids.empty() || !m_rules)
            return Result<void>();
        return m_rules->restore(run.transaction, run.caller, ids, folderUid).map([&](const QStringList &more) { run.warnings += more; });
    });
}

Result<void> TrashService::restoreRow(Run &run, const TrashItem &item, const QString &folderUid)
{
    return m_store.restore(item, folderUid, run.seq).map([&](bool isComplete) {
        if (!isComplete)
            run.warnings << u"a public link or library panel of \"%1\" was not restored: its uid or token is in use"_s.arg(item.title);
    });
}

} // namespace mdash
