#pragma once

#include "api/cluster.h"
#include "models/keyedmodel.h"

#include <map>

namespace mdash::console {

/// What the table needs of GET /api/cluster/nodes/:id/config.
struct ComparedSettings
{
    struct Elsewhere
    {
        QString node, value;
    };
    struct Setting
    {
        QString section, key, value, origin;
        std::vector<Elsewhere> others; // the live nodes that have another value
    };
    std::vector<Setting> settings;
};

/// GET /api/admin/settings: values by section and key, of one node and without their origin.
using SettingsBySection = std::map<QString, std::map<QString, QString>>;

[[nodiscard]] ComparedSettings uncompared(const SettingsBySection &sections);

[[nodiscard]] std::vector<Column> clusterSettingColumns();
/// Their keys are `section.key`. A difference is a warning if one of @p findings is about it.
[[nodiscard]] std::vector<Row> clusterSettingRows(const ComparedSettings &compared, const std::vector<FindingReport> &findings);

} // namespace mdash::console

namespace mdash {

template<>
inline constexpr auto members<console::ComparedSettings::Elsewhere> =
    std::tuple{member("node", &console::ComparedSettings::Elsewhere::node), member("value", &console::ComparedSettings::Elsewhere::value)};
template<>
inline constexpr auto members<console::ComparedSettings::Setting> =
    std::tuple{member("section", &console::ComparedSettings::Setting::section), member("key", &console::ComparedSettings::Setting::key),
               member("value", &console::ComparedSettings::Setting::value), member("origin", &console::ComparedSettings::Setting::origin),
               member("others", &console::ComparedSettings::Setting::others)};
template<>
inline constexpr auto members<console::ComparedSettings> = std::tuple{member("settings", &console::ComparedSettings::settings)};

} // namespace mdash
