#pragma once

#include "features/api/transfer/transferdependencies.h"

namespace mdash {

enum class ImportMode { Preview, Write };

/// Imports each item in one transaction with its permissions. What exists is kept, so an interrupted import can be repeated. A failed item
/// stops only those that depend on it. Fails as a whole for an inconsistent request, and if the database is unavailable.
[[nodiscard]] Result<ContentImportResult> importContent(const TransferDependencies &deps, const Principal &caller,
                                                        const ContentImport &request, ImportMode mode);

} // namespace mdash
