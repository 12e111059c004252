#pragma once

#include "platform/storage/databaseoptions.h"

namespace mdash {

/// For the tests: if MD_RECORD_SQL names a file, appends each different statement of this process to it, after the kind of database and
/// a tab. If a test moves the file away, statements are recorded again. Bound values are not recorded. Thread-safe.
void recordStatement(const DatabaseOptions &database, const QString &sql);

} // namespace mdash
