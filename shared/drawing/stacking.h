#pragma once

#include "panels/panelview.h"

namespace mdash::drawing {

/// Values as they are drawn.
struct Layer
{
    view::Numbers top, base; // an empty base means that the layer starts at the axis
};

/// Returns a layer of @p count values for each series. Negative values are stacked separately. Percentages are ratios.
[[nodiscard]] std::vector<Layer> stacked(const std::vector<view::Series> &series, std::size_t count);

} // namespace mdash::drawing
