#pragma once

#include "panels/views/viewbuilders.h"

namespace mdash {

/// The axis along which @p categories stand. They are the first values of @p field as displayed.
[[nodiscard]] view::CategoryAxis categoryAxisOf(const PanelField &field, const std::vector<std::string> &categories,
                                                const ViewInput &input);

/// Sets the colours, fill and outline of @p series, which has the first values of @p field.
void styleBars(const PanelFrame &frame, const PanelField &field, const ViewInput &input, view::BarSeries &series);

} // namespace mdash
