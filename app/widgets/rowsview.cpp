#include "widgets/rowsview.h"

#include "models/columnwidths.h"
#include "models/texts.h"
#include "widgets/columnchoice.h"
#include "widgets/emptystate.h"
#include "widgets/rowdelegate.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QHeaderView>
#include <QKeyEvent>
#include <QMenu>
#include <QScrollBar>
#include <QShortcut>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

/// These mean nothing when they are cut. A longer text with a state is a message.
static bool isStateOrTime(const Cell &cell)
{
    return cell.text.size() <= 40 && (cell.state != State::None || isTimeText(cell.text));
}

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
    header()->setMinimumSectionSize(24);
    header()->setSectionsMovable(true);
    header()->setHighlightSections(false);
    header()->setResizeContentsPrecision(60); // rows
    m_columns = new ColumnChoice(*this, model.columns());
    connect(m_columns, &ColumnChoice::changed, this, &RowsView::refit);
    followLayouts();
    connect(selectionModel(), &QItemSelectionModel::selectionChanged, this, &RowsView::selectionMoved);
    connect(this, &QTreeView::expanded, this, [this] {
        m_fittedRows = -1;
        scheduleFit();
    });
    connect(m_rows, &QAbstractItemModel::rowsInserted, this, &RowsView::scheduleFit);
    const auto showFocus = [this] {
        if (!hasFocus() || currentIndex().isValid())
            return;
        QFocusEvent again(QEvent::FocusIn, Qt::OtherFocusReason); // the first one arrived before there was a row to mark
        focusInEvent(&again);
    };
    connect(m_rows, &QAbstractItemModel::rowsInserted, this, showFocus, Qt::QueuedConnection);
    connect(m_rows, &QAbstractItemModel::dataChanged, this, &RowsView::widenFor);
    connect(m_rows, &QAbstractItemModel::rowsRemoved, viewport(), qOverload<>(&QWidget::update));
}

/// Filtering many rows removes them in one layout change, for which the selection model emits no signal.
void RowsView::followLayouts()
{
    const auto selected = std::make_shared<qsizetype>();
    connect(m_rows, &QAbstractItemModel::layoutAboutToBeChanged, this, [this, selected] { *selected = selectedKeys().size(); });
    connect(m_rows, &QAbstractItemModel::layoutChanged, this, [this, selected] {
        if (*selected > 0 && selectedKeys().size() != *selected)
            Q_EMIT selectionMoved();
    });
}

void RowsView::enterFrom(QWidget &search)
{
    const auto enter = [this] {
        setFocus();
        if (!selectionModel()->hasSelection())
            setCurrentIndex(m_rows->index(0, 0));
    };
    new QShortcut(Qt::Key_Down, search.focusProxy() ? search.focusProxy() : &search, this, enter, Qt::WidgetShortcut);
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

void RowsView::setEmptyText(const QString &text, const QString &iconName)
{
    m_emptyText = text;
    m_emptyIcon = iconName;
    viewport()->update();
}

void RowsView::addRowAction(QAction *action)
{
    if (!m_rowActions.contains(action))
        m_rowActions.append(action);
}

void RowsView::setDefaultAction(QAction *action)
{
    m_defaultAction = action;
    addRowAction(action);
    connect(this, &RowsView::activated, action, &QAction::trigger);
}

/// The height fits up to ten rows, so that a page can stack several tables.
QSize RowsView::sizeHint() const
{
    const int row = heightOfRows(fontMetrics());
    const int count = std::clamp(m_rows->rowCount(), 2, 10);
    const int bar = header()->length() > viewport()->width() ? horizontalScrollBar()->sizeHint().height() : 0;
    return {400, header()->sizeHint().height() + count * row + bar + 2 * frameWidth() + 2};
}

/// Runs only when the row count changes. Resizing for every new value would make the table jump.
void RowsView::fitColumns()
{
    if (m_rows->rowCount() == m_fittedRows)
        return;
    m_fittedRows = m_rows->rowCount();
    constexpr int readableCharacters = 20;
    const std::vector<Column> &columns = m_rows->source().columns();
    std::vector<ColumnSizeHint> needs(columns.size());
    for (int column = 0; ColumnSizeHint & need : needs) {
        const int chosen = m_columns->width(column);
        // A hidden section has no size hint. With a hint of 0, the column would fit, be shown, not fit, and be hidden in an endless loop.
        const int title = m_omittedColumns.contains(column) ? m_contentWidths.value(column) : header()->sectionSizeHint(column);
        if (!isColumnHidden(column) || m_omittedColumns.contains(column))
            need = {chosen > 0 ? chosen : std::max(sizeHintForColumn(column) + 8, title), chosen > 0,
                    columns[static_cast<std::size_t>(column)].isOptional, column == m_wideColumn, widthOfStatesAndTimes(column)};
        m_contentWidths.insert(column++, need.content);
    }
    const int available = viewport()->width();
    const std::vector<int> widths = columnWidths(needs, available, readableCharacters * fontMetrics().averageCharWidth());
    for (int column = 0; const int width : widths) {
        if (width > 0 && m_omittedColumns.remove(column))
            showColumn(column);
        if (width > 0) {
            setColumnWidth(column, width);
        } else if (!isColumnHidden(column)) {
            m_omittedColumns.insert(column);
            hideColumn(column);
        }
        ++column;
    }
    if (viewport()->width() != available) { // setting a width has shown or hidden the scroll bar
        m_fittedRows = -1;
        scheduleFit();
    }
    if (wordWrap())
        verticalScrollBarPolicy() == Qt::ScrollBarAlwaysOff ? fitHeight() : scheduleDelayedItemsLayout();
    updateGeometry();
}

int RowsView::widthOfStatesAndTimes(int column) const
{
    constexpr int rows = 30;
    int width = 0;
    QModelIndex row = indexAt({0, 0});
    for (int count = 0; count < rows && row.isValid(); ++count, row = indexBelow(row)) {
        const QModelIndex index = row.siblingAtColumn(column);
        if (isStateOrTime(m_rows->cell(index)))
            width = std::max(width, sizeHintForIndex(index).width());
    }
    return width;
}

void RowsView::wrapTexts()
{
    setWordWrap(true);
    setUniformRowHeights(false);
}

void RowsView::showInFull()
{
    wrapTexts();
    setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    connect(this, &QTreeView::collapsed, this, &RowsView::fitHeight);
    connect(m_rows, &QAbstractItemModel::rowsRemoved, this, &RowsView::scheduleFit);
    connect(m_rows, &QAbstractItemModel::rowsInserted, this, [this] { m_fittedRows = -1; });
    connect(m_rows, &QAbstractItemModel::dataChanged, this, &RowsView::fitHeight, Qt::QueuedConnection);
}

void RowsView::fitHeight()
{
    doItemsLayout();
    int height = header()->sizeHint().height() + 2 * frameWidth() + 2;
    for (QModelIndex row = m_rows->index(0, 0); row.isValid(); row = indexBelow(row))
        height += visualRect(row).height();
    setFixedHeight(height);
}

/// Refits the columns if a changed value would be truncated. Only visible rows count, as for the initial widths.
void RowsView::widenFor(const QModelIndex &first, const QModelIndex &last)
{
    if (!visualRect(first).intersects(viewport()->rect()))
        return;
    for (int column = first.column(); column <= last.column(); ++column) {
        const bool isFitted = !isColumnHidden(column) && m_columns->width(column) == 0;
        const bool isState = isStateOrTime(m_rows->cell(first.siblingAtColumn(column)));
        const int measured = m_contentWidths.value(column);
        if (isFitted && sizeHintForIndex(first.siblingAtColumn(column)).width() >
                            (isState ? columnWidth(column) : std::max(measured, columnWidth(column)))) {
            m_fittedRows = -1;
            return scheduleFit();
        }
    }
}

void RowsView::refit()
{
    m_fittedRows = -1;
    fitColumns();
}

/// Coalesces refits, because sorted or filtered rows are inserted in many separate ranges.
void RowsView::scheduleFit()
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
    refit();
}

