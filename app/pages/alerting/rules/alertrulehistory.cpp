#include "pages/alerting/rules/alertrulehistory.h"

#include "pages/alerting/common/alertingwidgets.h"
#include "pages/alerting/rules/alertrulerows.h"
#include "pages/alerting/rules/statetimeline.h"

#include <QComboBox>
#include <QDateTime>
#include <QScrollArea>
#include <QVBoxLayout>

namespace mdash::console {

AlertRuleHistory::AlertRuleHistory(QWidget *parent)
    : QSplitter(Qt::Vertical, parent), m_rows(alertChangeColumns()), m_drawing(new QWidget(this)), m_span(new QComboBox(m_drawing)),
      m_timeline(new StateTimeline(m_drawing))
{
    constexpr qint64 hour = 3'600'000;
    m_span->setAccessibleName(tr("Time range"));
    m_span->addItem(tr("All changes"), 0);
    m_span->addItem(tr("Last hour"), hour);
    m_span->addItem(tr("Last 24 hours"), 24 * hour);
    m_span->addItem(tr("Last 7 days"), 7 * 24 * hour);
    auto *area = new QScrollArea(m_drawing);
    area->setAccessibleName(m_timeline->accessibleName());
    area->setWidgetResizable(true);
    area->setWidget(m_timeline);
    auto *layout = new QVBoxLayout(m_drawing);
    layout->setContentsMargins(0, 6, 0, 0);
    layout->addWidget(m_span, 0, Qt::AlignRight);
    layout->addWidget(area, 1);
    RowsView *table = alertingTable(m_rows, tr("History"), 2, tr("No instance has changed its state."), this);
    table->sortByColumn(0, Qt::DescendingOrder);
    addWidget(m_drawing);
    addWidget(table);
    setSizes({150, 170});
    setChildrenCollapsible(false);
    setAccessibleName(tr("History"));
    connect(m_span, &QComboBox::currentIndexChanged, this, &AlertRuleHistory::draw);
    connect(table, &RowsView::selectionMoved, this, [this, table] { m_timeline->mark(table->selectedValues().value(0).toLongLong()); });
}

void AlertRuleHistory::showChanges(const StateChangeList &changes)
{
    m_changes = changes.transitions;
    m_rows.setRows(alertChangeRows(changes));
    draw();
}

void AlertRuleHistory::draw()
{
    m_timeline->setChanges(m_changes, m_changes.size() >= maxChanges, QDateTime::currentMSecsSinceEpoch(),
                           m_span->currentData().toLongLong());
}

} // namespace mdash::console

#include "moc_alertrulehistory.cpp"
