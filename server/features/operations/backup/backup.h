#pragma once

#include "features/operations/backup/backupfile.h"
#include "features/operations/dbmigration/tablecopy.h"

namespace mdash {

/// Writes one snapshot of @p database to @p path without blocking its writers. The schema need not have been migrated.
[[nodiscard]] Result<void> writeBackup(Database &database, const QString &path, const TableCopy::Progress &progress);
/// Likewise. After a failure, what @p sink has received must be discarded, even if it looks complete.
[[nodiscard]] Result<void> streamBackup(Database &database, const BackupSink &sink, const TableCopy::Progress &progress);

/// Fails with PreconditionFailed, naming @p subject, if the schema has migrations that this program does not have.
[[nodiscard]] Result<void> requireKnownSchema(const BackupHeader &header, const QString &subject);

} // namespace mdash
