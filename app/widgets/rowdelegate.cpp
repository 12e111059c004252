#include "widgets/rowdelegate.h"

#include "models/texts.h"
#include "widgets/chips.h"
#include "widgets/colours.h"
#include "widgets/freshness.h"
#include "widgets/icons.h"

#include <QAbstractItemView>
#include <QApplication>
#include <QHelpEvent>
#include <QPainter>
#include <QToolTip>
#include <QTreeView>

namespace mdash::console {
namespace {

constexpr int markWidth = 18; // width of a state icon or line sample, including the gap after it
constexpr int iconSize = 16;
bool areRowsCompact = false;

State stateOf(const QModelIndex &index)
{
    return static_cast<State>(index.data(KeyedModel::StateRole).toInt());
}

int seriesOf(const QModelIndex &index)
{
    const QVariant series = index.data(KeyedModel::SeriesRole);
    return series.isValid() ? series.toInt() : -1;
}

/// Cached, because text shaping dominates the cost of a cell and a table measures the same texts repeatedly.
int widthOfText(const QStyleOptionViewItem &cell, const QString &text)
{
    constexpr qsizetype maxWidths = 4'000, maxStoredLength = 200;
    static QHash<std::pair<size_t, QString>, int> widths;
    if (text.size() > maxStoredLength)
        return cell.fontMetrics.horizontalAdvance(text);
    const std::pair key(qHashMulti(0, cell.font, cell.fontMetrics.fontDpi()), text);
    if (const auto known = widths.constFind(key); known != widths.cend())
        return *known;
    if (widths.size() == maxWidths)
        widths.clear();
    return *widths.insert(key, cell.fontMetrics.horizontalAdvance(text));
}

int heightOfFurtherLines(const QStyleOptionViewItem &cell, const QModelIndex &index, int margins)
{
    const auto *view = qobject_cast<const QTreeView *>(cell.widget);
    if (!view || !view->wordWrap())
        return 0;
    const int levels = index.column() == 0 && view->rootIsDecorated() ? (index.parent().isValid() ? 2 : 1) : 0;
    const QRect place(0, 0, view->columnWidth(index.column()) - margins - levels * view->indentation() + 2, 0);
    return std::max(0,
                    cell.fontMetrics.boundingRect(place, Qt::TextWordWrap, index.data().toString()).height() - cell.fontMetrics.height());
}

} // namespace

void setRowsCompact(bool isCompact)
{
    if (std::exchange(areRowsCompact, isCompact) == isCompact)
        return;
    for (QWidget *widget : QApplication::allWidgets()) {
        if (auto *view = qobject_cast<QAbstractItemView *>(widget)) {
            view->doItemsLayout();
            view->updateGeometry();
        }
    }
}

int heightOfRows(const QFontMetrics &font)
{
    return areRowsCompact ? std::max(22, font.height() + 4) : std::max(28, font.height() + 10);
}

void RowDelegate::paint(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const
{
    QStyleOptionViewItem cell = option;
    initStyleOption(&cell, index);
    const QString text = cell.text;
    cell.text.clear();
    cell.state &= ~QStyle::State_HasFocus; // the row is marked, not the cell
    const QStyle &style = *(option.widget ? option.widget->style() : QApplication::style());
    style.drawControl(QStyle::CE_ItemViewItem, &cell, painter, option.widget);

    const bool isFresh = !option.widget || freshnessOf(*option.widget) == Freshness::Fresh;
    const State state = isFresh ? stateOf(index) : shownState(*option.widget, stateOf(index));
    const int series = seriesOf(index);
    QRect place = option.rect.adjusted(7, 0, -7, 0);
    if ((option.state & QStyle::State_Selected) && index.column() == 0)
        painter->fillRect(QRect(option.rect.topLeft(), QSize(3, option.rect.height())), colour(option.palette, QStringLiteral("accent")));
    if (series >= 0)
        painter->fillRect(QRect(place.left(), place.center().y() - 1, 12, 3), seriesColour(option.palette, series));
    if (state != State::None)
        drawState(*painter, QRectF(place.left(), place.center().y() - 5.5, 12, 12), state, option.palette);
    if (series >= 0 || state != State::None)
        place.setLeft(place.left() + markWidth);
    if (const QString name = index.data(KeyedModel::IconRole).toString(); !name.isEmpty()) {
        icon(name).paint(painter, QRect(place.left(), place.center().y() - iconSize / 2 + 1, iconSize, iconSize));
        place.setLeft(place.left() + iconSize + 8);
    }
    painter->setFont(cell.font);
    if (const QStringList chips = index.data(KeyedModel::ChipsRole).toStringList(); !chips.isEmpty())
        return drawChipLine(*painter, place, chips, option.palette);
    const bool isColoured = isFresh && state != State::None && state != State::Unknown && !(option.state & QStyle::State_Selected);
    const auto group = option.state & QStyle::State_Enabled ? QPalette::Active : QPalette::Disabled;
    const auto role = isFresh ? QPalette::Text : QPalette::PlaceholderText;
    painter->setPen(isColoured ? stateColours(option.palette, state).text : option.palette.color(group, role));
    if (cell.features.testFlag(QStyleOptionViewItem::WrapText))
        return painter->drawText(place, static_cast<int>(cell.displayAlignment) | Qt::TextWordWrap, text);
    painter->drawText(place, static_cast<int>(cell.displayAlignment) | Qt::TextSingleLine,
                      widthOfText(cell, text) < place.width() ? text : cell.fontMetrics.elidedText(text, Qt::ElideRight, place.width()));
}

QSize RowDelegate::sizeHint(const QStyleOptionViewItem &option, const QModelIndex &index) const
{
    const int mark = stateOf(index) != State::None || seriesOf(index) >= 0 ? markWidth : 0;
    const int image = index.data(KeyedModel::IconRole).toString().isEmpty() ? 0 : iconSize + 8;
    const QStringList chips = index.data(KeyedModel::ChipsRole).toStringList();
    const int content = chips.isEmpty() ? widthOfText(option, index.data().toString()) : widthOfChips(option.fontMetrics, chips);
    const int margins = mark + image + 16;
    return {content + margins, heightOfRows(option.fontMetrics) + heightOfFurtherLines(option, index, margins)};
}

bool RowDelegate::helpEvent(QHelpEvent *event, QAbstractItemView *view, const QStyleOptionViewItem &option, const QModelIndex &index)
{
    constexpr qsizetype maxTipLength = 1'000;
    if (event->type() != QEvent::ToolTip || index.data(Qt::ToolTipRole).isValid() || sizeHint(option, index).width() <= option.rect.width())
        return QStyledItemDelegate::helpEvent(event, view, option, index);
    QToolTip::showText(event->globalPos(), plainTip(index.data().toString().left(maxTipLength)), view);
    return true;
}

} // namespace mdash::console

#include "moc_rowdelegate.cpp"
