#include "widgets/rowsview.h"

#include "widgets/rowdelegate.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QHeaderView>
#include <QKeyEvent>
#include <QPainter>
#include <QScrollBar>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

RowsView::RowsView(KeyedModel &model, QWidget *parent) : QTreeView(parent), m_rows(new FilteredRows(model, this))
{
    setModel(m_rows);
    setItemDelegate(new RowDelegate(this));
    setRootIsDecorated(false);
    setUniformRowHeights(true);
    setAlternatingRowColors(true);
    setSelectionMode(ExtendedSelection);
    setAllColumnsShowFocus(true);
    setSortingEnabled(true);
    sortByColumn(0, Qt::AscendingOrder);
    header()->setStretchLastSection(false);
    header()->setSectionsMovable(true);
    header()->setHighlightSections(false);
    connect(selectionModel(), &QItemSelectionModel::selectionChanged, this, &RowsView::selectionMoved);
    connect(m_rows, &QAbstractItemModel::rowsInserted, this, &RowsView::fitColumns);
    connect(m_rows, &QAbstractItemModel::dataChanged, this, &RowsView::widenFor);
    connect(m_rows, &QAbstractItemModel::rowsRemoved, viewport(), qOverload<>(&QWidget::update));
}

QStringList RowsView::selectedKeys() const
{
    QStringList keys;
    for (const QModelIndex &index : selectionModel()->selectedRows())
        keys.append(index.data(KeyedModel::KeyRole).toString());
    return keys;
}

QVariantList RowsView::selectedValues() const
{
    QVariantList values;
    for (const QModelIndex &index : selectionModel()->selectedRows())
        values.append(index.data(KeyedModel::ValueRole));
    return values;
}

void RowsView::setWideColumn(int column)
{
    m_wideColumn = column;
}

void RowsView::setEmptyText(const QString &text)
{
    m_emptyText = text;
    viewport()->update();
}

/// As high as its rows, so that a page can stack several; at most ten of them.
QSize RowsView::sizeHint() const
{
    const int row = std::max(24, fontMetrics().height() + 10);
    const int count = std::clamp(m_rows->rowCount(), 2, 10);
    const int bar = header()->length() > viewport()->width() ? horizontalScrollBar()->sizeHint().height() : 0;
    return {400, header()->sizeHint().height() + count * row + bar + 2 * frameWidth() + 2};
}

/// Only when rows come: widths that follow every new value would make the table jump.
void RowsView::fitColumns()
{
    if (m_rows->rowCount() == m_fittedRows)
        return;
    m_fittedRows = m_rows->rowCount();
    int others = 0;
    for (int column = 0; column < m_rows->columnCount(); ++column) {
        if (column == m_wideColumn)
            continue;
        setColumnWidth(column, std::max(sizeHintForColumn(column) + 12, header()->sectionSizeHint(column)));
        others += columnWidth(column);
    }
    if (m_wideColumn >= 0)
        setColumnWidth(m_wideColumn, std::max(120, viewport()->width() - others));
    updateGeometry();
}

/// A value that would be cut off is worth a jump. Only visible rows count, as for the first widths.
void RowsView::widenFor(const QModelIndex &first, const QModelIndex &last)
{
    if (!visualRect(first).intersects(viewport()->rect()))
        return;
    for (int column = first.column(); column <= last.column(); ++column) {
        if (column != m_wideColumn && sizeHintForIndex(first.siblingAtColumn(column)).width() > columnWidth(column)) {
            m_fittedRows = -1;
            return fitColumns();
        }
    }
}

void RowsView::resizeEvent(QResizeEvent *event)
{
    QTreeView::resizeEvent(event);
    m_fittedRows = -1;
    fitColumns();
}

void RowsView::keyPressEvent(QKeyEvent *event)
{
    if (event->matches(QKeySequence::Copy))
        copy();
    else
        QTreeView::keyPressEvent(event);
}

/// Selected rows with tabs between cells, as spreadsheets take them.
void RowsView::copy() const
{
    QStringList lines;
    for (const QModelIndex &index : selectionModel()->selectedRows()) {
        QStringList cells;
        for (int column = 0; column < m_rows->columnCount(); ++column)
            cells.append(index.siblingAtColumn(column).data().toString());
        lines.append(cells.join(u'\t'));
    }
    QGuiApplication::clipboard()->setText(lines.join(u'\n'));
}

void RowsView::paintEvent(QPaintEvent *event)
{
    QTreeView::paintEvent(event);
    if (m_rows->rowCount() > 0 || m_emptyText.isEmpty())
        return;
    QPainter painter(viewport());
    painter.setPen(palette().color(QPalette::PlaceholderText));
    painter.drawText(viewport()->rect().adjusted(16, 8, -16, -8), Qt::AlignCenter | Qt::TextWordWrap, m_emptyText);
}

} // namespace mdash::console

#include "moc_rowsview.cpp"
