#pragma once

#include "models/dashboardfolders.h"
#include "models/writerequests.h"

namespace mdash::console {

/// Creates a request that fetches @p dashboard and writes it to @p path atomically.
[[nodiscard]] WriteRequest fileExportRequest(const ContentHit &dashboard, const QString &path);
/// Creates requests that export below @p root, with one directory per folder and one file per dashboard. Other files there are kept.
[[nodiscard]] std::vector<WriteRequest> treeExportRequests(const std::vector<ContentHit> &dashboards, const DashboardFolders &folders,
                                                           const QString &root);

} // namespace mdash::console
