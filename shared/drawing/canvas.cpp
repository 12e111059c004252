#include "drawing/canvas.h"

#include "base/utf8.h"

#include <QPaintEngine>

namespace mdash::drawing {
namespace {

QString oneLine(std::string_view text)
{
    constexpr std::size_t maxLength = 2'000; // bytes; more than fits on any line
    return fromUtf8(text.substr(0, maxLength)).replace(u'\n', u' ');
}

} // namespace

Qt::Alignment alignmentNamed(std::string_view name)
{
    return name == "right" ? Qt::AlignRight : name == "center" ? Qt::AlignHCenter : Qt::AlignLeft;
}

QFont fontOf(const TextStyle &style)
{
    QFont font;
    font.setPixelSize(static_cast<int>(std::clamp(style.size, 1.0, 400.0)));
    font.setBold(style.isBold);
    font.setHintingPreference(QFont::PreferVerticalHinting); // keeps text widths the same at any scale
    font.setStyleStrategy(QFont::NoSubpixelAntialias);
    return font;
}

double textWidth(std::string_view text, const TextStyle &style)
{
    return QFontMetricsF(fontOf(style)).horizontalAdvance(oneLine(text)) + 1;
}

QPen strokeOf(const QBrush &brush, double width, const std::vector<double> &dash)
{
    if (width <= 0)
        return Qt::NoPen;
    QPen pen(brush, width, Qt::SolidLine, Qt::FlatCap);
    if (dash.size() >= 2)
        pen.setDashPattern({std::max(dash[0] / width, 1.0), std::max(dash[1] / width, 1.0)});
    return pen;
}

QRectF cut(QRectF &area, Qt::Edge edge, double size)
{
    QRectF strip = area;
    size = std::max(0.0, std::min(size, edge == Qt::TopEdge || edge == Qt::BottomEdge ? area.height() : area.width()));
    if (edge == Qt::TopEdge) {
        strip.setHeight(size);
        area.setTop(strip.bottom());
    } else if (edge == Qt::LeftEdge) {
        strip.setWidth(size);
        area.setLeft(strip.right());
    } else if (edge == Qt::BottomEdge) {
        area.setHeight(area.height() - size);
        strip.setTop(area.bottom());
    } else {
        area.setWidth(area.width() - size);
        strip.setLeft(area.right());
    }
    return strip;
}

void Canvas::text(const QRectF &box, std::string_view words, const TextStyle &style) const
{
    if (words.empty() || box.isEmpty())
        return;
    const QFont font = fontOf(style);
    painter.setFont(font);
    painter.setPen(style.colour.isValid() ? style.colour : theme.token("text"));
    painter.drawText(box, style.align.toInt() | Qt::TextDontClip,
                     QFontMetricsF(font).elidedText(oneLine(words), Qt::ElideRight, box.width()));
}

void Canvas::message(const QRectF &box, const QString &words, const QColor &colour) const
{
    painter.setFont(fontOf({13}));
    painter.setPen(colour);
    painter.drawText(box, words, QTextOption(Qt::AlignCenter));
}

void Canvas::line(const QPolygonF &points, const QPen &pen) const
{
    painter.setPen(pen);
    if (pen.style() != Qt::SolidLine || painter.paintEngine()->type() != QPaintEngine::Raster)
        return painter.drawPolyline(points);
    // Qt fills a wide polyline as one outline, which takes time quadratic in the number of its crossings.
    for (qsizetype i = 1; i < points.size(); ++i)
        painter.drawLine(points[i - 1], points[i]);
}

void Canvas::area(const QPolygonF &outline, const QBrush &brush) const
{
    painter.setRenderHint(QPainter::Antialiasing, false); // the line drawn on top covers the edge
    painter.setPen(Qt::NoPen);
    painter.setBrush(brush);
    painter.drawPolygon(outline);
    painter.setRenderHint(QPainter::Antialiasing);
}

Clip::Clip(const Canvas &canvas, const QRectF &box) : m_painter(canvas.painter)
{
    m_painter.save();
    m_painter.setClipRect(box.toAlignedRect(), Qt::IntersectClip);
}

} // namespace mdash::drawing
