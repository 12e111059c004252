#pragma once

#include "drawing/canvas.h"

namespace mdash::drawing {

struct LegendEntry
{
    std::string name;
    QColor colour;
    std::vector<std::string> values{}; // one per column
};

/// Draws the legend and removes its space from @p area. Entries that do not fit are shown as a count.
void drawLegend(const Canvas &canvas, QRectF &area, const view::Legend &legend, const std::vector<LegendEntry> &entries);
/// Draws a legend that explains the colours.
void drawKey(const Canvas &canvas, QRectF &area, const view::Legend &legend, const std::vector<view::LegendItem> &items);

} // namespace mdash::drawing
