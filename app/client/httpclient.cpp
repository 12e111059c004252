#include "client/httpclient.h"

#include "client/nodeaddress.h"

#include <QElapsedTimer>
#include <QNetworkReply>
#include <QTimer>

#include <algorithm>
#include <memory>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

/// State collected while a request is in flight.
struct RequestState
{
    QElapsedTimer since;
    bool isTimedOut = false;
    qint64 streamedBytes = 0;
    std::optional<CertificatePrompt> certificate;
};

/// A request body that can be read only once. This stops Qt from automatically resending the request when its connection breaks.
class SingleUseBody final : public QIODevice
{
public:
    explicit SingleUseBody(QByteArray bytes) : m_bytes(std::move(bytes)) { open(ReadOnly | Unbuffered); }

    [[nodiscard]] bool isSequential() const override { return true; }
    [[nodiscard]] qint64 bytesAvailable() const override { return m_bytes.size() - m_read; }

protected:
    qint64 readData(char *into, qint64 limit) override
    {
        const qint64 count = std::min<qint64>(limit, m_bytes.size() - m_read);
        std::copy_n(m_bytes.constData() + m_read, count, into);
        m_read += count;
        return count == 0 && limit > 0 ? -1 : count;
    }
    qint64 writeData(const char *, qint64) override { return -1; }

private:
    QByteArray m_bytes;
    qint64 m_read = 0;
};

QNetworkRequest headOf(const NodeRequest &request)
{
    QUrl url(request.node);
    url.setPath(request.node.path() + request.path.section(u'?', 0, 0), QUrl::TolerantMode);
    if (request.path.contains(u'?'))
        url.setQuery(request.path.section(u'?', 1), QUrl::StrictMode);
    QNetworkRequest head(url);
    head.setAttribute(QNetworkRequest::CookieLoadControlAttribute, QNetworkRequest::Manual);
    head.setAttribute(QNetworkRequest::CookieSaveControlAttribute, QNetworkRequest::Manual);
    head.setAttribute(QNetworkRequest::AuthenticationReuseAttribute, QNetworkRequest::Manual);
    head.setAttribute(QNetworkRequest::RedirectPolicyAttribute, QNetworkRequest::ManualRedirectPolicy);
    head.setAttribute(QNetworkRequest::CacheLoadControlAttribute, QNetworkRequest::AlwaysNetwork);
    head.setRawHeader("Accept", "application/json");
    if (!request.authorization.isEmpty())
        head.setRawHeader("Authorization", request.authorization.reveal());
    if (request.orgId > 0)
        head.setRawHeader(organisationHeader, QByteArray::number(request.orgId));
    if (!request.body.empty())
        head.setRawHeader("Content-Type", "application/json");
    return head;
}

QString problemOf(const QNetworkReply &reply, const NodeRequest &request, const RequestState &notes)
{
    const QString node = shortAddress(request.node);
    if (notes.isTimedOut)
        return HttpClient::tr("%1 did not respond within %L2 s.").arg(node).arg(static_cast<double>(request.deadline.count()) / 1000);
    switch (reply.error()) {
    case QNetworkReply::ConnectionRefusedError: return HttpClient::tr("Connection refused by %1.").arg(node);
    case QNetworkReply::HostNotFoundError: return HttpClient::tr("The host name %1 could not be resolved.").arg(request.node.host());
    case QNetworkReply::NoError: // the body is too short
    case QNetworkReply::RemoteHostClosedError: return HttpClient::tr("%1 closed the connection.").arg(node);
    case QNetworkReply::SslHandshakeFailedError:
        return notes.certificate ? HttpClient::tr("The certificate of %1 is not trusted.").arg(node)
                                 : HttpClient::tr("TLS handshake with %1 failed.").arg(node);
    default: return u"%1: %2"_s.arg(node, reply.errorString());
    }
}

/// Qt reports a reset HTTP/2 stream with the same codes as an error status, and does not compare such a stream with its length.
bool isWholeResponse(const QNetworkReply &reply, int status, const RequestState &notes)
{
    if (status >= 400)
        return reply.error() >= QNetworkReply::ContentAccessDenied;
    const qint64 announced = reply.hasRawHeader("Content-Encoding") ? 0 : reply.rawHeader("Content-Length").toLongLong();
    return reply.error() == QNetworkReply::NoError && notes.streamedBytes + reply.bytesAvailable() >= announced;
}

