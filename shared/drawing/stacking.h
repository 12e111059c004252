#pragma once

#include "panels/panelview.h"

namespace mdash::drawing {

/// Values as they are drawn.
struct Layer
{
    view::Numbers top, base; // no base: it stands on the axis
};

/// A layer of @p count values for each series. Negative values make a pile of their own; percentages are ratios.
[[nodiscard]] std::vector<Layer> stacked(const std::vector<view::Series> &series, std::size_t count);

} // namespace mdash::drawing
