#pragma once

#include "drawing/canvas.h"

namespace mdash::drawing {

/// Margins around the body of a panel without a title.
inline constexpr QMarginsF untitledMargins(10, 8, 10, 6);

struct RowCounts
{
    int all = 0, fitting = 0;
};
/// Row counts of a table or log whose body has the given @p height. Zero for other bodies.
[[nodiscard]] RowCounts rowsOf(const view::Body &body, double height);

/// Draws a panel with its frame and title. A panel without a frame has a transparent background.
void drawPanel(const Canvas &canvas, QRectF area, const PanelView &view, bool hasFrame);

/// The texts of warnings and errors. A picture has no room for other notices.
[[nodiscard]] QStringList warningsIn(const std::vector<Notice> &notices);

} // namespace mdash::drawing
