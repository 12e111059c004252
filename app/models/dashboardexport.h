#pragma once

#include "models/dashboardfolders.h"
#include "models/orders.h"

namespace mdash::console {

/// Reads @p dashboard and writes it to @p path, the whole file or none.
[[nodiscard]] Order fileExportOrder(const ContentHit &dashboard, const QString &path);
/// A directory for each folder and a file for each dashboard below @p root. Other files there stay.
[[nodiscard]] std::vector<Order> treeExportOrders(const std::vector<ContentHit> &dashboards, const DashboardFolders &folders,
                                                  const QString &root);

} // namespace mdash::console
