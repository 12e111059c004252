#pragma once

#include "api/content.h"
#include "models/orders.h"
#include "panels/upgrade/jsontree.h"

namespace mdash::console {

/// The text of a file for another installation. It leaves open which data sources @p dashboard asks, of those in @p sources, and the
/// values of its constants; what its variables have found here is left out. @p library: elements by uid, which become part of it.
[[nodiscard]] std::string sharedText(const JsonValue &dashboard, const std::vector<DataSourceReport> &sources, const JsonTree &library);

/// Writes that of @p dashboard to @p path, as a job.
void exportForSharing(ClusterClient &client, Jobs &jobs, const ContentHit &dashboard, const QString &path);

} // namespace mdash::console
