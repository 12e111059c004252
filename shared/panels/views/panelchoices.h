#pragma once

#include "frames/frame.h"
#include "panels/dashboardmodel.h"

#include <vector>

namespace mdash {

/// The values that the defaults and overrides of @p fieldConfig give to the option at @p path, such as `custom.stacking.mode`.
[[nodiscard]] std::vector<JsonValue> fieldOptionValues(const JsonValue &fieldConfig, std::string_view path);
/// Of a field option if @p path starts with `custom.`, else under `options`.
[[nodiscard]] std::vector<JsonValue> optionValues(const PanelModel &panel, std::string_view path);

/// Adds a warning for each option of @p panel with an unknown value, because the panel is drawn as if the option were not set.
void warnUnknownChoices(const PanelModel &panel, std::vector<Notice> &notices);

struct ViewInput;

/// Adds a notice for each field that sets a size or colour on a map or canvas but is missing from all frames.
void warnMissingFields(const ViewInput &input, std::vector<Notice> &notices);
void warnMissingField(std::string_view name, std::vector<Notice> &notices);

} // namespace mdash
