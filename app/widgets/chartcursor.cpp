#include "widgets/chartcursor.h"

#include "models/texts.h"
#include "widgets/chartvalues.h"
#include "widgets/colours.h"
#include "widgets/emptystate.h"
#include "widgets/freshness.h"
#include "widgets/icons.h"

#include <QKeyEvent>
#include <QPainter>
#include <QToolButton>

#include <cmath>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

ChartCursor::ChartCursor(const ChartContent &content, std::function<QRectF()> plotArea, QWidget *canvas)
    : QWidget(canvas), m_content(content), m_plotArea(std::move(plotArea)), m_reset(new QToolButton(this))
{
    setMouseTracking(true);
    setFocusPolicy(Qt::StrongFocus);
    setAccessibleName(tr("Chart values"));
    m_reset->setIcon(icon(u"zoom-out"_s));
    m_reset->setText(Chart::tr("Reset zoom"));
    m_reset->setToolTip(m_reset->text());
    m_reset->hide();
    connect(m_reset, &QToolButton::clicked, this, [this] { Q_EMIT zoomRequested(0, 0); });
    canvas->installEventFilter(this);
}

void ChartCursor::follow(bool isZoomed)
{
    m_reset->setVisible(isZoomed);
    showTime(m_time);
}

bool ChartCursor::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::Resize) {
        resize(static_cast<QResizeEvent *>(event)->size());
        m_reset->setGeometry(width() - 26, 0, 26, 26);
    }
    return QWidget::eventFilter(watched, event);
}

qint64 ChartCursor::timeAt(double x) const
{
    const QRectF area = m_plotArea();
    const double share = std::clamp((x - area.left()) / std::max(1.0, area.width()), 0.0, 1.0);
    return m_content.from + std::llround(share * static_cast<double>(m_content.to - m_content.from));
}

double ChartCursor::placeOf(qint64 time) const
{
    const QRectF area = m_plotArea();
    return area.left() + area.width() * static_cast<double>(time - m_content.from) /
                             static_cast<double>(std::max<qint64>(1, m_content.to - m_content.from));
}

/// Returns the time, the values of the first @p maxLines lines, and the number of omitted lines.
QStringList ChartCursor::readOut(qint64 time, std::size_t maxLines) const
{
    QStringList texts{timeText(time)};
    const double connectivity = static_cast<double>(m_content.to - m_content.from) / 10;
    for (std::size_t i = 0; i < std::min(maxLines, m_content.lines.size()); ++i) {
        const auto near = pointNear(m_content.lines[i], static_cast<double>(time));
        const bool isNear = near && std::abs(near->x() - static_cast<double>(time)) <= connectivity;
        texts.append(
            u"%1: %2"_s.arg(m_content.lines[i].name, chartValueText(m_content, m_content.lines[i], isNear ? near->y() : double{NAN})));
    }
    if (m_content.lines.size() > maxLines)
        texts.append(tr("and %1 more").arg(m_content.lines.size() - maxLines));
    return texts;
}

void ChartCursor::point(std::optional<qint64> time)
{
    showTime(time);
    Q_EMIT pointed(time);
}

void ChartCursor::showTime(std::optional<qint64> time)
{
    m_time = time && *time >= m_content.from && *time <= m_content.to ? time : std::nullopt;
    setAccessibleDescription(m_time ? readOut(*m_time, 20).join(u"; "_s) : parentWidget()->accessibleDescription());
    update();
}

void ChartCursor::paintEvent(QPaintEvent *)
{
    if (m_content.lines.empty())
        paintEmptyState(*this, {}, {});
    QPainter painter(this);
    if (!m_content.lines.empty() && freshnessOf(*this) != Freshness::Fresh) {
        QColor overlay = palette().color(QPalette::Base);
        overlay.setAlphaF(0.5F);
        painter.fillRect(m_plotArea(), overlay);
    }
    if (hasFocus() && window()->testAttribute(Qt::WA_KeyboardFocusChange)) {
        painter.setPen(QPen(colour(palette(), u"focus"_s), 2));
        painter.drawRect(rect().adjusted(1, 1, -1, -1));
    }
    if (!m_time || m_content.lines.empty())
        return;
    const QRectF area = m_plotArea();
    const double x = placeOf(*m_time);
    if (m_dragStart) {
        QColor tint = colour(palette(), u"accent"_s);
        tint.setAlphaF(0.2F);
        painter.fillRect(QRectF(QPointF(placeOf(*m_dragStart), area.top()), QPointF(x, area.bottom())).normalized(), tint);
    }
    painter.setPen(QPen(colour(palette(), u"axisText"_s), 1, Qt::DashLine));
    painter.drawLine(QPointF(x, area.top()), QPointF(x, area.bottom()));
    paintReadOut(painter, *m_time);
}

