#pragma once

#include "api/described.h"

namespace mdash {

/// A data source that an export of schema v2 leaves open; an import takes it as an input of that name.
struct ExportInput
{
    std::string name, label, pluginId;
};
template<>
inline constexpr auto members<ExportInput> =
    std::tuple{member("name", &ExportInput::name), member("label", &ExportInput::label), member("pluginId", &ExportInput::pluginId)};

/// POST /api/dashboards/convert
struct DashboardConversion
{
    RawJson dashboard;
    std::vector<std::string> lost; // sentences
    std::vector<ExportInput> inputs;
};
template<>
inline constexpr auto members<DashboardConversion> =
    std::tuple{member("dashboard", &DashboardConversion::dashboard), member("lost", &DashboardConversion::lost),
               sparse("inputs", &DashboardConversion::inputs)};

} // namespace mdash
