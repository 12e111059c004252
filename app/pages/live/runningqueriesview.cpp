#include "pages/live/runningqueriesview.h"

#include "models/writerequests.h"
#include "pages/live/liverows.h"
#include "widgets/banner.h"
#include "widgets/buttons.h"
#include "widgets/filterbar.h"
#include "widgets/icons.h"
#include "widgets/page.h"
#include "widgets/rowsview.h"

#include <QAction>
#include <QLabel>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

RunningQueriesView::RunningQueriesView(ClusterClient &client, Jobs &jobs, QWidget *parent)
    : QWidget(parent), m_client(client), m_jobs(jobs), m_rows(runningQueryColumns()), m_prompt(new Banner(this)),
      m_view(new RowsView(m_rows, this)), m_gaps(new QLabel(this)),
      m_cancel(destructive(changesCluster(new QAction(icon(u"circle-x"_s), tr("Stop queries…"), this))))
{
    auto *bar = new FilterBar(*m_view, tr("Filter the queries"), this);
    bar->add(m_cancel);
    m_cancel->setEnabled(false);
    m_view->setAccessibleName(tr("Running queries"));
    m_view->setEmptyText(tr("No queries are running."));
    m_view->setWideColumn(3);
    m_view->sortByColumn(0, Qt::DescendingOrder);
    m_gaps->setTextFormat(Qt::PlainText);
    m_gaps->setWordWrap(true);
    m_gaps->hide();
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->addWidget(m_prompt);
    layout->addWidget(bar);
    layout->addWidget(m_view, 1);
    layout->addWidget(m_gaps);
    connect(m_view, &RowsView::selectionMoved, this, [this] { m_cancel->setEnabled(!m_view->selectedKeys().isEmpty()); });
    connect(m_cancel, &QAction::triggered, this, &RunningQueriesView::confirmCancel);
    connect(m_prompt, &Banner::actionTriggered, this, &RunningQueriesView::cancel);
}

void RunningQueriesView::refresh()
{
    if (std::exchange(m_isFetching, true))
        return;
    m_client.fetch<ClusterQueries>({.path = u"/api/cluster/queries"_s}, this, [this](const Result<ClusterQueries> &queries) {
        m_isFetching = false;
        showOutcome(*m_view, queries);
        if (queries)
            return showQueries(*queries);
        if (!m_client.state().databaseFault.isEmpty()) // the window reports the outage
            return showGaps({});
        showGaps({queries.error().detail});
    });
}

void RunningQueriesView::showQueries(const ClusterQueries &queries)
{
    m_rows.setRows(runningQueryRows(queries));
    QStringList gaps;
    for (const QueriesAtNode &node : queries.nodes) {
        if (!node.result)
            gaps.append(tr("%1 is not responding.").arg(node.name));
        else if (const qint64 more = node.result->runningCount - std::ssize(node.result->running); more > 0)
            gaps.append(tr("More recent queries on %1: %2.").arg(node.name, QString::number(more)));
    }
    showGaps(gaps);
    reportFinished(queries);
}

void RunningQueriesView::showGaps(const QStringList &messages)
{
    m_gaps->setText(messages.join(u' '));
    m_gaps->setVisible(!messages.isEmpty());
}

void RunningQueriesView::reportFinished(const ClusterQueries &queries)
{
    std::multimap<qint64, std::pair<QueryReport, QString>> byEnd;
    for (const QueriesAtNode &node : queries.nodes) {
        if (!node.result)
            continue;
        const QSet<qint64> notified = m_reported.take(node.id);
        for (const QueryReport &query : node.result->slow) {
            m_reported[node.id].insert(query.id);
            if (!notified.contains(query.id))
                byEnd.emplace(query.startedAt + query.ms, std::pair(query, node.name));
        }
    }
    for (const auto &[time, one] : byEnd)
        Q_EMIT ended(one.first, one.second);
}

void RunningQueriesView::confirmCancel()
{
    m_confirming.clear();
    for (const QString &path : m_view->selectedKeys())
        m_confirming.append({path, m_rows.find(path).siblingAtColumn(1).data().toString()});
    if (m_confirming.isEmpty())
        return;
    const QString count = QString::number(m_confirming.size());
    m_prompt->confirmDestructive(tr("Stop the selected queries (%1)?").arg(count),
                                 tr("Panels and alert rules that wait for them get an error."), tr("Stop queries"), {});
}

void RunningQueriesView::cancel()
{
    m_prompt->clear();
    m_view->setFocus();
    std::vector<WriteRequest> requests;
    for (const auto &[path, source] : std::exchange(m_confirming, {}))
        requests.push_back(
            {.subject = source, .call = ApiCall::submit("POST", path), .idempotency = WriteRequest::Idempotency::NotFoundOnRepeat});
    runBatch(m_client, m_jobs, this, tr("Stop queries"), std::move(requests), [this](const BatchResults &) { refresh(); });
}

} // namespace mdash::console

#include "moc_runningqueriesview.cpp"
