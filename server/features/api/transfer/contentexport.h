#pragma once

#include "features/api/transfer/transferdependencies.h"

namespace mdash {

struct ExportSelection
{
    QString dashboardUid; // if set, only this dashboard
    QString folderUid; // otherwise everything in and below this folder; empty for the whole organisation
    bool hasDashboards = true;
};

/// Exports what @p caller may view of the selection, with the library panels that it uses and the folders above both. Fails with TooLarge
/// if an import would not accept the result.
[[nodiscard]] Result<ContentExport> exportContent(const TransferDependencies &deps, const Principal &caller,
                                                  const ExportSelection &selection);

} // namespace mdash
