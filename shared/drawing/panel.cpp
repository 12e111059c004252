#include "drawing/panel.h"

#include "base/utf8.h"
#include "drawing/bodies.h"

namespace mdash::drawing {

RowCounts rowsOf(const view::Body &body, double height)
{
    if (const auto *logs = std::get_if<view::LogsBody>(&body))
        return {static_cast<int>(logs->lines.size()), static_cast<int>(height / logRow)};
    const auto *table = std::get_if<view::TableBody>(&body);
    if (!table)
        return {};
    const int fixedRows = (table->showHeader ? 1 : 0) + (table->footer.empty() ? 0 : 1);
    return {static_cast<int>(table->rows.size()), std::max(1, static_cast<int>((height - tableNote) / tableRow) - fixedRows)};
}

QStringList warningsIn(const std::vector<Notice> &notices)
{
    QStringList warnings;
    for (const Notice &notice : notices) {
        if (notice.severity != "info")
            warnings.append(notice.text);
    }
    return warnings;
}

void drawPanel(const Canvas &canvas, QRectF area, const PanelView &view, bool hasFrame)
{
    const Clip clip(canvas, area);
    const QColor quiet = canvas.theme.token("text3");
    if (hasFrame) {
        canvas.painter.setPen(canvas.theme.token("borderSubtle"));
        canvas.painter.setBrush(canvas.theme.token("surface"));
        canvas.painter.drawRoundedRect(area.adjusted(0.5, 0.5, -0.5, -0.5), 4, 4);
    }
    area -= untitledMargins;
    if (!view.title.empty()) {
        area.adjust(0, -6, 0, 0);
        QRectF head = cut(area, Qt::TopEdge, 28);
        canvas.text(cut(head, Qt::RightEdge, std::min(textWidth(view.timeInfo.toStdString()), head.width() / 2)),
                    view.timeInfo.toStdString(), {12, quiet});
        canvas.text(head, view.title, {.size = 13, .isBold = true});
    }
    const bool isEmpty = std::holds_alternative<std::monostate>(view.body) || view.state == view::PanelState::NoData;
    if (view.error && isEmpty)
        return canvas.message(area, view.error->message, canvas.theme.ink("red"));
    constexpr double warningHeight = 16;
    const QStringList warnings = (view.error ? QStringList{view.error->message} : QStringList()) + warningsIn(view.notices);
    const auto lines = std::min(warnings.size(), std::max<qsizetype>(1, static_cast<qsizetype>(area.height() / 2 / warningHeight)));
    QRectF foot = cut(area, Qt::BottomEdge, static_cast<double>(lines) * warningHeight);
    for (const QString &warning : warnings.first(lines))
        canvas.text(cut(foot, Qt::TopEdge, warningHeight), warning.toStdString(), {11, canvas.theme.ink("orange")});
    if (isEmpty)
        return canvas.message(area, view.noValue.empty() ? Canvas::tr("No data") : fromUtf8(view.noValue), quiet);
    if (area.isEmpty())
        return;
    std::visit(
        [&](const auto &body) {
            if constexpr (requires { drawBody(canvas, area, body); })
                drawBody(canvas, area, body);
            else
                canvas.message(area, Canvas::tr("This list is shown in the browser only."), quiet);
        },
        view.body);
}

} // namespace mdash::drawing
