#include "widgets/rowsview.h"

#include "widgets/columnchoice.h"
#include "widgets/rowdelegate.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QHeaderView>
#include <QKeyEvent>
#include <QMenu>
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
    header()->setResizeContentsPrecision(60); // rows
    m_columns = new ColumnChoice(*this, model.columns());
    connect(m_columns, &ColumnChoice::changed, this, &RowsView::fitAnew);
    followLayouts();
    connect(selectionModel(), &QItemSelectionModel::selectionChanged, this, &RowsView::selectionMoved);
    connect(m_rows, &QAbstractItemModel::rowsInserted, this, &RowsView::fitSoon);
    connect(m_rows, &QAbstractItemModel::dataChanged, this, &RowsView::widenFor);
    connect(m_rows, &QAbstractItemModel::rowsRemoved, viewport(), qOverload<>(&QWidget::update));
}

/// A filter over many rows takes them away in one change of layout, of which the selection says nothing.
void RowsView::followLayouts()
{
    const auto selected = std::make_shared<qsizetype>();
    connect(m_rows, &QAbstractItemModel::layoutAboutToBeChanged, this, [this, selected] { *selected = selectedKeys().size(); });
    connect(m_rows, &QAbstractItemModel::layoutChanged, this, [this, selected] {
        if (*selected > 0 && selectedKeys().size() != *selected)
            Q_EMIT selectionMoved();
    });
}

bool RowsView::selectKey(const QString &key)
{
    const QModelIndex index = m_rows->mapFromSource(m_rows->source().find(key));
    if (!index.isValid())
        return false;
    selectionModel()->setCurrentIndex(index, QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
    scrollTo(index);
    return true;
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
    const int row = heightOfRows(fontMetrics());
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
        if (const int chosen = m_columns->width(column); chosen > 0)
            setColumnWidth(column, chosen);
        else if (column == m_wideColumn || isColumnHidden(column))
            continue;
        else
            setColumnWidth(column, std::max(sizeHintForColumn(column) + 12, header()->sectionSizeHint(column)));
        others += columnWidth(column);
    }
    if (m_wideColumn >= 0 && m_columns->width(m_wideColumn) == 0)
        setColumnWidth(m_wideColumn, std::max(120, viewport()->width() - others));
    updateGeometry();
}

/// A value that would be cut off is worth a jump. Only visible rows count, as for the first widths.
void RowsView::widenFor(const QModelIndex &first, const QModelIndex &last)
{
    if (!visualRect(first).intersects(viewport()->rect()))
        return;
    for (int column = first.column(); column <= last.column(); ++column) {
        const bool isFitted = column != m_wideColumn && !isColumnHidden(column) && m_columns->width(column) == 0;
        if (isFitted && sizeHintForIndex(first.siblingAtColumn(column)).width() > columnWidth(column))
            return fitAnew();
    }
}

void RowsView::fitAnew()
{
    m_fittedRows = -1;
    fitColumns();
}

/// Sorted or filtered rows come in many runs at once.
void RowsView::fitSoon()
{
    if (std::exchange(m_isFitDue, true))
        return;
    const auto fit = [this] {
        m_isFitDue = false;
        fitColumns();
    };
    QMetaObject::invokeMethod(this, fit, Qt::QueuedConnection);
}

void RowsView::resizeEvent(QResizeEvent *event)
{
    QTreeView::resizeEvent(event);
    fitAnew();
}

void RowsView::changeEvent(QEvent *event)
{
    QTreeView::changeEvent(event);
    if (event->type() == QEvent::FontChange && isVisible())
        QMetaObject::invokeMethod(this, &RowsView::fitAnew, Qt::QueuedConnection); // when the header has the font, too
}

void RowsView::keyPressEvent(QKeyEvent *event)
{
    if (event->matches(QKeySequence::Copy))
        return copy(RowsFormat::Cells);
    if (event->key() == Qt::Key_Space && event->modifiers() == Qt::NoModifier)
        Q_EMIT inspectionWanted();
    QTreeView::keyPressEvent(event);
}

void RowsView::contextMenuEvent(QContextMenuEvent *event)
{
    auto *menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    const std::pair<RowsFormat, QString> formats[] = {
        {RowsFormat::Tsv, tr("Copy as &TSV")}, {RowsFormat::Json, tr("Copy as &JSON")}, {RowsFormat::Markdown, tr("Copy as &Markdown")}};
    for (const auto &[format, text] : formats)
        menu->addAction(text, this, [this, format = format] { copy(format); })->setEnabled(selectionModel()->hasSelection());
    menu->addSeparator();
    m_columns->offerIn(*menu->addMenu(tr("C&olumns")));
    menu->popup(event->globalPos());
}

void RowsView::copy(RowsFormat format) const
{
    QModelIndexList selected = selectionModel()->selectedRows();
    if (selected.isEmpty())
        return;
    if (std::ranges::all_of(selected, [&](const QModelIndex &each) { return each.parent() == selected.first().parent(); }))
        std::ranges::sort(selected, {}, &QModelIndex::row); // not as they were clicked
    std::vector<Column> columns;
    std::vector<QStringList> lines(static_cast<std::size_t>(selected.size()));
    for (int place = 0; place < header()->count(); ++place) {
        const int column = header()->logicalIndex(place);
        if (isColumnHidden(column))
            continue;
        columns.push_back(m_rows->source().columns()[static_cast<std::size_t>(column)]);
        for (std::size_t line = 0; const QModelIndex &index : selected)
            lines[line++].append(m_rows->cell(index.siblingAtColumn(column)).text);
    }
    QGuiApplication::clipboard()->setText(rowsText(format, columns, lines));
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
