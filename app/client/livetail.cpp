#include "client/livetail.h"

#include <QSslSocket>
#include <QWebSocket>

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash::console {
namespace {

constexpr qint64 firstSubscriptionId = 2; // the `connect` command uses id 1

} // namespace

LiveTail::LiveTail(ClusterClient &client, QStringList channels, QObject *parent)
    : QObject(parent), m_client(client), m_channels(std::move(channels))
{
    m_pause.setSingleShot(true);
    m_silence.setSingleShot(true);
    connect(&m_pause, &QTimer::timeout, this, &LiveTail::follow);
    connect(&m_silence, &QTimer::timeout, this, [this] { retry(tr("The node is not responding.")); });
    connect(&client, &ClusterClient::stateChanged, this, &LiveTail::follow);
    connect(&client, &ClusterClient::failedOver, this, [this] {
        m_pause.stop();
        follow();
    });
}

LiveTail::~LiveTail()
{
    if (m_socket)
        m_socket->disconnect(this); // the socket emits disconnected() during destruction
}

void LiveTail::setRequested(bool isWanted)
{
    m_isWanted = isWanted;
    m_pause.stop();
    follow();
}

void LiveTail::follow()
{
    const auto shouldListen = [this] { return m_isWanted && m_client.state().phase == ConnectionState::Phase::Online; };
    if (!shouldListen() || m_node != m_client.state().node)
        close();
    if (!shouldListen() || m_socket || m_pause.isActive() || std::exchange(m_isFetching, true))
        return;
    // This request also renews an expired session, which a rejected WebSocket handshake would not do.
    m_client.send({.path = u"/api/org"_s}, this, [this, shouldListen](const Result<ApiResponse> &response) {
        m_isFetching = false;
        const auto document = response.and_then([](const ApiResponse &one) { return JsonDocument::parse(one.body.toStdString()); });
        if (!document)
            retry(document.error().detail);
        else if (shouldListen())
            open(document->root()["id"].integer());
    });
}

void LiveTail::open(qint64 orgId)
{
    m_node = m_client.state().node;
    m_socket = new QWebSocket(QString(), QWebSocketProtocol::VersionLatest, this);
    m_socket->setMaxAllowedIncomingMessageSize(16u << 20);
    connect(m_socket, &QWebSocket::sslErrors, this, [this](const QList<QSslError> &errors) {
        auto *line = m_socket->findChild<QSslSocket *>();
        if (line && m_client.trusts(m_node, line->peerCertificate()))
            line->ignoreSslErrors(errors);
    });
    connect(m_socket, &QWebSocket::connected, this, [this, orgId] { subscribe(orgId); });
    connect(m_socket, &QWebSocket::textMessageReceived, this, [this](const QString &text) {
        m_silence.start(60s); // nodes ping every 25 s
        for (const QString &line : text.split(u'\n', Qt::SkipEmptyParts)) {
            if (const auto document = JsonDocument::parse(line.toStdString()); document && m_socket)
                handleMessage(document->root());
        }
    });
    const auto onEnd = [this] {
        const bool isGoingAway = m_socket->closeCode() == QWebSocketProtocol::CloseCodeGoingAway;
        retry(isGoingAway ? tr("The node is draining, or has reached its limit of live connections.") : m_socket->errorString());
    };
    connect(m_socket, &QWebSocket::disconnected, this, onEnd);
    connect(m_socket, qOverload<QAbstractSocket::SocketError>(&QWebSocket::error), this, onEnd);
    m_silence.start(10s);
    const QNetworkRequest request = m_client.socketRequest(u"/api/live/ws"_s);
    m_socket->setSslConfiguration(request.sslConfiguration());
    m_socket->open(request);
}

void LiveTail::subscribe(qint64 orgId)
{
    QStringList commands{uR"({"id":1,"connect":{"name":"console"}})"_s};
    for (qint64 id = firstSubscriptionId; const QString &channel : m_channels)
        commands.append(uR"({"id":%1,"subscribe":{"channel":"%2/%3"}})"_s.arg(id++).arg(orgId).arg(channel));
    m_pending = m_channels.size();
    m_socket->sendTextMessage(commands.join(u'\n'));
}

void LiveTail::handleMessage(const JsonValue &message)
{
    const JsonValue push = message["push"];
    if (message.size() == 0) {
        m_socket->sendTextMessage(u"{}"_s);
    } else if (push["pub"].exists()) {
        Q_EMIT messageReceived(push["channel"].text().section(u'/', 1), push["pub"]["data"]);
    } else if (message["connect"].exists()) {
        m_nodeName = message["connect"]["node"].text(m_client.state().nodeName);
    } else if (const qint64 id = message["id"].integer(); id >= firstSubscriptionId) {
        if (message["error"]["temporary"].boolean())
            return retry(message["error"]["message"].text());
        if (message["error"].exists())
            Q_EMIT rejected(m_channels.value(id - firstSubscriptionId));
        if (--m_pending > 0)
            return;
        m_failures = 0;
        m_hasStarted = true;
        Q_EMIT started(m_nodeName);
    }
}

void LiveTail::retry(const QString &problem)
{
    const bool hadStarted = m_hasStarted;
    close();
    m_pause.start(std::min(10'000, 500 << std::min(m_failures++, 5)));
    if (!hadStarted)
        Q_EMIT failed(problem);
}

void LiveTail::close()
{
    m_silence.stop();
    if (QWebSocket *socket = std::exchange(m_socket, nullptr)) {
        socket->disconnect(this);
        socket->deleteLater();
    }
    if (std::exchange(m_hasStarted, false))
        Q_EMIT ended();
}

} // namespace mdash::console

#include "moc_livetail.cpp"
