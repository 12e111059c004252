#pragma once

#include "client/clusterclient.h"

class QWebSocket;

namespace mdash::console {

/// Listens to channels of `/api/live/ws` at the node of a client, with its trust and its session, and follows it to other nodes.
class LiveTail final : public QObject
{
    Q_OBJECT

public:
    /// @p channels are those of the signed-in organisation, without its number.
    LiveTail(ClusterClient &client, QStringList channels, QObject *parent = nullptr);
    ~LiveTail() override;

    void setWanted(bool isWanted);

Q_SIGNALS:
    /// Each channel is subscribed or refused.
    void began(const QString &node);
    /// What is said until the next began() is missed.
    void ended();
    /// No socket comes about; it is tried again.
    void failed(const QString &problem);
    void refused(const QString &channel);
    /// @p data lives as long as the call.
    void heard(const QString &channel, const mdash::JsonValue &data);

private:
    void follow();
    void open(qint64 orgId);
    void subscribe(qint64 orgId);
    void take(const JsonValue &message);
    void retry(const QString &problem);
    void close();

    ClusterClient &m_client;
    const QStringList m_channels;
    QWebSocket *m_socket = nullptr;
    QUrl m_node; // that the socket goes to
    QString m_nodeName; // as it calls itself; a balancer may have chosen it
    QTimer m_pause, m_silence;
    qsizetype m_unanswered = 0; // subscriptions
    int m_failures = 0;
    bool m_isWanted = false, m_isAsking = false, m_hasBegun = false;
};

} // namespace mdash::console
