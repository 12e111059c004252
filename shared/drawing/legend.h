#pragma once

#include "drawing/canvas.h"

namespace mdash::drawing {

struct LegendEntry
{
    std::string name;
    QColor colour;
    std::vector<std::string> values{}; // one a column
};

/// Takes its room from @p area. Entries that do not fit are counted.
void drawLegend(const Canvas &canvas, QRectF &area, const view::Legend &legend, const std::vector<LegendEntry> &entries);
/// A legend that says what colours mean.
void drawKey(const Canvas &canvas, QRectF &area, const view::Legend &legend, const std::vector<view::LegendItem> &items);

} // namespace mdash::drawing