void RowsView::changeEvent(QEvent *event)
{
    QTreeView::changeEvent(event);
    if (event->type() == QEvent::FontChange && isVisible())
        QMetaObject::invokeMethod(this, &RowsView::refit, Qt::QueuedConnection); // queued, so that the header has the new font too
}

void RowsView::keyPressEvent(QKeyEvent *event)
{
    if (event->matches(QKeySequence::Copy))
        return copy(RowsFormat::Cells);
    if (event->matches(QKeySequence::MoveToNextLine) && currentIndex().isValid() && !selectionModel()->hasSelection())
        return setCurrentIndex(currentIndex()); // Qt would skip the first row, and never select an only one
    QTreeView::keyPressEvent(event);
}

void RowsView::contextMenuEvent(QContextMenuEvent *event)
{
    auto *menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->setToolTipsVisible(true);
    for (QAction *action : std::as_const(m_rowActions)) {
        if (action)
            menu->addAction(action);
    }
    menu->setDefaultAction(m_defaultAction);
    menu->addSeparator();
    const std::pair<RowsFormat, QString> formats[] = {
        {RowsFormat::Tsv, tr("Copy as &TSV")}, {RowsFormat::Json, tr("Copy as &JSON")}, {RowsFormat::Markdown, tr("Copy as &Markdown")}};
    for (const auto &[format, text] : formats)
        menu->addAction(text, this, [this, format = format] { copy(format); })->setEnabled(selectionModel()->hasSelection());
    menu->addSeparator();
    m_columns->addToMenu(*menu->addMenu(tr("C&olumns")));
    menu->popup(event->globalPos());
}

void RowsView::copy(RowsFormat format) const
{
    QModelIndexList selected = selectionModel()->selectedRows();
    if (selected.isEmpty())
        return;
    if (std::ranges::all_of(selected, [&](const QModelIndex &each) { return each.parent() == selected.first().parent(); }))
        std::ranges::sort(selected, {}, &QModelIndex::row); // display order instead of selection order
    std::vector<Column> columns;
    std::vector<QStringList> lines(static_cast<std::size_t>(selected.size()));
    for (int position = 0; position < header()->count(); ++position) {
        const int column = header()->logicalIndex(position);
        if (isColumnHidden(column) && !m_omittedColumns.contains(column))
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
    if (m_rows->rowCount() > 0)
        return;
    if (m_rows->source().rowCount() > 0)
        paintEmptyState(*viewport(), tr("No rows match the filter."), u"search-x"_s);
    else
        paintEmptyState(*viewport(), m_emptyText, m_emptyIcon);
}

} // namespace mdash::console

#include "moc_rowsview.cpp"
