#pragma once

#include "api/codec/described.h"

namespace mdash {

/// A placeholder for a data source in a schema v2 export. An import treats it as an input with that name.
struct ExportInput
{
    std::string name, label, pluginId;
};
template<>
inline constexpr auto members<ExportInput> =
    MemberList{member("name", &ExportInput::name), member("label", &ExportInput::label), member("pluginId", &ExportInput::pluginId)};

/// POST /api/dashboards/convert
struct DashboardConversion
{
    RawJson dashboard;
    UserTextList lost; // sentences
    std::vector<ExportInput> inputs;
};
template<>
inline constexpr auto members<DashboardConversion> =
    MemberList{member("dashboard", &DashboardConversion::dashboard), member("lost", &DashboardConversion::lost),
               sparse("inputs", &DashboardConversion::inputs)};

} // namespace mdash
