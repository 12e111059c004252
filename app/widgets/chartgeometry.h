#pragma once

#include "drawing/plot.h"
#include "widgets/chart.h"

namespace mdash::console {

/// A gap-free segment of a line. Coordinates are fractions of the plot area from 0 to 1, increasing rightwards and upwards.
struct ChartSegment
{
    std::size_t line = 0; // index into the content's lines
    QPolygonF top, base; // the area between them is filled
    bool showsPoints = false;
};

/// The geometry of a chart's lines, stacked and scaled to axes with round ticks. Uses the same code as server-rendered images.
struct ChartGeometry
{
    std::vector<drawing::Scale> scales; // at least one
    std::vector<ChartSegment> segments;
};

[[nodiscard]] ChartGeometry chartGeometry(const ChartContent &content, QSize size);

} // namespace mdash::console
