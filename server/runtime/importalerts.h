#pragma once

#include "api/alertimport.h"
#include "runtime/nodeoptions.h"

namespace mdash {

/// Implements `import-alerts`. Adds the files at or below @p paths to @p request and imports it as an organisation administrator. Nodes may
/// be running.
[[nodiscard]] Result<AlertImportReport> importAlerts(const NodeOptions &options, qint64 orgId, const QStringList &paths,
                                                     AlertImportRequest request);

} // namespace mdash
