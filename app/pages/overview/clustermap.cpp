#include "pages/overview/clustermap.h"

#include "models/texts.h"
#include "widgets/colours.h"
#include "widgets/freshness.h"
#include "widgets/icons.h"

#include <QAccessible>
#include <QKeyEvent>
#include <QPainter>
#include <QPainterPath>
#include <QScrollArea>
#include <QToolTip>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

constexpr qreal mapMargin = 10, boxGap = 5, columnGap = 26, replicaIndent = 14, widestBox = 300;

QString describeBox(const ChainBox &box)
{
    const QString name = box.kind == ChainPart::Kind::Database ? chainKindText(box.kind) + u' ' + box.title : box.title;
    const QString text = box.state.text.isEmpty() ? name : name + u": "_s + box.state.text;
    return box.isSinglePoint ? text + u" ("_s + ClusterMap::tr("single point of failure") + u')' : text;
}

QPen linePen(const QPalette &palette, State state)
{
    const bool isConnected = state == State::Ok || state == State::Degraded || state == State::Info || state == State::Warning;
    return {stateColours(palette, state).text, 1.5, isConnected ? Qt::SolidLine : Qt::DashLine};
}

void drawCurve(QPainter &painter, const QPointF &from, const QPointF &to)
{
    QPainterPath line(from);
    line.cubicTo({(from.x() + to.x()) / 2, from.y()}, {(from.x() + to.x()) / 2, to.y()}, to);
    painter.drawPath(line);
}

} // namespace

ClusterMap::ClusterMap(QWidget *parent) : QWidget(parent)
{
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    setFocusPolicy(Qt::StrongFocus);
    setAccessibleName(tr("High availability"));
}

void ClusterMap::setBoxes(std::vector<ChainBox> boxes)
{
    if (boxes == m_boxes)
        return;
    m_boxes = std::move(boxes);
    QStringList texts;
    std::ranges::transform(m_boxes, std::back_inserter(texts), describeBox);
    setAccessibleName(texts.join(u", "_s));
    m_selectedIds.removeIf([this](const QString &id) { return std::ranges::count(m_boxes, id, &ChainBox::id) == 0; });
    arrange();
}

void ClusterMap::arrange()
{
    m_columns = chainColumnsOf(m_boxes, m_selectedIds, m_expanded);
    updateGeometry();
    update();
}

std::vector<ChainBox> ClusterMap::selected() const
{
    std::vector<ChainBox> boxes;
    std::ranges::copy_if(m_boxes, std::back_inserter(boxes), [this](const ChainBox &box) { return m_selectedIds.contains(box.id); });
    return boxes;
}

std::vector<ClusterMap::Placed> ClusterMap::placed() const
{
    const qreal line = fontMetrics().height(), count = static_cast<qreal>(m_columns.size());
    const qreal step = std::min(widestBox + 2 * columnGap, (width() - 2 * mapMargin + columnGap) / count);
    std::vector<Placed> all;
    for (int column = 0; const ChainColumn &each : m_columns) {
        QRectF place(mapMargin + column * step, mapMargin + line + 8, std::min(widestBox, step - columnGap), 0);
        for (const ChainBox &box : each.boxes) {
            const bool isReplica = box.kind == ChainPart::Kind::Replica;
            place.setHeight(isReplica || box.state.text.isEmpty() ? line + 8 : 2 * line + 6);
            all.push_back({&box, place.adjusted(isReplica ? replicaIndent : 0, 0, 0, 0), column});
            place.moveTop(place.bottom() + boxGap);
        }
        ++column;
    }
    return all;
}

QSize ClusterMap::sizeHint() const
{
    qreal bottom = 4.0 * fontMetrics().height();
    for (const Placed &each : placed())
        bottom = std::max(bottom, each.place.bottom());
    return {420, qRound(bottom + 2 * mapMargin)};
}

QRectF ClusterMap::placeOf(const QString &title) const
{
    const std::vector<Placed> all = placed();
    const auto found = std::ranges::find_if(all, [&](const Placed &each) { return each.box->title == title; });
    return found == all.end() ? QRectF() : found->place;
}

std::optional<ChainBox> ClusterMap::boxAt(const QPointF &point) const
{
    for (const Placed &each : placed()) {
        if (each.place.contains(point))
            return *each.box;
    }
    return std::nullopt;
}

