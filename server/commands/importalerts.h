#pragma once

#include "api/alerting/alertimport.h"
#include "runtime/nodeoptions.h"

namespace mdash {

/// Implements `import-alerts`. Adds the files at or below @p paths to @p request and imports it as an organisation administrator. Nodes may
/// be running. @p readsFiles lets settings such as `url_file` name further files.
[[nodiscard]] Result<AlertImportReport> importAlerts(const NodeOptions &options, qint64 orgId, const QStringList &paths,
                                                     AlertImportRequest request, bool readsFiles);

} // namespace mdash
