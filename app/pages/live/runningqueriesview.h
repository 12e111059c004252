#pragma once

#include "api/queryreports.h"
#include "client/clusterclient.h"
#include "models/jobs.h"

#include <QWidget>

class QLabel;

namespace mdash::console {

class Banner;
class RowsView;

/// The queries that run on any node, the slowest on top, and their cancelling.
class RunningQueriesView final : public QWidget
{
    Q_OBJECT

public:
    RunningQueriesView(ClusterClient &client, Jobs &jobs, QWidget *parent);

    void refresh();
    [[nodiscard]] QAction *cancelAct() const { return m_cancel; }

Q_SIGNALS:
    /// Once for each slow query; at first also for those that the nodes remember.
    void ended(const mdash::QueryReport &query, const QString &node);

protected:
    void keyPressEvent(QKeyEvent *event) override;

private:
    void showQueries(const ClusterQueries &queries);
    void tellEnded(const ClusterQueries &queries);
    void sayGaps(const QStringList &sentences);
    void askToCancel();
    void cancel();

    ClusterClient &m_client;
    Jobs &m_jobs;
    KeyedModel m_rows;
    Banner *m_question;
    RowsView *m_view;
    QLabel *m_gaps; // what is not in the list
    QAction *m_cancel;
    QList<std::pair<QString, QString>> m_questioned; // path and data source of those that the question is about
    QHash<QString, QSet<qint64>> m_told; // ids of slow queries, by node
    bool m_isAsking = false;
};

} // namespace mdash::console
