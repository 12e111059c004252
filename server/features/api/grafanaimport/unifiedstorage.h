#pragma once

#include "features/takeover/sourcegrants.h"

namespace mdash {

/// Whether Grafana has moved its folders and dashboards into the table `resource`. The old tables then stay as they were that day.
[[nodiscard]] Result<bool> hasMovedToUnifiedStorage(ForeignDatabase &source);

/// Calls @p take with each folder, or each dashboard, of that table.
Result<void> forEachUnifiedContent(ForeignDatabase &source, bool areFolders, const std::function<Result<void>(SourceContent)> &take);

} // namespace mdash
