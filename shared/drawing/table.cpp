#include "drawing/bodies.h"

#include <numeric>

namespace mdash::drawing {
namespace {

using Cells = std::vector<view::Cell>;
constexpr double cellPadding = 6;

/// Returns at most @p limit rows after the first @p skipped. The server has sorted them.
std::vector<const Cells *> firstRows(const view::TableBody &body, std::size_t skipped, std::size_t limit)
{
    std::vector<const Cells *> rows;
    for (const Cells &row : body.rows)
        rows.push_back(&row);
    rows.erase(rows.begin(), rows.begin() + static_cast<std::ptrdiff_t>(std::min(rows.size(), skipped)));
    rows.resize(std::min(rows.size(), limit));
    return rows;
}

std::string wordsOfMarkup(const std::vector<view::TextNode> &nodes)
{
    std::string words;
    for (const view::TextNode &node : nodes)
        words += node.text + wordsOfMarkup(node.children);
    return words;
}

std::string shownTextOf(const view::Cell &cell, const view::TableColumn &column)
{
    if (column.showsLinks && !cell.links.empty()) {
        std::string titles;
        for (const view::Link &link : cell.links)
            titles += (titles.empty() ? "" : " · ") + link.text;
        return titles;
    }
    if (cell.ratio && column.gaugeValue == "hidden")
        return {};
    return cell.markup.empty() ? cell.text : wordsOfMarkup(cell.markup);
}

double widestWordOf(const std::string &text)
{
    double widest = 0;
    for (const QString &word : QString::fromStdString(text).split(u' '))
        widest = std::max(widest, textWidth(word.toStdString()));
    return widest;
}

/// Wraps its texts, so that no digit of a total is lost, and removes its space from @p area.
void drawTableFooter(const Canvas &canvas, QRectF &area, const view::TableBody &body, const std::vector<double> &widths)
{
    canvas.painter.setFont(fontOf({}));
    canvas.painter.setPen(canvas.theme.token("text"));
    QTextOption option;
    option.setWrapMode(QTextOption::WrapAtWordBoundaryOrAnywhere);
    const auto textOf = [&](std::size_t at) { return widths[at] > 0 ? QString::fromStdString(body.footer[at].text) : QString(); };
    const std::size_t count = std::min(body.footer.size(), widths.size());
    double height = 0;
    for (std::size_t i = 0; i < count; ++i)
        height =
            std::max({height, tableRow,
                      canvas.painter.boundingRect({0, 0, widths[i] - 2 * cellPadding, area.height()}, textOf(i), option).height() + 6});
    QRectF foot = cut(area, Qt::BottomEdge, height);
    canvas.painter.fillRect(cut(foot, Qt::TopEdge, 1), canvas.theme.token("borderControl"));
    for (std::size_t i = 0; i < count && foot.width() >= widths[i] - 1; ++i) {
        option.setAlignment(alignmentNamed(body.columns[i].align) | Qt::AlignVCenter);
        canvas.painter.drawText(cut(foot, Qt::LeftEdge, widths[i]).adjusted(cellPadding, 0, -cellPadding, 0), textOf(i), option);
    }
}

std::vector<double> columnWidths(const view::TableBody &body, const std::vector<const Cells *> &rows, double remaining)
{
    constexpr double narrowest = 48, maxWidth = 400;
    std::vector<double> widths;
    double ofFigures = 0, texts = 0;
    for (const view::TableColumn &column : body.columns) {
        const std::size_t at = widths.size();
        double width = std::max({narrowest, textWidth(column.name), at < body.footer.size() ? widestWordOf(body.footer[at].text) : 0});
        for (const Cells *row : rows)
            width = std::max(width, textWidth(shownTextOf(row->at(at), column)));
        widths.push_back(column.width.value_or(std::min(width, maxWidth) + 2 * cellPadding));
        ofFigures += column.type == "string" ? 0 : widths.back();
        texts += column.type == "string" ? 1 : 0;
    }
    // Texts are left out, from the right, and shortened before figures, which say nothing once they are cut. One stays to name the rows.
    for (std::size_t i = widths.size(); i-- > 0 && texts > 1 && ofFigures + texts * narrowest > remaining;) {
        if (body.columns[i].type == "string") {
            widths[i] = 0;
            --texts;
        }
    }
    const double all = std::accumulate(widths.begin(), widths.end(), 0.0), least = ofFigures + texts * narrowest;
    for (std::size_t i = 0; i < widths.size(); ++i) {
        if (widths[i] <= 0)
            continue;
        if (all <= remaining || least > remaining)
            widths[i] = std::max(narrowest, widths[i] * remaining / all);
        else if (body.columns[i].type == "string")
            widths[i] = narrowest + (widths[i] - narrowest) * (remaining - least) / (all - least);
    }
    return widths;
}

void noteOmittedColumns(const Canvas &canvas, QRectF &area, std::vector<double> widths)
{
    const auto leftOut = std::ranges::count(widths, 0.0);
    std::erase(widths, 0.0);
    std::partial_sum(widths.begin(), widths.end(), widths.begin());
    const auto whole = std::ranges::upper_bound(widths, area.width() + 1) - widths.begin(), all = std::ssize(widths) + leftOut;
    if (whole < all)
        canvas.text(cut(area, Qt::BottomEdge, tableNote), Canvas::tr("%1 of %2 columns").arg(whole).arg(all).toStdString(),
                    {11, canvas.theme.token("text3"), alignedRight});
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
    if (!cell.spark.empty()) {
        view::Series series = column.sparkStyle.value_or(view::Series{.fill = 0.15, .points = "never"});
        series.values = cell.spark;
        series.colour = cell.colour;
        drawSparkline(canvas, cut(box, Qt::LeftEdge, box.width() * (cell.text.empty() ? 1 : 0.7)), series);
    }
    const QColor plain = column.gaugeValue == "text" ? canvas.theme.token("text") : ink;
    canvas.text(box, shownTextOf(cell, column),
                {12, cell.background.empty() ? plain : canvas.theme.on(cell.background), alignmentNamed(column.align) | Qt::AlignVCenter});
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
    const QRectF head = cut(area, Qt::TopEdge, body.showHeader ? tableRow : 0);
    const auto widths =
        columnWidths(body, firstRows(body, canvas.firstRow, static_cast<std::size_t>(area.height() / tableRow)), area.width());
    noteOmittedColumns(canvas, area, widths);
    drawTableFooter(canvas, area, body, widths);
    const QRectF note = cut(area, Qt::BottomEdge, static_cast<double>(body.total) * tableRow > area.height() ? tableNote : 0);
    const auto rows = firstRows(body, canvas.firstRow, static_cast<std::size_t>(area.height() / tableRow));
    const auto drawRow = [&](QRectF box, const Cells &cells, std::string_view rule) {
        if (box.isEmpty())
            return;
        canvas.painter.fillRect(cut(box, Qt::BottomEdge, 1), canvas.theme.token(rule));
        for (std::size_t i = 0; i < std::min(cells.size(), widths.size()) && !box.isEmpty(); ++i) {
            if (widths[i] > 0)
                drawCell(canvas, cut(box, Qt::LeftEdge, widths[i]), cells[i], body.columns[i]);
        }
    };
    Cells names;
    for (const view::TableColumn &column : body.columns)
        names.push_back({.text = column.name});
    drawRow(head, names, "borderControl");
    for (const Cells *row : rows)
        drawRow(cut(area, Qt::TopEdge, tableRow), *row, "borderSubtle");
    canvas.text(note, Canvas::tr("%1 of %2 rows").arg(rows.size()).arg(body.total).toStdString(),
                {11, canvas.theme.token("text3"), alignedRight});
}

} // namespace mdash::drawing
