#pragma once

#include "drawing/canvas.h"

namespace mdash::drawing {

struct LegendEntry
{
    std::string name;
    QColor colour;
    std::vector<std::string> values{}; // one per column
    double magnitude = 0;
    view::Numbers numbers{}; // for sorting by a column
};

/// The largest absolute value, without gaps and infinities.
[[nodiscard]] double magnitudeOf(const view::Numbers &values);

/// Draws the legend and removes its space from @p area. If not all entries fit, the largest come first, unless the legend is
/// sorted by a column, and the rest are shown as a count.
void drawLegend(const Canvas &canvas, QRectF &area, const view::Legend &legend, std::vector<LegendEntry> entries);
/// Removes the space of a legend at the right from @p area, and returns it. @p wanted is its width unless the legend has one.
QRectF cutSideLegend(QRectF &area, const view::Legend &legend, double wanted);
/// Draws a legend that explains the colours.
void drawKey(const Canvas &canvas, QRectF &area, const view::Legend &legend, const std::vector<view::LegendItem> &items);

} // namespace mdash::drawing
