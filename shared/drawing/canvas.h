#pragma once

#include "api/views/viewstream.h"
#include "drawing/theme.h"

#include <QCoreApplication>
#include <QPainter>
#include <QTimeZone>

namespace mdash::drawing {

struct TextStyle
{
    double size = 12; // pixels
    QColor colour{}; // unset uses the theme's colour
    Qt::Alignment align = Qt::AlignLeft | Qt::AlignVCenter;
    bool isBold = false;
};

inline constexpr Qt::Alignment alignedRight = Qt::AlignRight | Qt::AlignVCenter;
/// Converts `left`, `center` or `right`.
[[nodiscard]] Qt::Alignment alignmentNamed(std::string_view name);
[[nodiscard]] QFont fontOf(const TextStyle &style);
[[nodiscard]] double textWidth(std::string_view text, const TextStyle &style = {});
/// @p dash is in pixels.
[[nodiscard]] QPen strokeOf(const QBrush &brush, double width, const std::vector<double> &dash = {});

/// Removes a strip of @p size from @p area and returns the strip.
QRectF cut(QRectF &area, Qt::Edge edge, double size);

/// The drawing surface. Coordinates are in page pixels.
struct Canvas
{
    /// Draws one line, elided to fit.
    void text(const QRectF &box, std::string_view words, const TextStyle &style = {}) const;
    /// Draws wrapped, centred text.
    void message(const QRectF &box, const QString &words, const QColor &colour) const;
    void line(const QPolygonF &points, const QPen &pen) const;
    void area(const QPolygonF &outline, const QBrush &brush) const;

    QPainter &painter;
    Theme theme;
    QTimeZone zone;
    std::vector<view::Annotation> annotations{}; // of the panel being drawn
    std::size_t firstRow = 0; // scroll position of a table or log
    DateFormats dateFormats{};

    Q_DECLARE_TR_FUNCTIONS(Canvas)
};

/// Clips drawing to a box during its lifetime, and then restores the painter.
class Clip
{
public:
    Clip(const Canvas &canvas, const QRectF &box);
    ~Clip() { m_painter.restore(); }
    Q_DISABLE_COPY_MOVE(Clip)

private:
    QPainter &m_painter;
};

} // namespace mdash::drawing
