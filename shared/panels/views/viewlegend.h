#pragma once

#include "base/json.h"
#include "panels/fields/viewvalue.h"
#include "panels/panelview.h"

#include <string>
#include <vector>

namespace mdash {

struct OptionLength
{
    double amount; // pixels, or 0…1
    bool isShare;
};
/// Reads `300`, `"300px"` or `"30%"`.
[[nodiscard]] std::optional<OptionLength> lengthIn(const JsonValue &value);

/// Reads `options.legend`. Its columns are the reducers of `calcs`.
[[nodiscard]] view::Legend readLegend(const JsonValue &legend);

/// What a series says in the columns of a legend.
struct LegendValues
{
    std::vector<std::string> texts;
    view::Numbers numbers;
};
[[nodiscard]] LegendValues legendValues(const view::Legend &legend, const PanelField &field, const Column &values,
                                        const ViewContext &context);

[[nodiscard]] view::Tooltip readTooltip(const JsonValue &tooltip);
[[nodiscard]] view::Hidden readHidden(const CustomOptions &custom);
[[nodiscard]] view::AnnotationStyle readAnnotationStyle(const JsonValue &json);

} // namespace mdash
