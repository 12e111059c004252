#pragma once

#include "features/operations/backup/backup.h"

namespace mdash {

/// Fills @p target from @p file, which the caller has verified, and reads each table back. Fails before any write unless @p target is
/// empty, has only an unused schema, or has the remains of an interrupted restore. The caller keeps other restores away.
[[nodiscard]] Result<void> restoreBackup(BackupReader &file, Database &target, const TableCopy::Progress &progress);

/// Whether a restore into @p database is running or was interrupted.
[[nodiscard]] Result<bool> hasUnfinishedRestore(Database &database);

} // namespace mdash
