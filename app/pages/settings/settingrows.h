#pragma once

#include "api/nodereports.h"
#include "models/keyedmodel.h"

#include <map>

namespace mdash::console {

/// Response of GET /api/admin/settings: one node's values by section and key, without their origin.
using SettingsBySection = std::map<QString, std::map<QString, QString>>;

[[nodiscard]] NodeSettingsReport uncompared(const SettingsBySection &sections);

[[nodiscard]] std::vector<Column> clusterSettingColumns();
/// The row keys are `section.key`. A difference is shown as a warning if one of @p warnings refers to it.
[[nodiscard]] std::vector<Row> clusterSettingRows(const NodeSettingsReport &compared, const std::vector<ClusterWarningReport> &warnings);

} // namespace mdash::console
