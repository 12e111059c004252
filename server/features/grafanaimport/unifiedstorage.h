#pragma once

#include "features/grafanaimport/sourcegrants.h"

namespace mdash {

/// Whether Grafana has migrated its folders and dashboards to the table `resource`. The legacy tables are not updated after that.
[[nodiscard]] Result<bool> hasMovedToUnifiedStorage(ForeignDatabase &source);

/// Calls @p take for each folder, or each dashboard, in the table `resource`.
Result<void> forEachUnifiedContent(ForeignDatabase &source, bool areFolders, const std::function<Result<void>(SourceContent)> &take);

/// The id by which the tables still refer to @p content, or 0.
[[nodiscard]] qint64 formerIdOf(const SourceContent &content);
/// The number of objects of each kind of user content that is not imported.
[[nodiscard]] Result<std::map<QString, qint64>> otherUnifiedKinds(ForeignDatabase &source);

} // namespace mdash
