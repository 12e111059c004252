#pragma once

#include "features/dashboards/content/foldersstore.h"
#include "features/dashboards/dashboards/dashboardobserver.h"
#include "features/dashboards/folders/foldercontents.h"
#include "features/dashboards/library/librarystore.h"

namespace mdash {

class PermissionsService;

/// Updates the library in the transactions that change dashboards and folders. One per worker.
class LibraryMaintenance final : public DashboardObserver, public FolderContents
{
public:
    LibraryMaintenance(LibraryStore &store, FoldersStore &folders, PermissionsService &permissions)
        : m_store(store), m_folders(folders), m_permissions(permissions)
    {}

    Result<void> saved(Transaction &, const Principal &caller, const DashboardEntry &dashboard, const JsonValue &model, bool) override;
    Result<UserTextList> restored(const Principal &caller, const JsonValue &model) override;
    /// Imports the panels in an export's `__elements` into the folder of @p dashboard. Skips uids that already exist.
    Result<void> imported(const Principal &caller, const DashboardEntry &dashboard, const JsonValue &elements);

    Result<qint64> count(OrgId orgId, const SqlValues &folderUids) override { return m_store.countInFolders(orgId, folderUids); }
    Result<void> remove(Transaction &, OrgId orgId, const SqlValues &folderUids, const QString &by) override;
    /// Elements refer to their folder by id.
    Result<void> rename(Transaction &, OrgId, const QString &, const QString &) override { return {}; }

private:
    /// Removes from @p uids the elements that the caller adds to @p dashboard but may not see.
    Result<void> dropHidden(const Principal &caller, const DashboardEntry &dashboard, QStringList &uids);
    Result<bool> maySee(const Principal &caller, FolderId folderId);
    Result<void> importOne(const Principal &caller, qint64 folderId, const JsonValue &exported);
    Result<void> insertIfMissing(const Principal &caller, LibraryElement element);

    LibraryStore &m_store;
    FoldersStore &m_folders;
    PermissionsService &m_permissions;
};

} // namespace mdash
