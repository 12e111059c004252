#pragma once

#include "drawing/plot.h"

namespace mdash::drawing {

/// Draws the axes of a bar chart, and returns the remaining part of @p area. @p values must not be empty.
QRectF drawBarAxes(const Canvas &canvas, QRectF area, const view::BarsBody &body, Scale categories, const std::vector<Scale> &values);

} // namespace mdash::drawing
