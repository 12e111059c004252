#pragma once

#include "drawing/canvas.h"

namespace mdash::drawing {

struct LegendEntry
{
    std::string name;
    QColor colour;
    std::vector<std::string> values{}; // one per column
    double magnitude = 0;
};

/// The largest absolute value, without gaps and infinities.
[[nodiscard]] double magnitudeOf(const view::Numbers &values);

/// Draws the legend and removes its space from @p area. If not all entries fit, the largest come first, unless the legend is
/// sorted by a column, and the rest are shown as a count.
void drawLegend(const Canvas &canvas, QRectF &area, const view::Legend &legend, const std::vector<LegendEntry> &entries);
/// Draws a legend that explains the colours.
void drawKey(const Canvas &canvas, QRectF &area, const view::Legend &legend, const std::vector<view::LegendItem> &items);

} // namespace mdash::drawing
