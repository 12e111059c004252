#pragma once

#include "drawing/canvas.h"
#include "drawing/ticks.h"

#include <cmath>

namespace mdash::drawing {

inline constexpr double axisLine = 16; // pixels for a line of text
[[nodiscard]] TextStyle axisStyleOf(const Canvas &canvas, const view::Axis &axis);

/// The range of the finite numbers.
struct Extent
{
    Extent &add(const view::Numbers &numbers);
    [[nodiscard]] bool isEmpty() const { return low > high; }

    double low = HUGE_VAL, high = -HUGE_VAL, minPositive = HUGE_VAL;
};

/// An axis with its final range and ticks.
struct Scale
{
    /// 0 at `low` and 1 at `high`. Clamped, so that values far outside the range can still be drawn.
    [[nodiscard]] double share(double value) const;

    double low = 0, high = 1;
    std::vector<Tick> ticks{};
    view::Axis axis{};
};

/// Returns a scale with about @p tickCount ticks.
[[nodiscard]] Scale valueScale(const QTimeZone &zone, const view::Axis &axis, const Extent &extent, double tickCount);
[[nodiscard]] Scale timeScale(const Canvas &canvas, const view::Range &range, double width);
/// Band i spans from i to i + 1.
[[nodiscard]] Scale bandScale(const std::vector<std::string> &names, bool isReversed = false);

/// The area in which data is drawn, with one scale per direction.
struct Plot
{
    [[nodiscard]] QPointF at(double across, double up) const;
    [[nodiscard]] QRectF between(double left, double low, double right, double high) const;

    QRectF box;
    const Scale &x, &y;
};

/// Draws the axes and the grid, and returns the remaining part of @p area.
QRectF drawAxes(const Canvas &canvas, QRectF area, const Scale &x, const std::vector<Scale> &ys);

} // namespace mdash::drawing
