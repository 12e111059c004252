#include "renderer/sheet.h"

#include "base/timeformat.h"
#include "base/timezone.h"
#include "drawing/panel.h"

#include <cmath>

namespace mdash::drawing {
namespace {

constexpr double gap = 8, gridRow = 30 + gap, gridColumns = 24, headerHeight = 52;

} // namespace

Sheet::Sheet(const RenderRequest &request, const DashboardContent &content) : m_request(request), m_content(content)
{
    const double column = (request.width - gap) / gridColumns, top = request.hasHeader ? headerHeight : gap;
    m_height = request.panelId ? request.height : top;
    for (const view::Placed &place : content.dashboard.layout) {
        if (request.panelId) {
            if (place.id == request.panelId && content.viewOf(place) && m_boxes.empty())
                m_boxes.emplace_back(QRectF(0, 0, request.width, request.height), &place);
        } else if (place.h > 0) {
            const QRectF box(QPointF(std::round(place.x * column) + gap, top + place.y * gridRow),
                             QPointF(std::round((place.x + place.w) * column), top + (place.y + place.h) * gridRow - gap));
            m_boxes.emplace_back(box, &place);
            m_height = std::max(m_height, box.bottom() + gap);
        }
    }
}

double Sheet::pageEnd(double top, double pageHeight) const
{
    std::optional<double> best;
    for (const auto &[box, place] : m_boxes) {
        const double end = box.bottom() + gap;
        const auto isCut = [end](const auto &other) { return other.first.top() < end && other.first.bottom() > end; };
        if (place->type != "row" && end > best.value_or(top) && end <= top + pageHeight && std::ranges::none_of(m_boxes, isCut))
            best = end;
    }
    return top + pageHeight >= m_height ? m_height : best.value_or(top + pageHeight);
}

Canvas Sheet::canvasOn(QPainter &painter) const
{
    const std::string &own = m_content.dashboard.timezone;
    const auto zone = parseDashboardZone(own.empty() || own == "browser" ? m_request.zone : own);
    painter.setRenderHint(QPainter::Antialiasing);
    return {.painter = painter,
            .theme = Theme(m_request.theme),
            .zone = zone.value_or(QTimeZone::utc()),
            .dateFormats = m_content.dashboard.dateFormats};
}

void Sheet::drawHeader(const Canvas &canvas) const
{
    const view::DashboardLine &dashboard = m_content.dashboard;
    const std::string pattern = canvas.dateFormats.fullDate.empty() ? "YYYY-MM-DD HH:mm" : canvas.dateFormats.fullDate;
    const auto time = [&](qint64 at) { return QString::fromStdString(formatTimePattern(TimePoint(Millis(at)), canvas.zone, pattern)); };
    std::string facts = Canvas::tr("%1 to %2 (%3)")
                            .arg(time(dashboard.range.from), time(dashboard.range.to), QString::fromUtf8(canvas.zone.id()))
                            .toStdString();
    for (const auto &[name, variable] : m_content.variables) {
        if (variable.hide == 2)
            continue;
        std::string lead = "  ·  " + (variable.label.empty() ? name : variable.label) + ": ";
        for (const std::string &text : variable.current.text)
            facts += std::exchange(lead, ", ") + text;
    }
    QRectF box(gap, 4, m_request.width - 2 * gap, headerHeight - gap);
    QRectF head = cut(box, Qt::TopEdge, 26);
    const std::string warnings = warningsIn(dashboard.notices).join(u' ').toStdString();
    canvas.text(cut(head, Qt::RightEdge, warnings.empty() ? 0 : head.width() * 0.6), warnings,
                {11, canvas.theme.ink("orange"), alignedRight});
    canvas.text(head, dashboard.title, {.size = 18, .isBold = true});
    canvas.text(box, facts, {12, canvas.theme.token("text2")});
}

void Sheet::draw(Canvas canvas, double top, double bottom) const
{
    const QRectF page(0, 0, m_request.width, bottom - top);
    const Clip clip(canvas, page);
    canvas.painter.fillRect(page, canvas.theme.token("canvas"));
    canvas.painter.translate(0, -top);
    if (m_request.hasHeader && !m_request.panelId && top < headerHeight)
        drawHeader(canvas);
    for (const auto &[box, place] : m_boxes) {
        if (box.bottom() <= top || box.top() >= bottom)
            continue;
        canvas.annotations = m_content.annotations;
        std::erase_if(canvas.annotations,
                      [id = place->id](const auto &mark) { return !mark.panels.empty() && std::ranges::count(mark.panels, id) == 0; });
        if (const PanelView *view = m_content.viewOf(*place))
            drawPanel(canvas, box, *view, !place->transparent);
        else if (place->type != "row")
            canvas.message(box, Canvas::tr("Not rendered: the dashboard has too many panels for one image."), canvas.theme.token("text3"));
        else if (!place->tab || place->collapsed != true)
            canvas.text(box, (place->collapsed == true ? "▸ " : "") + place->title, {.size = 14, .isBold = true});
    }
}

} // namespace mdash::drawing
