#pragma once

#include "api/content.h"
#include "models/writerequests.h"
#include "panels/upgrade/jsontree.h"

namespace mdash::console {

/// Returns @p dashboard as a file for another installation. References to @p sources and the values of constants become placeholders.
/// Values that variables resolved to are removed. @p library holds the library elements to embed, by uid.
[[nodiscard]] std::string sharedText(const JsonValue &dashboard, const std::vector<DataSourceReport> &sources, const JsonTree &library);

/// Starts a job that writes sharedText() of @p dashboard to @p path.
void exportForSharing(ClusterClient &client, Jobs &jobs, const ContentHit &dashboard, const QString &path);

} // namespace mdash::console
