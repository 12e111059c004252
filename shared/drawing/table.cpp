#include "drawing/bodies.h"

#include <numeric>

namespace mdash::drawing {
namespace {

using Cells = std::vector<view::Cell>;
constexpr double cellPadding = 6;

/// Returns at most @p limit rows in table order, after the first @p skipped.
std::vector<const Cells *> firstRows(const view::TableBody &body, std::size_t skipped, std::size_t limit)
{
    std::vector<const Cells *> rows;
    for (const Cells &row : body.rows)
        rows.push_back(&row);
    if (body.sort) {
        std::ranges::stable_sort(rows, [&](const Cells *a, const Cells *b) {
            const view::Cell &first = (body.sort->desc ? b : a)->at(body.sort->column),
                             &second = (body.sort->desc ? a : b)->at(body.sort->column);
            return std::tie(first.value, first.text) < std::tie(second.value, second.text);
        });
    }
    rows.erase(rows.begin(), rows.begin() + static_cast<std::ptrdiff_t>(std::min(rows.size(), skipped)));
    rows.resize(std::min(rows.size(), limit));
    return rows;
}

std::vector<double> columnWidths(const view::TableBody &body, const std::vector<const Cells *> &rows, double remaining)
{
    constexpr double narrowest = 48, maxWidth = 400;
    std::vector<double> widths;
    for (const view::TableColumn &column : body.columns) {
        double width = std::max(narrowest, textWidth(column.name));
        for (const Cells *row : rows)
            width = std::max(width, textWidth(row->at(widths.size()).text));
        widths.push_back(column.width.value_or(std::min(width, maxWidth) + 2 * cellPadding));
    }
    const double stretch = remaining / std::accumulate(widths.begin(), widths.end(), 0.0);
    for (double &width : widths)
        width = std::max(narrowest, width * stretch);
    return widths;
}

void drawPills(const Canvas &canvas, QRectF box, const std::vector<view::Pill> &pills)
{
    for (const view::Pill &pill : pills) {
        const TextStyle style{11, canvas.theme.on(pill.colour), Qt::AlignCenter};
        const QRectF own = cut(box, Qt::LeftEdge, textWidth(pill.text, style) + 2 * cellPadding);
        canvas.painter.setPen(Qt::NoPen);
        canvas.painter.setBrush(canvas.theme.fill(pill.colour));
        canvas.painter.drawRoundedRect(own, 4, 4);
        canvas.text(own, pill.text, style);
        cut(box, Qt::LeftEdge, 4);
    }
}

void drawCell(const Canvas &canvas, QRectF box, const view::Cell &cell, const view::TableColumn &column)
{
    if (!cell.pills.empty())
        return drawPills(canvas, box.adjusted(cellPadding, 3, -cellPadding, -3), cell.pills);
    const QColor ink = canvas.theme.ink(cell.colour == "transparent" ? "text" : cell.colour);
    if (!cell.background.empty())
        canvas.painter.fillRect(box, canvas.theme.fill(cell.background));
    box.adjust(cellPadding, 4, -cellPadding, -4);
    if (cell.ratio)
        canvas.painter.fillRect(QRectF(box.topLeft(), QSizeF(box.width() * *cell.ratio, box.height())), faded(ink, 0.25));
    if (!cell.spark.empty())
        drawSparkline(canvas, cut(box, Qt::LeftEdge, box.width() * (cell.text.empty() ? 1 : 0.7)), cell.spark, ink);
    canvas.text(box, cell.text,
                {12, cell.background.empty() ? ink : canvas.theme.on(cell.background), alignmentNamed(column.align) | Qt::AlignVCenter});
}

} // namespace

void drawBody(const Canvas &canvas, QRectF area, const view::TableBody &body)
{
    if (body.frame < body.frames.size()) {
        const QString which = Canvas::tr("Frame %1 of %2: %3")
                                  .arg(body.frame + 1)
                                  .arg(body.frames.size())
                                  .arg(QString::fromStdString(body.frames[body.frame]));
        canvas.text(cut(area, Qt::BottomEdge, 16), which.toStdString(), {11, canvas.theme.ink("orange")});
    }
    const QRectF head = cut(area, Qt::TopEdge, body.showHeader ? tableRow : 0),
                 foot = cut(area, Qt::BottomEdge, body.footer.empty() ? 0 : tableRow);
    const QRectF note = cut(area, Qt::BottomEdge, static_cast<double>(body.total) * tableRow > area.height() ? tableNote : 0);
    const auto rows = firstRows(body, canvas.firstRow, static_cast<std::size_t>(area.height() / tableRow));
    const auto widths = columnWidths(body, rows, area.width());
    const auto drawRow = [&](QRectF box, const Cells &cells, std::string_view rule) {
        if (box.isEmpty())
            return;
        canvas.painter.fillRect(cut(box, Qt::BottomEdge, 1), canvas.theme.token(rule));
        for (std::size_t i = 0; i < std::min(cells.size(), widths.size()) && !box.isEmpty(); ++i)
            drawCell(canvas, cut(box, Qt::LeftEdge, widths[i]), cells[i], body.columns[i]);
    };
    Cells names;
    for (const view::TableColumn &column : body.columns)
        names.push_back({.text = column.name});
    drawRow(head, names, "borderControl");
    for (const Cells *row : rows)
        drawRow(cut(area, Qt::TopEdge, tableRow), *row, "borderSubtle");
    drawRow(foot, body.footer, "borderControl");
    canvas.text(note, Canvas::tr("%1 of %2 rows").arg(rows.size()).arg(body.total).toStdString(),
                {11, canvas.theme.token("text3"), alignedRight});
}

} // namespace mdash::drawing
