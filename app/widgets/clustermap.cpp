#include "widgets/clustermap.h"

#include "models/clusterrows.h"
#include "models/texts.h"
#include "widgets/colours.h"
#include "widgets/freshness.h"
#include "widgets/icons.h"

#include <QMouseEvent>
#include <QPainter>
#include <QPainterPath>
#include <QToolTip>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

constexpr qreal boxHeight = 38, gap = 6, border = 9;

bool isConnectedState(State state)
{
    return state == State::Ok || state == State::Degraded || state == State::Info;
}

} // namespace

ClusterMap::ClusterMap(QWidget *parent) : QWidget(parent)
{
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Minimum);
}

void ClusterMap::show(const ClusterReport &cluster, const Cell &database)
{
    const bool isTaller = cluster.nodes.size() != m_cluster.nodes.size();
    m_cluster = cluster;
    m_database = database;
    describe();
    if (isTaller)
        updateGeometry();
    update();
}

void ClusterMap::showBalancer(const Cell &balancer)
{
    m_balancer = balancer;
    describe();
    update();
}

void ClusterMap::describe()
{
    QStringList text;
    if (hasBalancer())
        text.append(tr("Load balancer: %1").arg(m_balancer.text));
    for (const MemberReport &node : m_cluster.nodes)
        text.append(node.name + u": "_s + stateCell(node, m_cluster.now).text);
    text.append(tr("Database: %1").arg(m_database.text));
    setAccessibleName(text.join(u", "_s));
}

QSize ClusterMap::sizeHint() const
{
    const auto rows = static_cast<int>(std::max<std::size_t>(1, m_cluster.nodes.size()));
    return {420, static_cast<int>(2 * border + rows * boxHeight + (rows - 1) * gap)};
}

void ClusterMap::drawBox(QPainter &painter, const QRectF &place, State state, const QString &name, const QString &note) const
{
    const bool isDown = state == State::Down;
    const QColor line = isDown ? stateColours(palette(), State::Down).text : colour(palette(), u"borderControl"_s);
    painter.setPen(QPen(line, 1, isDown ? Qt::DashLine : Qt::SolidLine));
    painter.setBrush(palette().base());
    painter.drawRoundedRect(place, 3, 3);
    drawState(painter, QRectF(place.left() + 12, place.center().y() - 7, 14, 14), state, palette());
    const QRectF text = place.adjusted(36, 3, -8, -3);
    QFont strong = font(), small = font();
    strong.setWeight(QFont::DemiBold);
    small.setPointSizeF(font().pointSizeF() * 0.85);
    painter.setFont(strong);
    painter.setPen(palette().color(QPalette::Text));
    painter.drawText(text, Qt::AlignLeft | Qt::AlignTop,
                     QFontMetrics(strong).elidedText(name, Qt::ElideRight, static_cast<int>(text.width())));
    painter.setFont(small);
    painter.setPen(colour(palette(), u"text2"_s));
    painter.drawText(text, Qt::AlignLeft | Qt::AlignBottom,
                     QFontMetrics(small).elidedText(note, Qt::ElideRight, static_cast<int>(text.width())));
}

void ClusterMap::drawLine(QPainter &painter, const QRectF &left, const QRectF &right, State state) const
{
    const QPointF from(left.right(), left.center().y()), to(right.left(), right.center().y());
    QPainterPath line(from);
    line.cubicTo({(from.x() + to.x()) / 2, from.y()}, {(from.x() + to.x()) / 2, to.y()}, to);
    painter.setBrush(Qt::NoBrush);
    painter.setPen(QPen(stateColours(palette(), state).text, 1.5, isConnectedState(state) ? Qt::SolidLine : Qt::DashLine));
    painter.drawPath(line);
}

QRectF ClusterMap::placeInColumn(int column) const
{
    const int columns = hasBalancer() ? 3 : 2;
    const qreal boxWidth = hasBalancer() ? std::min(width() * 0.28, 220.0) : std::clamp(width() * 0.32, 130.0, 220.0);
    const qreal margin = std::max<qreal>(border, (width() - columns * boxWidth) / (hasBalancer() ? 10 : 4.5));
    return {margin + column * (width() - 2 * margin - boxWidth) / (columns - 1), (height() - boxHeight) / 2, boxWidth, boxHeight};
}

QRectF ClusterMap::placeOfNode(std::size_t number) const
{
    QRectF place = placeInColumn(hasBalancer() ? 1 : 0);
    place.moveTop(border + (height() - sizeHint().height()) / 2.0 + static_cast<qreal>(number) * (boxHeight + gap));
    return place;
}

bool ClusterMap::event(QEvent *event)
{
    const auto *help = event->type() == QEvent::ToolTip ? static_cast<QHelpEvent *>(event) : nullptr;
    if (!help || !hasBalancer() || !placeInColumn(0).contains(help->pos()))
        return QWidget::event(event);
    QToolTip::showText(help->globalPos(), plainTip(m_balancer.tip), this, placeInColumn(0).toRect());
    return true;
}

void ClusterMap::mouseReleaseEvent(QMouseEvent *event)
{
    for (std::size_t number = 0; number < m_cluster.nodes.size(); ++number) {
        if (event->button() == Qt::LeftButton && placeOfNode(number).contains(event->position()))
            return Q_EMIT nodeClicked(QString(m_cluster.nodes[number].name));
    }
}

void ClusterMap::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(colour(palette(), u"border"_s));
    painter.setBrush(colour(palette(), u"sunken"_s));
    painter.drawRoundedRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5), 3, 3);
    if (m_cluster.nodes.empty()) {
        painter.setPen(colour(palette(), u"text2"_s));
        return painter.drawText(rect(), Qt::AlignCenter, absenceText(freshnessOf(*this)));
    }
    const QRectF balancer = placeInColumn(0), database = placeInColumn(hasBalancer() ? 2 : 1);
    const State balancerState = shownState(*this, m_balancer.state);
    for (std::size_t number = 0; const MemberReport &node : m_cluster.nodes) {
        const QRectF place = placeOfNode(number++);
        const Cell cell = stateCell(node, m_cluster.now);
        const State state = shownState(*this, cell.state);
        if (hasBalancer())
            drawLine(painter, balancer, place, balancerState == State::Ok ? state : balancerState);
        drawLine(painter, place, database, state);
        drawBox(painter, place, state, node.name, node.self && isConnectedState(state) ? tr("%1, you are here").arg(cell.text) : cell.text);
    }
    if (hasBalancer())
        drawBox(painter, balancer, balancerState, tr("Load balancer"), m_balancer.text);
    const DatabaseReport &facts = m_cluster.database;
    drawBox(painter, database, shownState(*this, m_database.state), databaseProductText(facts.kind, facts.version), m_database.text);
}

} // namespace mdash::console

#include "moc_clustermap.cpp"
