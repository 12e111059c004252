#pragma once

#include "client/clusterclient.h"

class QWebSocket;

namespace mdash::console {

/// Subscribes to channels of `/api/live/ws` on the client's current node, using the client's TLS settings and session. Reconnects after a
/// failover.
class LiveTail final : public QObject
{
    Q_OBJECT

public:
    /// @p channels belong to the current organisation, and are given without the organisation id prefix.
    LiveTail(ClusterClient &client, QStringList channels, QObject *parent = nullptr);
    ~LiveTail() override;

    void setRequested(bool isWanted);

Q_SIGNALS:
    /// Every subscription has been confirmed or rejected.
    void started(const QString &node);
    /// Messages published before the next started() are lost.
    void ended();
    /// The connection could not be established. It is retried.
    void failed(const QString &problem);
    void rejected(const QString &channel);
    /// @p data is valid only during the call.
    void messageReceived(const QString &channel, const mdash::JsonValue &data);

private:
    void follow();
    void open(qint64 orgId);
    void subscribe(qint64 orgId);
    void handleMessage(const JsonValue &message);
    void retry(const QString &problem);
    void close();

    ClusterClient &m_client;
    const QStringList m_channels;
    QWebSocket *m_socket = nullptr;
    QUrl m_node; // the node that the socket connects to
    QString m_nodeName; // as reported by the node, which a load balancer may have selected
    QTimer m_pause, m_silence;
    qsizetype m_pending = 0; // subscriptions
    int m_failures = 0;
    bool m_isWanted = false, m_isFetching = false, m_hasStarted = false;
};

} // namespace mdash::console
