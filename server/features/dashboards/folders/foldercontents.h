#pragma once

#include "platform/storage/database.h"

namespace mdash {

/// What lies in folders besides dashboards: the feature that has it tells the FoldersService of its worker. What changes is called
/// within the transaction that changes the folder. One per worker.
class FolderContents
{
public:
    virtual ~FolderContents() = default;
    /// Without what is part of a dashboard, though remove() takes that too.
    [[nodiscard]] virtual Result<qint64> count(OrgId orgId, const QString &folderUid) = 0;
    virtual Result<void> remove(Transaction &transaction, OrgId orgId, const QString &folderUid, const QString &by) = 0;
    /// The folder has another uid, title or parent.
    virtual Result<void> rename(Transaction &transaction, OrgId orgId, const QString &formerUid, const QString &uid) = 0;
};

} // namespace mdash
