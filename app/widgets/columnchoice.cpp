#include "widgets/columnchoice.h"

#include "models/texts.h"

#include <QHeaderView>
#include <QJsonArray>
#include <QMenu>
#include <QMouseEvent>
#include <QTreeView>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

ColumnChoice::ColumnChoice(QTreeView &view, const std::vector<Column> &columns) : QObject(&view), m_view(view)
{
    for (const Column &column : columns)
        m_ids.append(column.id);
    QHeaderView *header = view.header();
    header->viewport()->installEventFilter(this);
    header->setContextMenuPolicy(Qt::CustomContextMenu);
    connect(header, &QWidget::customContextMenuRequested, this, [this, header](const QPoint &place) {
        auto *menu = new QMenu(&m_view);
        menu->setAttribute(Qt::WA_DeleteOnClose);
        addToMenu(*menu);
        menu->popup(header->mapToGlobal(place));
    });
    connect(header, &QHeaderView::sectionResized, this, [this](int column, int, int size) {
        if (column == m_dragged && size > 0)
            m_widths.insert(m_ids.value(column), size);
    });
    connect(header, &QHeaderView::sectionHandleDoubleClicked, this, [this](int column) {
        m_widths.remove(m_ids.value(column));
        Q_EMIT changed();
    });
}

/// Only widths that the user drags are stored. The table computes the others.
bool ColumnChoice::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::MouseButtonPress) {
        const int grip = m_view.style()->pixelMetric(QStyle::PM_HeaderGripMargin);
        const int x = static_cast<QMouseEvent *>(event)->position().toPoint().x();
        m_dragged = m_view.header()->logicalIndexAt(m_view.isRightToLeft() ? x + grip : x - grip);
    } else if (event->type() == QEvent::MouseButtonRelease) {
        m_dragged = -1;
    }
    return QObject::eventFilter(watched, event);
}

int ColumnChoice::width(int column) const
{
    return std::clamp(m_widths[m_ids.value(column)].toInt(), 0, 4'000);
}

void ColumnChoice::addToMenu(QMenu &menu)
{
    const QHeaderView &header = *m_view.header();
    for (int column = 0; column < header.count(); ++column) {
        const bool isShown = !header.isSectionHidden(column);
        if (!isShown && !m_hidden.contains(m_ids.value(column)))
            continue;
        QAction *box = menu.addAction(plainCaption(m_view.model()->headerData(column, Qt::Horizontal).toString()));
        box->setCheckable(true);
        box->setChecked(isShown);
        box->setEnabled(!isShown || header.count() - header.hiddenSectionCount() > 1);
        connect(box, &QAction::toggled, this, [this, column](bool isChecked) {
            setShown(column, isChecked);
            Q_EMIT changed();
        });
    }
}

void ColumnChoice::setShown(int column, bool isShown)
{
    const QString id = m_ids.value(column);
    if (m_hidden.contains(id) != isShown)
        return;
    if (isShown)
        m_hidden.removeAll(id);
    else
        m_hidden.append(id);
    m_view.setColumnHidden(column, !isShown);
}

int ColumnChoice::columnOf(const QJsonValue &id) const
{
    return static_cast<int>(m_ids.indexOf(id.toString()));
}

QJsonObject ColumnChoice::state() const
{
    const QHeaderView &header = *m_view.header();
    QJsonArray order;
    for (int position = 0; position < header.count(); ++position)
        order.append(m_ids.value(header.logicalIndex(position)));
    return {{u"order"_s, order},
            {u"hidden"_s, QJsonArray::fromStringList(m_hidden)},
            {u"widths"_s, m_widths},
            {u"sortedBy"_s, m_ids.value(header.sortIndicatorSection())},
            {u"isDescending"_s, header.sortIndicatorOrder() == Qt::DescendingOrder}};
}

void ColumnChoice::restore(const QJsonObject &state)
{
    QHeaderView &header = *m_view.header();
    int position = 0;
    for (const QJsonValue id : state[u"order"].toArray()) {
        if (const int column = columnOf(id); column >= 0 && position < header.count())
            header.moveSection(header.visualIndex(column), position++);
    }
    const QJsonArray hidden = state[u"hidden"].toArray();
    for (int column = 0; column < header.count(); ++column)
        setShown(column, hidden.size() >= header.count() || !hidden.contains(m_ids.value(column)));
    m_widths = state[u"widths"].toObject();
    if (m_view.isSortingEnabled())
        m_view.sortByColumn(columnOf(state[u"sortedBy"]), state[u"isDescending"].toBool() ? Qt::DescendingOrder : Qt::AscendingOrder);
    Q_EMIT changed();
}

} // namespace mdash::console

#include "moc_columnchoice.cpp"
