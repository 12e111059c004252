#pragma once

#include "drawing/canvas.h"

namespace mdash::drawing {

inline constexpr double tableRow = 26, tableNote = 14, logRow = 18; // heights

// One overload for each kind of view::Body.
void drawBody(const Canvas &canvas, QRectF area, const view::TimeSeriesBody &body);
void drawBody(const Canvas &canvas, QRectF area, const view::TrendBody &body);
void drawBody(const Canvas &canvas, QRectF area, const view::StatsBody &body);
void drawBody(const Canvas &canvas, QRectF area, const view::TableBody &body);
void drawBody(const Canvas &canvas, QRectF area, const view::SlicesBody &body);
void drawBody(const Canvas &canvas, QRectF area, const view::HeatmapBody &body);
void drawBody(const Canvas &canvas, QRectF area, const view::BarsBody &body);
void drawBody(const Canvas &canvas, QRectF area, const view::SpansBody &body);
void drawBody(const Canvas &canvas, QRectF area, const view::LogsBody &body);
void drawBody(const Canvas &canvas, QRectF area, const view::TextBody &body);
void drawBody(const Canvas &canvas, QRectF area, const view::XyBody &body);
void drawBody(const Canvas &canvas, QRectF area, const view::MapBody &body);
void drawBody(const Canvas &canvas, QRectF area, const view::GraphBody &body);
void drawBody(const Canvas &canvas, QRectF area, const view::CanvasBody &body);

/// Draws @p values across the whole of @p area, without axes.
void drawSparkline(const Canvas &canvas, const QRectF &area, const view::Numbers &values, const QColor &colour);
void drawSparkline(const Canvas &canvas, const QRectF &area, const view::Series &series);
/// Draws a gauge without its name and value, and returns the box for the value.
QRectF drawDial(const Canvas &canvas, QRectF box, const view::StatsBody &body, const view::StatItem &item);

} // namespace mdash::drawing