void ChartCursor::paintReadOut(QPainter &painter, qint64 time) const
{
    constexpr int margin = 4, sample = 14;
    const QFontMetrics metrics = fontMetrics();
    const auto remaining = static_cast<std::size_t>(std::max(2, (height() - 3 * margin) / metrics.height() - 1));
    const std::size_t count = m_content.lines.size() > remaining ? remaining - 1 : m_content.lines.size();
    const QStringList texts = readOut(time, count);
    int wide = 0;
    for (const QString &text : texts)
        wide = std::clamp(metrics.horizontalAdvance(text) + 2, wide, std::max(wide, width() * 2 / 3));
    QRect box(0, margin, wide + sample + 2 * margin, static_cast<int>(texts.size()) * metrics.height() + 2 * margin);
    const auto x = static_cast<int>(placeOf(time));
    box.moveLeft(x + 8 + box.width() < width() ? x + 8 : std::max(0, x - 8 - box.width()));
    painter.setPen(colour(palette(), u"border"_s));
    painter.setBrush(colour(palette(), u"raised"_s));
    painter.drawRect(box);
    painter.setPen(palette().color(QPalette::Text));
    QRect row(box.left() + margin + sample, box.top() + margin, wide, metrics.height());
    for (std::size_t i = 0; const QString &text : texts) {
        if (i > 0 && i <= count)
            painter.fillRect(QRect(row.left() - sample, row.center().y() - 1, 10, 3),
                             panelColour(palette(), m_content.lines[i - 1].colour, true));
        painter.drawText(row, Qt::AlignVCenter | Qt::TextSingleLine, metrics.elidedText(text, Qt::ElideMiddle, wide));
        row.translate(0, metrics.height());
        ++i;
    }
}

void ChartCursor::mousePressEvent(QMouseEvent *event)
{
    if (event->button() == Qt::LeftButton)
        m_dragStart = timeAt(event->position().x());
}

void ChartCursor::mouseMoveEvent(QMouseEvent *event)
{
    point(timeAt(event->position().x()));
}

void ChartCursor::mouseReleaseEvent(QMouseEvent *event)
{
    const auto start = std::exchange(m_dragStart, std::nullopt);
    const qint64 end = timeAt(event->position().x());
    if (start && std::abs(placeOf(*start) - placeOf(end)) > 6)
        Q_EMIT zoomRequested(std::min(*start, end), std::max(*start, end));
    update();
}

void ChartCursor::mouseDoubleClickEvent(QMouseEvent *)
{
    Q_EMIT zoomRequested(0, 0);
}

void ChartCursor::leaveEvent(QEvent *)
{
    point(std::nullopt);
}

void ChartCursor::focusOutEvent(QFocusEvent *)
{
    point(std::nullopt);
}

void ChartCursor::keyPressEvent(QKeyEvent *event)
{
    const qint64 span = m_content.to - m_content.from, at = m_time.value_or(m_content.from + span / 2);
    switch (event->key()) {
    case Qt::Key_Left: return point(std::max(m_content.from, at - span / 50));
    case Qt::Key_Right: return point(std::min(m_content.to, at + span / 50));
    case Qt::Key_Home: return point(m_content.from);
    case Qt::Key_End: return point(m_content.to);
    case Qt::Key_Plus: return Q_EMIT zoomRequested(at - span / 4, at + span / 4);
    case Qt::Key_Minus: return Q_EMIT zoomRequested(at - span, at + span);
    case Qt::Key_Escape: return m_reset->isHidden() ? event->ignore() : Q_EMIT zoomRequested(0, 0);
    default: QWidget::keyPressEvent(event);
    }
}

} // namespace mdash::console

#include "moc_chartcursor.cpp"
