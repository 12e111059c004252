#pragma once

#include "models/dashboardfolders.h"
#include "models/writerequests.h"

namespace mdash::console {

/// Creates a request that fetches @p dashboard and writes it to @p path, with its companion file beside it.
[[nodiscard]] WriteRequest fileExportRequest(const ContentHit &dashboard, const QString &path);
/// Creates requests that export @p items below @p root, with one directory per folder and one file per dashboard. Other files there are
/// kept. A folder stands for its subfolders and library panels, but not for its dashboards. A folder without a UID is the top level.
[[nodiscard]] std::vector<WriteRequest> treeExportRequests(const std::vector<ContentHit> &items, const DashboardFolders &folders,
                                                           const QString &root);

} // namespace mdash::console
