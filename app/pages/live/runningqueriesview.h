#pragma once

#include "api/queryreports.h"
#include "client/clusterclient.h"
#include "models/jobs.h"

#include <QWidget>

class QLabel;

namespace mdash::console {

class Banner;
class RowsView;

/// Lists the running queries of all nodes, slowest first, and lets the user cancel them.
class RunningQueriesView final : public QWidget
{
    Q_OBJECT

public:
    RunningQueriesView(ClusterClient &client, Jobs &jobs, QWidget *parent);

    void refresh();
    [[nodiscard]] QAction *cancelAction() const { return m_cancel; }

Q_SIGNALS:
    /// Emitted once for each finished slow query. The first load also reports those in the nodes' history.
    void ended(const mdash::QueryReport &query, const QString &node);

private:
    void showQueries(const ClusterQueries &queries);
    void reportFinished(const ClusterQueries &queries);
    void showGaps(const QStringList &messages);
    void confirmCancel();
    void cancel();

    ClusterClient &m_client;
    Jobs &m_jobs;
    KeyedModel m_rows;
    Banner *m_prompt;
    RowsView *m_view;
    QLabel *m_gaps; // explains what is missing from the list
    QAction *m_cancel;
    QList<std::pair<QString, QString>> m_confirming; // path and data source of each query awaiting confirmation
    QHash<QString, QSet<qint64>> m_reported; // ids of the slow queries already reported, by node
    bool m_isFetching = false;
};

} // namespace mdash::console
