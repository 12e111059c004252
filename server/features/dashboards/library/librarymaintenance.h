#pragma once

#include "features/content/foldersstore.h"
#include "features/dashboards/dashboardobserver.h"
#include "features/folders/foldercontents.h"
#include "features/library/librarystore.h"

namespace mdash {

class PermissionsService;

/// What happens to the library in the transactions that change dashboards and folders. One per worker.
class LibraryUpkeep final : public DashboardObserver, public FolderContents
{
public:
    LibraryUpkeep(LibraryStore &store, FoldersStore &folders, PermissionsService &permissions)
        : m_store(store), m_folders(folders), m_permissions(permissions)
    {}

    Result<void> saved(Transaction &, const Principal &caller, const DashboardEntry &dashboard, const JsonValue &model) override;
    /// Puts the panels among the `__elements` of an export beside @p dashboard, but for those whose uid is here already.
    Result<void> imported(const Principal &caller, const DashboardEntry &dashboard, const JsonValue &elements);

    Result<qint64> count(OrgId orgId, const QString &folderUid) override { return m_store.countInFolder(orgId, folderUid); }
    Result<void> remove(Transaction &, OrgId orgId, const QString &folderUid, const QString &by) override;
    /// Elements know their folder by its id.
    Result<void> rename(Transaction &, OrgId, const QString &, const QString &) override { return {}; }

private:
    /// Takes from @p uids the elements that the caller adds to @p dashboard without being allowed to see them.
    Result<void> dropHidden(const Principal &caller, const DashboardEntry &dashboard, QStringList &uids);
    Result<bool> maySee(const Principal &caller, FolderId folderId);
    Result<void> importOne(const Principal &caller, qint64 folderId, const JsonValue &exported);

    LibraryStore &m_store;
    FoldersStore &m_folders;
    PermissionsService &m_permissions;
};

} // namespace mdash
