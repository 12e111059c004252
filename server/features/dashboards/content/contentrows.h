#pragma once

#include "features/dashboards/content/orgcontent.h"
#include "platform/storage/row.h"

namespace mdash {

/// id, uid, parent_uid, title, description, version, created_at, updated_at, created_by, updated_by.
[[nodiscard]] FolderEntry readFolder(const Row &row);
/// id, uid, folder_uid, title, tags, version, created_at, updated_at, created_by, updated_by.
[[nodiscard]] DashboardEntry readDashboard(const Row &row);

/// The column dashboard.tags.
[[nodiscard]] QStringList readDashboardTags(const std::string &json);
[[nodiscard]] QString dashboardTagsJson(const QStringList &tags);

} // namespace mdash
