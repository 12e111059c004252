#include "widgets/paneldrawing.h"

#include "base/utf8.h"
#include "drawing/panel.h"
#include "models/texts.h"
#include "widgets/colours.h"
#include "widgets/freshness.h"

#include <QScrollBar>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

/// The first values as text, for screen readers and the tooltip.
QStringList valuesInWords(const view::Body &body)
{
    constexpr qsizetype limit = 20;
    QStringList lines;
    const auto add = [&lines](const auto &items, const auto &textOf) {
        for (auto item = items.begin(); item != items.end() && lines.size() < limit; ++item)
            lines.append(fromUtf8(textOf(*item)).left(200));
    };
    if (const auto *stats = std::get_if<view::StatsBody>(&body))
        add(stats->items, [](const view::StatItem &item) { return item.name + ": " + item.prefix + item.text + item.suffix; });
    if (const auto *slices = std::get_if<view::SlicesBody>(&body))
        add(slices->items, [](const view::Slice &slice) { return slice.name + ": " + slice.text; });
    if (const auto *logs = std::get_if<view::LogsBody>(&body))
        add(logs->lines, [](const view::LogLine &line) { return line.text; });
    if (const auto *text = std::get_if<view::TextBody>(&body))
        lines.append(fromUtf8(text->plain).left(2'000));
    if (const auto *table = std::get_if<view::TableBody>(&body)) {
        add(table->rows, [](const std::vector<view::Cell> &cells) {
            std::string row;
            for (const view::Cell &cell : cells)
                row += (row.empty() ? "" : ", ") + cell.text;
            return row;
        });
    }
    return lines;
}

} // namespace

PanelDrawing::PanelDrawing(PanelView view, std::vector<view::Annotation> annotations, QWidget *parent)
    : QAbstractScrollArea(parent), m_view(std::move(view)), m_annotations(std::move(annotations))
{
    m_view.title.clear(); // the card shows these
    m_view.notices.clear();
    m_view.error.reset();
    setFrameShape(NoFrame);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    setAccessibleDescription(valuesInWords(m_view.body).join(u'\n'));
    if (std::holds_alternative<view::StatsBody>(m_view.body))
        setToolTip(plainTip(accessibleDescription()));
}

void PanelDrawing::paintEvent(QPaintEvent *)
{
    const auto drawOn = [this](QPaintDevice *device) {
        QPainter painter(device);
        painter.setFont(font());
        painter.setRenderHint(QPainter::Antialiasing);
        const drawing::Canvas canvas{painter, drawingTheme(palette()), QTimeZone::systemTimeZone(), m_annotations,
                                     static_cast<std::size_t>(verticalScrollBar()->value())};
        drawing::drawPanel(canvas, QRectF(viewport()->rect()).marginsAdded(drawing::untitledMargins), m_view, false);
    };
    if (freshnessOf(*this) != Freshness::Stale)
        return drawOn(viewport());
    // Stale values lose their threshold colours, as in the browser.
    QImage image(viewport()->size() * devicePixelRatio(), QImage::Format_RGB32);
    image.setDevicePixelRatio(devicePixelRatio());
    image.fill(palette().color(QPalette::Base));
    drawOn(&image);
    QPainter painter(viewport());
    painter.setOpacity(0.6);
    painter.drawImage(0, 0, image.convertToFormat(QImage::Format_Grayscale8));
}

void PanelDrawing::resizeEvent(QResizeEvent *)
{
    const auto [all, fitting] = drawing::rowsOf(m_view.body, viewport()->height());
    verticalScrollBar()->setRange(0, std::max(0, all - fitting));
    verticalScrollBar()->setPageStep(fitting);
    setFocusPolicy(all > fitting ? Qt::StrongFocus : Qt::NoFocus);
}

} // namespace mdash::console

#include "moc_paneldrawing.cpp"