/// The nearest box in the direction of an arrow key. The first key selects the first box.
std::optional<ChainBox> ClusterMap::neighbour(int key) const
{
    const std::vector<Placed> all = placed();
    const auto current = std::ranges::find_if(all, [this](const Placed &each) { return isCurrent(*each.box); });
    if (current == all.end())
        return all.empty() ? std::nullopt : std::optional(*all.front().box);
    const int column = current->column + (key == Qt::Key_Right ? 1 : 0) - (key == Qt::Key_Left ? 1 : 0);
    const Placed *nearest = nullptr;
    const auto offsetOf = [&](const Placed &each) { return each.place.top() - current->place.top(); };
    for (const Placed &each : all) {
        const bool isOnSide = key == Qt::Key_Up ? offsetOf(each) < 0 : key != Qt::Key_Down || offsetOf(each) > 0;
        if (each.column == column && isOnSide && (!nearest || std::abs(offsetOf(each)) < std::abs(offsetOf(*nearest))))
            nearest = &each;
    }
    return nearest ? *nearest->box : *current->box;
}

void ClusterMap::setCurrent(const ChainBox &box)
{
    m_current = box;
    setAccessibleDescription(describeBox(box));
    QAccessibleEvent changed(this, QAccessible::DescriptionChanged);
    QAccessible::updateAccessibility(&changed);
    update();
}

void ClusterMap::revealCurrent()
{
    const std::vector<Placed> all = placed();
    const auto current = std::ranges::find_if(all, [this](const Placed &each) { return isCurrent(*each.box); });
    for (QWidget *outer = parentWidget(); outer && current != all.end(); outer = outer->parentWidget()) {
        if (auto *area = qobject_cast<QScrollArea *>(outer))
            area->ensureVisible(0, mapTo(area->widget(), current->place.center().toPoint()).y());
    }
}

void ClusterMap::choose(const ChainBox &box, bool isAdded)
{
    setCurrent(box);
    if (box.id.isEmpty() && m_expanded.erase(box.kind) == 0)
        m_expanded.insert(box.kind);
    else if (!box.id.isEmpty() && !isAdded)
        m_selectedIds = {box.id};
    else if (!box.id.isEmpty() && m_selectedIds.removeAll(box.id) == 0)
        m_selectedIds.append(box.id);
    if (!box.id.isEmpty())
        m_expanded.clear(); // so that the outcome below the map is in sight
    arrange();
    revealCurrent();
    Q_EMIT selectionChanged();
}

void ClusterMap::keyPressEvent(QKeyEvent *event)
{
    const int key = event->key();
    const bool isEnter = key == Qt::Key_Return || key == Qt::Key_Enter, hasCurrent = !m_current.title.isEmpty();
    if (const auto next = key >= Qt::Key_Left && key <= Qt::Key_Down ? neighbour(key) : std::nullopt) {
        const bool onlyMoves = next->id.isEmpty() || !m_expanded.empty() || event->modifiers().testFlag(Qt::ControlModifier);
        onlyMoves ? setCurrent(*next) : choose(*next, false);
        revealCurrent();
    } else if (hasCurrent && (key == Qt::Key_Space || (isEnter && m_current.id.isEmpty()))) {
        choose(ChainBox(m_current), true);
    } else if (hasCurrent && isEnter) {
        Q_EMIT opened(ChainBox(m_current));
    } else if (key == Qt::Key_Escape && !m_selectedIds.isEmpty()) {
        m_selectedIds.clear();
        arrange();
        Q_EMIT selectionChanged();
    } else {
        QWidget::keyPressEvent(event);
    }
}

void ClusterMap::mousePressEvent(QMouseEvent *event)
{
    if (const auto box = event->button() == Qt::LeftButton ? boxAt(event->position()) : std::nullopt)
        choose(*box, event->modifiers().testFlag(Qt::ControlModifier) || m_selectedIds == QStringList{box->id});
}

void ClusterMap::mouseDoubleClickEvent(QMouseEvent *event)
{
    if (const auto box = boxAt(event->position()); box && !box->id.isEmpty() && isCurrent(*box))
        Q_EMIT opened(*box);
}

bool ClusterMap::event(QEvent *event)
{
    const auto *help = event->type() == QEvent::ToolTip ? static_cast<QHelpEvent *>(event) : nullptr;
    const auto box = help ? boxAt(help->pos()) : std::nullopt;
    if (!box)
        return QWidget::event(event);
    QToolTip::showText(help->globalPos(), plainTip(QString(describeBox(*box) + u'\n' + box->state.tip).trimmed()), this);
    return true;
}

