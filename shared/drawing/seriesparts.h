#pragma once

#include "drawing/plot.h"

// Time series drawing code that rendered images and the console's interactive charts share.
namespace mdash::drawing {

using Run = std::vector<std::size_t>; // indexes of the points that one line connects

/// Epoch ms.
[[nodiscard]] view::Numbers timesOf(const view::Times &times);
[[nodiscard]] std::vector<Run> runsOf(const view::Series &series, const view::Numbers &x, const view::Numbers &values);
/// Without @p values, the path runs along the axis.
[[nodiscard]] QPolygonF pathOf(const Plot &plot, const view::Numbers &x, const view::Numbers &values, const Run &run,
                               std::string_view interpolation);

void drawThreshold(const Canvas &canvas, const Plot &plot, const view::ThresholdBand &band, Qt::Orientation axis = Qt::Vertical);
/// Draws @p regions and the canvas's annotations. The plot's vertical scale must go from 0 to 1.
void drawTimeMarks(const Canvas &canvas, const Plot &plot, const std::vector<view::TimeRegion> &regions,
                   const view::AnnotationStyle &style = {});

} // namespace mdash::drawing
