#pragma once

#include "features/content/foldersstore.h"
#include "features/dashboards/dashboardobserver.h"
#include "features/folders/foldercontents.h"
#include "features/library/librarystore.h"

namespace mdash {

/// What happens to the library in the transactions that change dashboards and folders. One per worker.
class LibraryUpkeep final : public DashboardObserver, public FolderContents
{
public:
    LibraryUpkeep(LibraryStore &store, FoldersStore &folders) : m_store(store), m_folders(folders) {}

    Result<void> saved(Transaction &, const Principal &caller, const DashboardEntry &dashboard, const JsonValue &model) override;
    /// Puts the panels among the `__elements` of an export beside @p dashboard, but for those whose uid is here already.
    Result<void> imported(const Principal &caller, const DashboardEntry &dashboard, const JsonValue &elements);

    Result<qint64> count(OrgId orgId, const QString &folderUid) override { return m_store.countInFolder(orgId, folderUid); }
    Result<void> remove(Transaction &, OrgId orgId, const QString &folderUid, const QString &by) override;
    /// Elements know their folder by its id.
    Result<void> rename(Transaction &, OrgId, const QString &, const QString &) override { return {}; }

private:
    Result<void> importOne(const Principal &caller, qint64 folderId, const JsonValue &exported);

    LibraryStore &m_store;
    FoldersStore &m_folders;
};

} // namespace mdash
