#include "client/httpline.h"

#include "client/nodeaddress.h"

#include <QElapsedTimer>
#include <QNetworkReply>
#include <QTimer>

#include <algorithm>
#include <memory>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

/// What is learnt of a request before it ends.
struct Notes
{
    QElapsedTimer since;
    bool isLate = false;
    std::optional<CertificateQuestion> certificate;
};

/// A body that can be read once. Qt sends a request again by itself when its connection breaks; without a body to repeat it cannot.
class OnceBody final : public QIODevice
{
public:
    explicit OnceBody(QByteArray bytes) : m_bytes(std::move(bytes)) { open(ReadOnly | Unbuffered); }

    [[nodiscard]] bool isSequential() const override { return true; }
    [[nodiscard]] qint64 bytesAvailable() const override { return m_bytes.size() - m_read; }

protected:
    qint64 readData(char *into, qint64 most) override
    {
        const qint64 count = std::min<qint64>(most, m_bytes.size() - m_read);
        std::copy_n(m_bytes.constData() + m_read, count, into);
        m_read += count;
        return count == 0 && most > 0 ? -1 : count;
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

QString problemOf(const QNetworkReply &reply, const NodeRequest &request, const Notes &notes)
{
    const QString node = shortAddress(request.node);
    if (notes.isLate)
        return HttpLine::tr("%1 did not respond within %L2 s.").arg(node).arg(static_cast<double>(request.deadline.count()) / 1000);
    switch (reply.error()) {
    case QNetworkReply::ConnectionRefusedError: return HttpLine::tr("Nothing listens at %1.").arg(node);
    case QNetworkReply::HostNotFoundError: return HttpLine::tr("The host name %1 could not be resolved.").arg(request.node.host());
    case QNetworkReply::RemoteHostClosedError: return HttpLine::tr("%1 closed the connection.").arg(node);
    case QNetworkReply::SslHandshakeFailedError:
        return notes.certificate ? HttpLine::tr("The certificate of %1 is not trusted.").arg(node)
                                 : HttpLine::tr("TLS handshake with %1 failed.").arg(node);
    default: return u"%1: %2"_s.arg(node, reply.errorString());
    }
}

NodeOutcome outcomeOf(QNetworkReply &reply, const NodeRequest &request, const Notes &notes)
{
    NodeOutcome outcome;
    outcome.took = std::chrono::milliseconds(notes.since.elapsed());
    outcome.status = reply.attribute(QNetworkRequest::HttpStatusCodeAttribute).toInt();
    const auto error = reply.error();
    const bool isWhole =
        error == QNetworkReply::NoError || error >= QNetworkReply::ContentAccessDenied; // from there on it is the node's own answer
    if (outcome.status > 0 && isWhole) {
        outcome.kind = NodeOutcome::Kind::Answered;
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
    else if (notes.isLate)
        outcome.kind = NodeOutcome::Kind::Late;
    else if (error == QNetworkReply::ConnectionRefusedError || error == QNetworkReply::HostNotFoundError ||
             error == QNetworkReply::SslHandshakeFailedError)
        outcome.kind = NodeOutcome::Kind::NotReached;
    return outcome;
}

} // namespace

HttpLine::~HttpLine()
{
    // A reply says "finished" while it is destroyed, and by then its context may be half gone.
    for (QNetworkReply *reply : m_network.findChildren<QNetworkReply *>() + m_orders.findChildren<QNetworkReply *>())
        reply->disconnect();
}

QNetworkReply *HttpLine::start(const NodeRequest &request)
{
    QNetworkRequest head = headOf(request);
    if (m_trusted.tls())
        head.setSslConfiguration(*m_trusted.tls());
    const QByteArray body = QByteArray::fromStdString(request.body);
    if (!request.isOrder)
        return m_network.sendCustomRequest(head, request.method, body);
    // An idle connection may be closed by now, and then nobody could tell what was done. Clearing a shared network's connections would
    // strand the orders that are under way.
    auto *network = new QNetworkAccessManager(&m_orders);
    QObject::connect(network, &QNetworkAccessManager::finished, network, &QObject::deleteLater);
    head.setHeader(QNetworkRequest::ContentLengthHeader, body.size());
    head.setAttribute(QNetworkRequest::DoNotBufferUploadDataAttribute, true);
    auto *once = new OnceBody(body);
    QNetworkReply *reply = network->sendCustomRequest(head, request.method, once);
    once->setParent(reply);
    return reply;
}

QPointer<QNetworkReply> HttpLine::send(const NodeRequest &request, QObject *context, Done done)
{
    const auto notes = std::make_shared<Notes>();
    notes->since.start();
    QNetworkReply *reply = start(request);
    QObject::connect(reply, &QNetworkReply::sslErrors, reply, [this, reply, notes, node = request.node](const QList<QSslError> &errors) {
        const QSslCertificate own = reply->sslConfiguration().peerCertificate();
        if (m_trusted.accepts(node, own))
            return reply->ignoreSslErrors(errors);
        QStringList problems;
        for (const QSslError &error : errors)
            problems.append(error.errorString());
        notes->certificate = m_trusted.question(node, own, problems.join(u"; "_s));
    });
    QTimer::singleShot(request.deadline, reply, [reply, notes] {
        notes->isLate = true;
        reply->abort();
    });
    QObject::connect(reply, &QNetworkReply::finished, context,
                     [reply, notes, request, done = std::move(done)] { done(outcomeOf(*reply, request, *notes)); });
    QObject::connect(reply, &QNetworkReply::finished, reply, &QObject::deleteLater);
    return reply;
}

} // namespace mdash::console