/// The load balancer leads to each node. The nodes share a line along the bottom, which leads to everything that they use.
void ClusterMap::drawLines(QPainter &painter, const std::vector<Placed> &all) const
{
    const qreal bottom = height() - mapMargin, rail = columnGap / 2 - 3;
    const Placed *balancer = all.front().box->kind == ChainPart::Kind::LoadBalancer ? &all.front() : nullptr;
    const QPen shared(colour(palette(), u"borderControl"_s), 1.5);
    qreal trunk = 0;
    painter.setBrush(Qt::NoBrush);
    for (const auto &[box, place, column] : all) {
        const State state = shownState(*this, box->state.state);
        const qreal y = place.center().y();
        if (box->kind == ChainPart::Kind::LoadBalancer || state == State::None)
            continue;
        if (box->kind == ChainPart::Kind::Node && balancer) {
            const State ofBalancer = shownState(*this, balancer->box->state.state);
            painter.setPen(linePen(palette(), ofBalancer == State::Ok ? state : ofBalancer));
            drawCurve(painter, {balancer->place.right(), balancer->place.center().y()}, {place.left(), y});
        }
        const bool isNode = box->kind == ChainPart::Kind::Node;
        const qreal x =
            isNode ? place.right() + rail - 2 : place.left() - rail - (box->kind == ChainPart::Kind::Replica ? replicaIndent : 0);
        trunk = isNode ? x : trunk;
        painter.setPen(shared);
        painter.drawPolyline(QPolygonF({{x, y}, {x, bottom}, {trunk, bottom}}));
        painter.setPen(linePen(palette(), state));
        painter.drawLine(QPointF(x, y), QPointF(isNode ? place.right() : place.left(), y));
    }
}

void ClusterMap::drawBox(QPainter &painter, const Placed &each) const
{
    const auto &[box, place, column] = each;
    const State state = shownState(*this, box->state.state);
    const bool isSelected = m_selectedIds.contains(box->id), isDown = state == State::Down;
    const QColor accent = colour(palette(), u"accent"_s),
                 line = isDown ? stateColours(palette(), state).text : colour(palette(), u"borderControl"_s);
    painter.setPen(isSelected ? QPen(accent, 2.5) : QPen(line, 1, isDown ? Qt::DashLine : Qt::SolidLine));
    painter.setBrush(palette().base());
    painter.drawRoundedRect(place, 3, 3);
    if (hasFocus() && (isCurrent(*box) || (m_current.title.isEmpty() && box == &m_columns.front().boxes.front()))) {
        painter.setPen(QPen(accent, 1, Qt::DotLine));
        painter.setBrush(Qt::NoBrush);
        painter.drawRoundedRect(place.adjusted(-3, -3, 3, 3), 5, 5);
    }
    drawState(painter, QRectF(place.left() + 8, place.center().y() - 6, 12, 12), state, palette());
    const QRectF text = place.adjusted(27, 4, -6, -3);
    const bool hasNote = box->kind != ChainPart::Kind::Replica;
    QFont strong = font(), small = font();
    strong.setWeight(hasNote ? QFont::DemiBold : QFont::Normal);
    small.setPointSizeF(font().pointSizeF() * 0.85);
    const auto write = [&](const QFont &face, const QColor &ink, Qt::Alignment side, const QString &words, Qt::TextElideMode cut,
                           int spare) {
        painter.setFont(face);
        painter.setPen(ink);
        painter.drawText(text, static_cast<int>(side),
                         QFontMetrics(face).elidedText(words.simplified(), cut, qRound(text.width()) - spare));
    };
    write(strong, box->id.isEmpty() ? accent : palette().color(QPalette::Text), Qt::AlignTop, box->title, Qt::ElideMiddle,
          box->isSinglePoint ? 16 : 0);
    if (hasNote)
        write(small, colour(palette(), u"text2"_s), Qt::AlignBottom, box->state.text, Qt::ElideRight, 0);
    if (box->isSinglePoint)
        write(strong, stateColours(palette(), State::Warning).text, Qt::AlignTop | Qt::AlignRight, u"◆"_s, Qt::ElideNone, 0);
}

void ClusterMap::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(colour(palette(), u"border"_s));
    painter.setBrush(colour(palette(), u"sunken"_s));
    painter.drawRoundedRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5), 3, 3);
    painter.setPen(colour(palette(), u"text2"_s));
    const std::vector<Placed> all = placed();
    if (all.empty())
        return painter.drawText(rect(), Qt::AlignCenter, absenceText(freshnessOf(*this)));
    for (const auto &[box, place, column] : all) {
        if (const ChainColumn &own = m_columns[static_cast<std::size_t>(column)]; box == &own.boxes.front())
            painter.drawText(QRectF(place.left(), mapMargin, place.width(), fontMetrics().height()),
                             fontMetrics().elidedText(own.heading, Qt::ElideMiddle, qRound(place.width())));
    }
    drawLines(painter, all);
    for (const Placed &each : all)
        drawBox(painter, each);
}

} // namespace mdash::console

#include "moc_clustermap.cpp"
