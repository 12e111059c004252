#pragma once

#include "api/alertimport.h"
#include "runtime/nodeoptions.h"

namespace mdash {

/// `import-alerts`: adds the files at @p paths, or below them, to @p request and imports it as an administrator of the organisation would.
/// Nodes may run meanwhile.
[[nodiscard]] Result<AlertImportReport> importAlerts(const NodeOptions &options, qint64 orgId, const QStringList &paths,
                                                     AlertImportRequest request);

} // namespace mdash
