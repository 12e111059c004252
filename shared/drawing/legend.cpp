#include "drawing/legend.h"

#include <cmath>

namespace mdash::drawing {
namespace {

constexpr double legendLine = 18, swatchRoom = 20, legendColumn = 76, legendShare = 0.35;

void drawEntry(const Canvas &canvas, QRectF box, const QColor &colour, std::string_view text)
{
    canvas.painter.fillRect(QRectF(box.left(), box.center().y() - 2, 14, 4), colour);
    canvas.text(box.adjusted(swatchRoom, 0, 0, 0), text, {12, canvas.theme.token("text2")});
}

void drawSkipped(const Canvas &canvas, const QRectF &box, std::size_t count)
{
    if (count > 0)
        canvas.text(box, Canvas::tr("%1 more").arg(count).toStdString(), {12, canvas.theme.token("text3"), alignedRight});
}

void sortEntries(const view::Legend &legend, std::vector<LegendEntry> &entries)
{
    if (legend.sortBy == "name") {
        std::ranges::stable_sort(
            entries, [&](const auto &a, const auto &b) { return legend.sortDesc ? b < a : a < b; }, &LegendEntry::name);
        return;
    }
    const auto &columns = legend.columns;
    const auto column =
        static_cast<std::size_t>(std::ranges::find(columns, legend.sortBy, &view::Legend::LegendColumn::id) - columns.begin());
    std::ranges::stable_sort(entries, {}, [&](const LegendEntry &entry) {
        const double number = column < entry.numbers.size() ? entry.numbers[column] : NAN;
        return std::isnan(number) ? HUGE_VAL : legend.sortDesc ? -number : number;
    });
}

void putLargestFirst(const view::Legend &legend, std::vector<LegendEntry> &entries)
{
    if (legend.sortBy.empty() && legend.limit == 0)
        std::ranges::stable_sort(entries, std::greater(), &LegendEntry::magnitude);
}

void drawLegendTable(const Canvas &canvas, QRectF box, const view::Legend &legend, std::vector<LegendEntry> entries)
{
    const double width = std::min(legendColumn, box.width() / static_cast<double>(legend.columns.size() + 1));
    QRectF head = cut(box, Qt::TopEdge, legend.columns.empty() ? 0 : legendLine);
    for (std::size_t i = legend.columns.size(); i-- > 0;)
        canvas.text(cut(head, Qt::RightEdge, width), legend.columns[i].title, {11, canvas.theme.token("text3"), alignedRight});
    if (box.height() < legendLine * static_cast<double>(entries.size()) - 1)
        putLargestFirst(legend, entries);
    for (std::size_t left = entries.size(); const LegendEntry &entry : entries) {
        QRectF row = cut(box, Qt::TopEdge, legendLine);
        if ((left > 1 && box.height() < legendLine - 1) || (legend.limit > 0 && entries.size() - left == legend.limit))
            return drawSkipped(canvas, row, left);
        --left;
        for (std::size_t i = entry.values.size(); i-- > 0;)
            canvas.text(cut(row, Qt::RightEdge, width), entry.values[i], {.align = alignedRight});
        drawEntry(canvas, row, entry.colour, entry.name);
    }
}

/// The box and text of each entry that fits. The first always does.
std::vector<std::pair<QRectF, std::string>> layOutLegendList(const QRectF &area, const view::Legend &legend,
                                                             const std::vector<LegendEntry> &entries)
{
    std::vector<std::pair<QRectF, std::string>> placed;
    QPointF at;
    for (const LegendEntry &entry : entries) {
        if (legend.limit > 0 && placed.size() == legend.limit)
            break;
        std::string text = entry.name;
        for (std::size_t i = 0; i < std::min(entry.values.size(), legend.columns.size()); ++i)
            text += "  " + legend.columns[i].title + ": " + entry.values[i];
        const bool isLastLine = at.y() + 2 * legendLine > area.height() * legendShare;
        const double remaining = area.width() - ((isLastLine || legend.limit > 0) && &entry != &entries.back() ? legendColumn : 0);
        const double width = std::min(swatchRoom + textWidth(text), remaining);
        if (at.x() + width > remaining) {
            if (isLastLine)
                break;
            at = {0, at.y() + legendLine};
        }
        placed.emplace_back(QRectF(at, QSizeF(width, legendLine)), std::move(text));
        at.rx() += width + 14;
    }
    return placed;
}

void drawLegendList(const Canvas &canvas, QRectF &area, const view::Legend &legend, std::vector<LegendEntry> entries)
{
    auto placed = layOutLegendList(area, legend, entries);
    if (placed.size() < entries.size()) {
        putLargestFirst(legend, entries);
        placed = layOutLegendList(area, legend, entries);
    }
    QRectF box = cut(area, Qt::BottomEdge, placed.back().first.bottom());
    for (std::size_t i = 0; i < placed.size(); ++i)
        drawEntry(canvas, placed[i].first.translated(box.topLeft()), entries[i].colour, placed[i].second);
    drawSkipped(canvas, cut(box, Qt::BottomEdge, legendLine), entries.size() - placed.size());
}

} // namespace

double magnitudeOf(const view::Numbers &values)
{
    double largest = 0;
    for (const double value : values) {
        if (std::isfinite(value))
            largest = std::max(largest, std::abs(value));
    }
    return largest;
}

QRectF cutSideLegend(QRectF &area, const view::Legend &legend, double wanted)
{
    const double width = legend.widthShare ? *legend.widthShare * area.width() : legend.width > 0 ? *legend.width : wanted;
    return cut(area, Qt::RightEdge, std::min(width, area.width() * 0.55)).adjusted(10, 0, 0, 0);
}

void drawLegend(const Canvas &canvas, QRectF &area, const view::Legend &legend, std::vector<LegendEntry> entries)
{
    if (!legend.shown || entries.empty())
        return;
    sortEntries(legend, entries);
    if (legend.placement == "right") {
        const auto longest = std::ranges::max_element(entries, {}, [](const LegendEntry &each) { return each.name.size(); });
        const double wanted = 2 * swatchRoom + textWidth(longest->name) + legendColumn * static_cast<double>(legend.columns.size());
        drawLegendTable(canvas, cutSideLegend(area, legend, wanted), legend, entries);
    } else if (legend.mode == "table") {
        const double wanted = legendLine * static_cast<double>(entries.size() + (legend.columns.empty() ? 0 : 1));
        drawLegendTable(canvas, cut(area, Qt::BottomEdge, std::min(wanted, area.height() * legendShare)), legend, entries);
    } else {
        drawLegendList(canvas, area, legend, entries);
    }
}

void drawKey(const Canvas &canvas, QRectF &area, const view::Legend &legend, const std::vector<view::LegendItem> &items)
{
    std::vector<LegendEntry> entries;
    for (const view::LegendItem &item : items)
        entries.push_back({item.name, canvas.theme.fill(item.colour), item.texts, 0, item.numbers});
    drawLegend(canvas, area, legend, entries);
}

} // namespace mdash::drawing
