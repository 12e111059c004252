#pragma once

#include "features/grafanaimport/grafanaimportreport.h"
#include "runtime/nodeoptions.h"

namespace mdash {

/// Implements `import-database`. Imports the Grafana database at @p from, a path or a URL. @p keyFile contains its secret_key, or is empty
/// for Grafana's default. Nodes may be running. After a failure, @p report shows what was done until then.
[[nodiscard]] Result<void> importDatabase(const NodeOptions &options, const Secret &from, const QString &keyFile,
                                          const GrafanaImportOptions &wanted, GrafanaImportReport &report);

} // namespace mdash