NodeOutcome outcomeOf(QNetworkReply &reply, const NodeRequest &request, const RequestState &notes)
{
    NodeOutcome outcome;
    outcome.address = shortAddress(request.node);
    outcome.took = std::chrono::milliseconds(notes.since.elapsed());
    outcome.status = reply.attribute(QNetworkRequest::HttpStatusCodeAttribute).toInt();
    const auto error = reply.error();
    if (outcome.status > 0 && isWholeResponse(reply, outcome.status, notes)) {
        outcome.kind = NodeOutcome::Kind::Responded;
        outcome.body = reply.readAll();
        outcome.nodeName = QString::fromUtf8(reply.rawHeader("X-Mdash-Node"));
        if (reply.hasRawHeader("X-MD-Stale"))
            outcome.staleSeconds = reply.rawHeader("X-MD-Stale").toInt();
        return outcome;
    }
    outcome.problem = problemOf(reply, request, notes);
    outcome.certificate = notes.certificate;
    if (notes.certificate)
        outcome.kind = NodeOutcome::Kind::Untrusted;
    else if (notes.isTimedOut)
        outcome.kind = NodeOutcome::Kind::TimedOut;
    else if (error == QNetworkReply::ConnectionRefusedError || error == QNetworkReply::HostNotFoundError ||
             error == QNetworkReply::SslHandshakeFailedError)
        outcome.kind = NodeOutcome::Kind::Unreachable;
    return outcome;
}

void streamBody(QNetworkReply &reply, const BodySink &sink)
{
    reply.setReadBufferSize(1 << 20);
    const auto forward = [&reply, sink] {
        if (reply.bytesAvailable() > 0 && reply.attribute(QNetworkRequest::HttpStatusCodeAttribute) == 200 && !sink(reply.readAll()))
            QMetaObject::invokeMethod(&reply, &QNetworkReply::abort, Qt::QueuedConnection);
    };
    QObject::connect(&reply, &QNetworkReply::readyRead, &reply, forward);
    QObject::connect(&reply, &QNetworkReply::finished, &reply, forward);
}

} // namespace

HttpClient::~HttpClient()
{
    // A reply emits finished() during destruction, when its context may already be partly destroyed.
    for (QNetworkReply *reply : m_network.findChildren<QNetworkReply *>() + m_writeNetwork.findChildren<QNetworkReply *>())
        reply->disconnect();
}

QNetworkReply *HttpClient::start(const NodeRequest &request)
{
    QNetworkRequest head = headOf(request);
    if (m_trusted.tls())
        head.setSslConfiguration(*m_trusted.tls());
    const QByteArray body = QByteArray::fromStdString(request.body);
    if (!request.isWrite)
        return m_network.sendCustomRequest(head, request.method, body);
    // Each write gets a new connection. An idle one may have been closed, which would leave the outcome unknown. Clearing the connection
    // cache of a shared manager would leave other writes in flight hanging.
    auto *network = new QNetworkAccessManager(&m_writeNetwork);
    QObject::connect(network, &QNetworkAccessManager::finished, network, &QObject::deleteLater);
    head.setHeader(QNetworkRequest::ContentLengthHeader, body.size());
    head.setAttribute(QNetworkRequest::DoNotBufferUploadDataAttribute, true);
    auto *once = new SingleUseBody(body);
    QNetworkReply *reply = network->sendCustomRequest(head, request.method, once);
    once->setParent(reply);
    return reply;
}

QPointer<QNetworkReply> HttpClient::send(const NodeRequest &request, QObject *context, Done done)
{
    const auto notes = std::make_shared<RequestState>();
    notes->since.start();
    QNetworkReply *reply = start(request);
    if (request.onData)
        streamBody(*reply, [notes, sink = request.onData](const QByteArray &bytes) {
            notes->streamedBytes += bytes.size();
            return sink(bytes);
        });
    QObject::connect(reply, &QNetworkReply::sslErrors, reply, [this, reply, notes, node = request.node](const QList<QSslError> &errors) {
        const QSslCertificate own = reply->sslConfiguration().peerCertificate();
        if (m_trusted.accepts(node, own))
            return reply->ignoreSslErrors(errors);
        QStringList problems;
        for (const QSslError &error : errors)
            problems.append(error.errorString());
        notes->certificate = m_trusted.prompt(node, own, problems.join(u"; "_s));
    });
    QTimer::singleShot(request.deadline, reply, [reply, notes] {
        notes->isTimedOut = true;
        reply->abort();
    });
    QObject::connect(reply, &QNetworkReply::finished, context,
                     [reply, notes, request, done = std::move(done)] { done(outcomeOf(*reply, request, *notes)); });
    QObject::connect(reply, &QNetworkReply::finished, reply, &QObject::deleteLater);
    return reply;
}

} // namespace mdash::console
