#pragma once

#include "api/nodereports.h"
#include "models/keyedmodel.h"

#include <map>

namespace mdash::console {

/// GET /api/admin/settings: values by section and key, of one node and without their origin.
using SettingsBySection = std::map<QString, std::map<QString, QString>>;

[[nodiscard]] NodeSettingsReport uncompared(const SettingsBySection &sections);

[[nodiscard]] std::vector<Column> clusterSettingColumns();
/// Their keys are `section.key`. A difference is a warning if one of @p findings is about it.
[[nodiscard]] std::vector<Row> clusterSettingRows(const NodeSettingsReport &compared, const std::vector<FindingReport> &findings);

} // namespace mdash::console
