#pragma once

#include "client/livetail.h"
#include "models/jobs.h"
#include "widgets/page.h"

namespace mdash::console {

class RowsView;
class RunningQueriesView;
class TailView;

/// Shows the running queries, live connections and channels of each node, and a tail of live events. Subscribes only while the page is
/// visible.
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
    void handleResponse();
    void onStarted(const QString &node);

    ClusterClient &m_client;
    LiveTail m_socket;
    KeyedModel m_connections;
    RowsView *m_connectionsView;
    Banner *m_notice;
    TailView *m_tail;
    RunningQueriesView *m_queries;
    QString m_node; // node that the socket is connected to
    QStringList m_rejected; // channels whose subscription was rejected
    bool m_isFetching = false;
};

} // namespace mdash::console
