#include "client/connectiontest.h"

#include "base/json.h"
#include "client/clusterstatusfeed.h"
#include "client/nodeaddress.h"
#include "client/nodeerror.h"
#include "client/readiness.h"

#include <QHostInfo>
#include <QTcpSocket>

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash::console {

using Outcome = TestStep::Outcome;

ConnectionTest::ConnectionTest(Profile profile, Credentials credentials, const QString &certificatesFile, QObject *parent)
    : QObject(parent), m_profile(std::move(profile)), m_credentials(std::move(credentials)), m_trusted(certificatesFile),
      m_untried(m_profile.addresses())
{}

void ConnectionTest::start(const Secret &passphrase)
{
    m_since.start();
    const auto tls = tlsOf(m_profile, passphrase);
    if (!tls) {
        record(tr("Files"), Outcome::Failed, tls.error().detail);
        Q_EMIT ended();
        return;
    }
    m_trusted.use(*tls);
    nextNode();
}

void ConnectionTest::record(const QString &name, Outcome result, const QString &text)
{
    m_steps.push_back({shortAddress(m_node), name, result, text, m_since.restart()});
    Q_EMIT stepped();
}

void ConnectionTest::fetch(const QString &path, void (ConnectionTest::*handler)(const NodeOutcome &))
{
    m_http.send({.node = m_node, .path = path, .authorization = m_session.authorization, .deadline = 5s}, this,
                [this, handler](const NodeOutcome &outcome) { (this->*handler)(outcome); });
}

void ConnectionTest::nextNode()
{
    if (m_untried.isEmpty())
        return signIn();
    m_node = m_untried.takeFirst();
    QHostInfo::lookupHost(m_node.host(), this, [this](const QHostInfo &host) {
        if (host.addresses().isEmpty()) {
            record(tr("Name"), Outcome::Failed,
                   tr("The host name %1 could not be resolved. Check its spelling and your VPN.").arg(m_node.host()));
            return nextNode();
        }
        record(tr("Name"), Outcome::Passed, host.addresses().first().toString());
        connectToNode();
    });
}

void ConnectionTest::connectToNode()
{
    const auto port = static_cast<quint16>(m_node.port(m_node.scheme() == "https"_L1 ? 443 : 80));
    auto *socket = new QTcpSocket(this);
    auto *timeout = new QTimer(socket);
    const auto end = [this, socket, timeout, port](const QString &problem) {
        timeout->stop();
        socket->disconnect(this);
        socket->deleteLater();
        if (problem.isEmpty()) {
            record(tr("Connection"), Outcome::Passed, tr("Port %1 is open.").arg(port));
            return fetch(u"/readyz"_s, &ConnectionTest::handleReadiness);
        }
        record(tr("Connection"), Outcome::Failed,
               tr("Port %1: %2. Check that the node is running and that no firewall blocks the port.").arg(port).arg(problem));
        nextNode();
    };
    connect(socket, &QTcpSocket::connected, this, [end] { end({}); });
    connect(socket, &QTcpSocket::errorOccurred, this, [end, socket] { end(socket->errorString()); });
    connect(timeout, &QTimer::timeout, this, [end] { end(tr("no response within 3 s")); });
    timeout->start(3s);
    socket->connectToHost(m_node.host(), port);
}

void ConnectionTest::handleReadiness(const NodeOutcome &outcome)
{
    const bool isEncrypted = m_node.scheme() == "https"_L1;
    if (outcome.certificate) {
        record(tr("TLS"), Outcome::Failed,
               tr("%1. Choose its CA certificate under Advanced, or connect to review and trust it.").arg(outcome.certificate->problem));
        return nextNode();
    }
    if (outcome.kind != NodeOutcome::Kind::Responded) {
        record(isEncrypted ? tr("TLS") : tr("Node"), Outcome::Failed,
               isEncrypted ? tr("%1 It may require a client certificate, or plain http.").arg(outcome.problem)
                           : tr("%1 It may require https.").arg(outcome.problem));
        return nextNode();
    }
    record(tr("TLS"), isEncrypted ? Outcome::Passed : Outcome::Warning,
           isEncrypted ? tr("The certificate is trusted.") : tr("None: the password is sent unencrypted."));
    const bool isNode = !outcome.nodeName.isEmpty() && (outcome.status == 200 || outcome.status == 503);
    if (isBalancerError(outcome))
        record(tr("Node"), Outcome::Failed, readinessProblemIn(outcome));
    else if (!isNode)
        record(tr("Node"), Outcome::Failed, tr("The response has status %1 and is not from a Metrics Dashboard node.").arg(outcome.status));
    else if (outcome.status == 200)
        record(tr("Node"), Outcome::Passed, tr("%1 is ready.").arg(outcome.nodeName));
    else
        record(tr("Node"), Outcome::Warning,
               tr("%1 is not ready. %2").arg(outcome.nodeName, readinessIn(outcome).value_or(Readiness()).reason));
    if (isNode && m_responding.isEmpty())
        m_responding = m_node;
    nextNode();
}

void ConnectionTest::signIn()
{
    m_node = m_responding;
    if (m_node.isEmpty() || m_credentials.secret.isEmpty()) {
        if (!m_node.isEmpty())
            record(tr("Sign in"), Outcome::Warning, tr("Skipped: enter the password or the token."));
        Q_EMIT ended();
        return;
    }
    console::signIn(m_http, m_node, m_credentials, this, [this](const Result<SignedIn> &session) {
        record(tr("Sign in"), session ? Outcome::Passed : Outcome::Failed, session ? UserText(tr("Accepted.")) : session.error().detail);
        if (!session) {
            Q_EMIT ended();
            return;
        }
        m_session = *session;
        fetch(u"/api/cluster"_s, &ConnectionTest::handleVersion);
    });
}

void ConnectionTest::handleVersion(const NodeOutcome &outcome)
{
    QString version;
    QStringList advertised;
    if (const auto document = JsonDocument::parse(outcome.body.toStdString())) {
        for (const JsonValue &node : document->root()["nodes"].elements()) {
            advertised.append(node["url"].text());
            version = node["self"].boolean() ? node["version"].text() : version;
        }
    }
    const QString warning =
        version.isEmpty() ? tr("The node does not report its version.") : otherVersionMessage(outcome.nodeName, version);
    record(tr("Version"), warning.isEmpty() ? Outcome::Passed : Outcome::Warning, warning.isEmpty() ? version : warning);
    checkFailover(advertised);
    fetch(u"/api/user"_s, &ConnectionTest::handleRole);
}

void ConnectionTest::checkFailover(const QStringList &advertised)
{
    ClusterAddresses addresses;
    addresses.reset(m_profile.addresses());
    addresses.setAdvertised(advertised);
    if (advertised.size() > 1 && addresses.hasPlainHttpNodes() && m_profile.allowsPlainHttp != true)
        record(tr("Failover"), Outcome::Warning, tr("Needs TLS on the nodes, or plain HTTP allowed under Advanced."));
}

void ConnectionTest::handleRole(const NodeOutcome &outcome)
{
    const auto document = JsonDocument::parse(outcome.body.toStdString());
    if (document && document->root()["isGrafanaAdmin"].boolean())
        record(tr("Role"), Outcome::Passed, tr("Server administrator."));
    else
        record(tr("Role"), Outcome::Warning, tr("Not a server administrator: some pages will be unavailable."));
    if (m_session.isSession)
        endSession(m_http, m_node, m_session.authorization, this, [this] { Q_EMIT ended(); });
    else
        Q_EMIT ended();
}

} // namespace mdash::console

#include "moc_connectiontest.cpp"
