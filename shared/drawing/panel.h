#pragma once

#include "drawing/canvas.h"

namespace mdash::drawing {

/// With its frame and title; one without frame stands on what is behind it.
void drawPanel(const Canvas &canvas, QRectF area, const PanelView &view, bool hasFrame);

} // namespace mdash::drawing
