#pragma once

#include "base/json.h"
#include "features/dashboards/content/foldersstore.h"
#include "features/dashboards/trash/trashedrules.h"
#include "features/dashboards/trash/trashlistservice.h"

namespace mdash {

class DashboardsService;
class FoldersService;
class QuotasService;

/// Restores folders and dashboards from the trash. A restore never widens access to them. One per worker.
class TrashService
{
public:
    struct Services
    {
        TrashListService &list;
        FoldersService &folders;
        DashboardsService &dashboards;
        PermissionsService &permissions;
        QuotasService &quotas;
    };
    TrashService(Database &database, Services services) : m_database(database), m_services(services) {}
    void add(TrashedRules &rules) { m_rules = &rules; }

    struct Options
    {
        /// The target folder of the first item. If unset, its former folder, or the top level if that no longer exists.
        std::optional<QString> folderUid{};
        /// If true, quotas do not apply, dashboards stay provisioned, and the alert rules of folders stay deleted.
        bool isProvisioning = false;
        BeforeCommit last{};
    };
    /// Restores all of @p items or none. Each folder must precede its contents. Returns warnings about anything that could not be restored
    /// with them. Fails with Conflict if a name is in use, or if a different target folder would widen access to an item. Each item gets
    /// the uid and title that it has in @p items.
    Result<UserTextList> restore(const Principal &caller, const std::vector<TrashItem> &items, const Options &options);
    /// Restores a dashboard whose provisioning file has reappeared, together with its deleted ancestors. If those cannot be restored, it
    /// uses the folder whose uid @p folderOfFile returns, or the top level if that folder would widen access. Fails with NotFound if
    /// the dashboard's uid is in use again.
    Result<void> restoreProvisioned(const Principal &provisioner, DashboardId id, const std::function<Result<QString>()> &folderOfFile);
    /// Restores a folder that a provisioning file still names, with its deleted ancestors, but without its dashboards and subfolders. Fails
    /// with NotFound if it is not in the trash, and with Conflict if its title is in use.
    Result<void> restoreProvisioned(const Principal &provisioner, FolderId id);
    /// Permanently deletes all of @p items or none. Their alert rules stay in the trash for rules.
    Result<void> remove(OrgId orgId, const std::vector<TrashItem> &items);

private:
    struct Place
    {
        std::vector<FolderEntry> path; // empty: the top level
        bool keepsPermissions = false; // the item's own grants and its folders are unchanged

        [[nodiscard]] QString folderUid() const { return path.empty() ? QString() : path.back().uid; }
    };
    struct Run;
    Result<Place> placeOf(OrgId orgId, const TrashItem &item, const std::optional<QString> &folderUid);
    /// For an item whose folder this run has not restored.
    Result<void> restoreOuter(Run &run, TrashItem item, const std::optional<QString> &folderUid);
    /// For items of one kind in folders that this run has restored. Nothing can be in their way there.
    Result<void> restoreInner(Run &run, std::vector<TrashItem> items);
    Result<void> restorePermissions(const Principal &caller, const TrashItem &item, const Place &place);
    Result<void> checkTitle(OrgId orgId, const TrashItem &item);
    // For items of one kind, each with the folderUid of its new place:
    Result<void> restoreFolders(Run &run, const std::vector<TrashItem> &items);
    Result<void> restoreDashboards(Run &run, std::vector<TrashItem> items);
    Result<void> restoreRules(Run &run, const std::vector<TrashItem> &items);
    Result<void> restoreRows(Run &run, const std::vector<TrashItem> &items);
    /// Gives a restored dashboard a new version if @p json has another uid or title, and lets other features follow.
    Result<void> completeDashboard(Run &run, const TrashItem &item, std::string json, const JsonValue &model);

    Database &m_database;
    Services m_services;
    TrashStore m_store{m_database};
    FoldersStore m_folders{m_database};
    TrashedRules *m_rules = nullptr;
};

} // namespace mdash
