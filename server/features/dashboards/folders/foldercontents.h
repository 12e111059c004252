#pragma once

#include "platform/storage/database.h"

namespace mdash {

/// Folder contents other than dashboards. The implementing feature registers it with its worker's FoldersService. The writing functions are
/// called in the transaction that changes the folder. One per worker.
class FolderContents
{
public:
    virtual ~FolderContents() = default;
    /// Excludes objects that are part of a dashboard, although remove() deletes those too.
    [[nodiscard]] virtual Result<qint64> count(OrgId orgId, const SqlValues &folderUids) = 0;
    virtual Result<void> remove(Transaction &transaction, OrgId orgId, const SqlValues &folderUids, const QString &by) = 0;
    /// Called when the folder's uid, title or parent changes.
    virtual Result<void> rename(Transaction &transaction, OrgId orgId, const QString &previousUid, const QString &uid) = 0;
};

} // namespace mdash
