#pragma once

#include "client/livetail.h"
#include "models/jobs.h"
#include "widgets/page.h"

namespace mdash::console {

class RowsView;
class RunningQueriesView;
class TailView;

/// Running queries, live connections and channels of each node, and a tail of what happens. It listens while it is shown.
class LivePage final : public Page
{
    Q_OBJECT

public:
    LivePage(ClusterClient &client, Jobs &jobs, QWidget *parent = nullptr);

    void refresh() override;

protected:
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;

private:
    void hear();
    void onBegan(const QString &node);

    ClusterClient &m_client;
    LiveTail m_socket;
    KeyedModel m_connections;
    RowsView *m_connectionsView;
    Banner *m_notice;
    TailView *m_tail;
    RunningQueriesView *m_queries;
    QString m_node; // that is listened at
    QStringList m_refused; // channels
    bool m_isAsking = false;
};

} // namespace mdash::console
