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

/// One request to one node.
struct NodeRequest
{
    QByteArray method = "GET";
    QUrl node;
    QString path; // with its query, such as `/api/users?query=ana`
    std::string body; // JSON
    Secret authorization; // value of the header; empty: none
    std::chrono::milliseconds deadline{30'000};
    bool isOrder = false; // changes something: goes out once, on a connection of its own
    qint64 orgId = 0; // 0: the node uses the one that the user chose last
};

inline constexpr const char *organisationHeader = "X-Grafana-Org-Id";

struct NodeOutcome
{
    enum class Kind {
        Answered,
        NotReached, // the node did nothing
        Lost, // the line broke: the node may have done it
        Late, // no answer within the deadline: the node may have done it
        Untrusted, // nothing was sent: `certificate` is to be accepted first
    };
    Kind kind = Kind::Lost;
    int status = 0;
    QByteArray body;
    QString nodeName; // as the node calls itself; a balancer may have chosen it
    QString problem; // a sentence, unless it answered
    std::optional<int> staleSeconds; // the database is away, and this is as old
    std::optional<CertificateQuestion> certificate;
    std::chrono::milliseconds took{0};
};

/// Speaks HTTP with nodes: no cookies, no redirects, and only certificates that are trusted. Lives on the thread of its parent.
class HttpLine
{
    Q_DECLARE_TR_FUNCTIONS(HttpLine)

public:
    explicit HttpLine(TrustedCertificates &trusted) : m_trusted(trusted) {}
    ~HttpLine();

    using Done = std::function<void(const NodeOutcome &)>;
    /// Calls @p done once, later, on this thread, and never after @p context is gone. abort() of what is returned makes it Lost.
    QPointer<QNetworkReply> send(const NodeRequest &request, QObject *context, Done done);

private:
    [[nodiscard]] QNetworkReply *start(const NodeRequest &request);

    TrustedCertificates &m_trusted;
    QNetworkAccessManager m_network;
    QObject m_orders; // owns a network for each order under way
};

} // namespace mdash::console
