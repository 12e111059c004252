#include "widgets/tailview.h"

#include "widgets/filterbar.h"
#include "widgets/icons.h"
#include "widgets/rowsview.h"

#include <QAction>
#include <QHeaderView>
#include <QScrollBar>
#include <QVBoxLayout>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

TailView::TailView(std::vector<Column> columns, const QString &hint, QWidget *parent)
    : QWidget(parent), m_model(std::move(columns)), m_view(new RowsView(m_model, this)), m_bar(new FilterBar(*m_view, hint, this)),
      m_pause(new QAction(icon(u"pause"_s), tr("Pause"), this)), m_follow(new QAction(icon(u"chevron-down"_s), tr("Follow"), this))
{
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->addWidget(m_bar);
    layout->addWidget(m_view, 1);
    m_view->setWideColumn(m_model.columnCount() - 1);
    m_view->header()->setResizeContentsPrecision(50);
    for (QAction *action : rowActions()) {
        action->setCheckable(true);
        m_bar->add(action);
        connect(action, &QAction::toggled, action,
                [action, off = action->icon()](bool isOn) { action->setIcon(isOn ? icon(u"check"_s) : off); });
        connect(action, &QAction::triggered, this, &TailView::showRows);
    }
    m_follow->setChecked(true);
    m_due.setSingleShot(true);
    m_due.setInterval(250);
    connect(&m_due, &QTimer::timeout, this, &TailView::showRows);
    const QScrollBar *scroll = m_view->verticalScrollBar();
    const auto followAtTheEnd = [this, scroll] { m_follow->setChecked(scroll->sliderPosition() == scroll->maximum()); };
    connect(scroll, &QScrollBar::actionTriggered, this, followAtTheEnd);
    connect(m_view->selectionModel(), &QItemSelectionModel::currentRowChanged, this, [this](const QModelIndex &current) {
        if (m_view->hasFocus() && current.row() + 1 < m_view->rows().rowCount())
            m_follow->setChecked(false); // the user is reading an earlier row
    });
}

void TailView::append(std::vector<Cell> cells, const QVariant &value)
{
    cells.front().order = ++m_count;
    m_rows.push_back({QString::number(m_count), std::move(cells), {}, value});
    if (m_rows.size() == 2 * maxRows)
        dropOldest();
    if (!m_due.isActive())
        m_due.start();
}

void TailView::clear()
{
    m_rows.clear();
    m_model.setRows({});
    m_shownCount = m_count;
}

void TailView::dropOldest()
{
    if (m_rows.size() > maxRows)
        m_rows.erase(m_rows.begin(), m_rows.end() - maxRows);
}

void TailView::showRows()
{
    const bool isWaiting = m_pause->isChecked() && m_count > m_shownCount;
    m_pause->setText(isWaiting ? tr("Pause (%1 more)").arg(m_count - m_shownCount) : tr("Pause"));
    if (m_pause->isChecked())
        return;
    const QPersistentModelIndex top = m_view->indexAt({0, 0});
    dropOldest();
    m_model.setRows(m_rows);
    m_shownCount = m_count;
    if (m_follow->isChecked())
        m_view->scrollToBottom();
    else if (top.isValid() && m_rows.size() == maxRows)
        m_view->scrollTo(top, QAbstractItemView::PositionAtTop); // rows above it were dropped
}

} // namespace mdash::console

#include "moc_tailview.cpp"
