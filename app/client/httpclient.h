#pragma once

#include "base/secret.h"
#include "client/trustedcertificates.h"

#include <QCoreApplication>
#include <QNetworkAccessManager>
#include <QPointer>

#include <chrono>
#include <functional>
#include <optional>
#include <string>

class QNetworkReply;

namespace mdash::console {

/// Takes the body of a response with status 200 while it arrives. Returning false aborts the request.
using BodySink = std::function<bool(const QByteArray &)>;

/// One request to one node.
struct NodeRequest
{
    QByteArray method = "GET";
    QUrl node;
    QString path; // including the query string, such as `/api/users?query=ana`
    std::string body; // JSON
    Secret authorization; // value of the Authorization header; empty for none
    std::chrono::milliseconds deadline{30'000};
    bool isWrite = false; // a write is sent only once, on its own connection
    qint64 orgId = 0; // with 0, the node uses the user's last selected organisation
    BodySink onData = {};
};

inline constexpr const char *organisationHeader = "X-Grafana-Org-Id";

struct NodeOutcome
{
    enum class Kind {
        Responded,
        Unreachable, // the node did not process the request
        ConnectionLost, // the node may have processed the request
        TimedOut, // no response within the deadline; the node may have processed the request
        Untrusted, // nothing was sent; `certificate` must be accepted first
    };
    Kind kind = Kind::ConnectionLost;
    int status = 0;
    QByteArray body;
    QString nodeName; // as reported by the node, which a load balancer may have selected
    QString problem; // error message, if there was no response
    std::optional<int> staleSeconds; // age of the cached response, if the database is unavailable
    std::optional<CertificatePrompt> certificate;
    std::chrono::milliseconds took{0};
    QString address; // host and port that the request was sent to

    /// The node's name, or the address if no node has identified itself.
    [[nodiscard]] QString responder() const { return nodeName.isEmpty() ? address : nodeName; }
};

/// HTTP client for nodes. It uses no cookies, follows no redirects and accepts only trusted certificates. Used on its owner's thread.
class HttpClient
{
    Q_DECLARE_TR_FUNCTIONS(HttpClient)

public:
    explicit HttpClient(TrustedCertificates &trusted) : m_trusted(trusted) {}
    ~HttpClient();

    using Done = std::function<void(const NodeOutcome &)>;
    /// Calls @p done once, asynchronously, on this thread, unless @p context has been destroyed. Aborting the returned reply gives the
    /// outcome ConnectionLost.
    QPointer<QNetworkReply> send(const NodeRequest &request, QObject *context, Done done);

private:
    [[nodiscard]] QNetworkReply *start(const NodeRequest &request);

    TrustedCertificates &m_trusted;
    QNetworkAccessManager m_network;
    QObject m_writeNetwork; // parent of one QNetworkAccessManager per write in flight
};

} // namespace mdash::console
