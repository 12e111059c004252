#pragma once

#include "features/content/foldersstore.h"
#include "features/trash/trashedrules.h"
#include "features/trash/trashlistservice.h"

namespace mdash {

class DashboardsService;
class FoldersService;
class QuotasService;

/// Restores folders and dashboards from the trash, never more open than they were. One per worker.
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
        /// Where the first item goes. None: into the folder that held it, or to the top level if that is gone.
        std::optional<QString> folderUid{};
        /// Quotas do not apply, dashboards stay provisioned, and the rules of folders stay deleted.
        bool isProvisioning = false;
        BeforeCommit last{};
    };
    /// All of @p items or none; each folder is listed before its contents. Returns warnings about what could not be restored with them.
    /// Fails with Conflict if a name is taken, or if another folder than the former one would make an item more open.
    Result<QStringList> restore(const Principal &caller, const std::vector<TrashItem> &items, const Options &options);
    /// For a dashboard whose provisioning file is back, with the deleted folders above it. If those cannot be restored, it goes into the
    /// folder whose uid @p folderOfFile returns. Fails with Conflict if that one is more open, with NotFound if its uid is in use again.
    Result<void> restoreProvisioned(const Principal &provisioner, DashboardId id, const std::function<Result<QString>()> &folderOfFile);

private:
    struct Place
    {
        std::vector<FolderEntry> path; // empty: the top level
        bool keepsPermissions = false; // the item's own grants and its folders are those that it had

        [[nodiscard]] QString folderUid() const { return path.empty() ? QString() : path.back().uid; }
    };
    struct Run;
    Result<Place> placeOf(OrgId orgId, const TrashItem &item, const std::optional<QString> &folderUid);
    Result<void> restoreOne(Run &run, const TrashItem &item, const std::optional<QString> &folderUid);
    Result<void> restorePermissions(const Principal &caller, const TrashItem &item, const Place &place);
    Result<void> restoreFolder(Run &run, const TrashItem &item, const QString &parentUid);
    Result<void> restoreDashboard(Run &run, TrashItem item, const QString &folderUid);
    Result<void> restoreRules(Run &run, const TrashItem &item, const QString &folderUid);
    Result<void> restoreRow(Run &run, const TrashItem &item, const QString &folderUid);

    Database &m_database;
    Services m_services;
    TrashStore m_store{m_database};
    FoldersStore m_folders{m_database};
    TrashedRules *m_rules = nullptr;
};

} // namespace mdash
