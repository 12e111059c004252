#include "shell/logdock.h"

#include "widgets/filterbar.h"
#include "widgets/rowsview.h"

#include <QVBoxLayout>

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash::console {

LogDock::LogDock(const ClientLog &log, QAction &bundle, QWidget *parent)
    : QDockWidget(tr("Window log"), parent), m_log(log), m_rows(ClientLog::columns())
{
    setObjectName(u"log"_s);
    auto *content = new QWidget(this);
    auto *view = new RowsView(m_rows, content);
    view->setWideColumn(1);
    view->sortByColumn(0, Qt::DescendingOrder);
    view->setAccessibleName(windowTitle());
    view->setEmptyText(tr("Connection changes, your changes and failed requests appear here."));
    auto *bar = new FilterBar(*view, tr("Filter, such as event:! for failures"), content);
    bar->add(&bundle);
    auto *column = new QVBoxLayout(content);
    column->setContentsMargins(6, 0, 6, 0);
    column->addWidget(bar);
    column->addWidget(view, 1);
    setWidget(content);
    m_due.setSingleShot(true);
    connect(&m_due, &QTimer::timeout, this, &LogDock::list);
    connect(&log, &ClientLog::changed, this, [this] {
        if (isVisible() && !m_due.isActive())
            m_due.start(200ms);
    });
}

void LogDock::list()
{
    m_rows.setRows(m_log.rows());
}

void LogDock::showEvent(QShowEvent *event)
{
    QDockWidget::showEvent(event);
    list();
}

} // namespace mdash::console

#include "moc_logdock.cpp"
