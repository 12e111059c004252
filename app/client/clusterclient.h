#pragma once

#include "api/codec/describedjson.h"
#include "api/outage.h"
#include "client/clusteraddresses.h"
#include "client/nodefinder.h"
#include "client/requestinfo.h"
#include "client/signin.h"

#include <QElapsedTimer>
#include <QThreadPool>
#include <QTimer>

#include <vector>

namespace mdash::console {

/// Shared by all calls of one change that the user started.
struct ChangeTicket
{
    QString title; // such as `Disable user kim`
    bool isCancelled = false;
};

/// A read or write request to the cluster.
struct ApiCall
{
    QString path; // including the query string
    QByteArray method = "GET";
    std::string body;
    bool isRepeatable = true; // retry on another node if the node fails during the request
    std::chrono::milliseconds deadline{30'000};
    std::shared_ptr<ChangeTicket> ticket = {};
    qint64 orgId = 0; // 0 uses the client's organisation at the time of send()
    BodySink onData = {}; // for a download, which is not repeated once it has begun

    /// Creates a write request. It is never sent twice, so it can fail with an unknown outcome.
    [[nodiscard]] static ApiCall submit(QByteArray method, QString path, std::string body = "{}")
    {
        return {.path = std::move(path), .method = std::move(method), .body = std::move(body), .isRepeatable = false};
    }
};

struct ApiResponse
{
    QByteArray body;
    QString nodeName;
    std::optional<int> staleSeconds; // age of the cached response, if the database is unavailable
    RequestInfo request = {};
};

/// State of the connection to the cluster, as shown in the window.
struct ConnectionState
{
    enum class Phase { Closed, Searching, CertificateNeeded, SigningIn, SignInNeeded, Online };
    Phase phase = Phase::Closed;
    QUrl node;
    QString nodeName; // for a load balancer, its address
    bool isBalancer = false;
    QString user;
    QString problem; // message: why the client is offline, or a warning while it is online
    std::optional<CertificatePrompt> certificate;
    std::optional<int> latencyMs;
    QString databaseFault; // message, set while this node reports a database failure
    std::optional<OutageReport> outage{}; // set while this node is in outage mode
    friend bool operator==(const ConnectionState &, const ConnectionState &) = default;
};

/// Client for one cluster. It polls its current node every second, and fails over to another node if that one stops or does not respond.
/// Read requests in flight are retried on the new node. Used on one thread, which it never blocks.
class ClusterClient final : public QObject
{
    Q_OBJECT

public:
    /// @p certificates is the file that stores the certificates accepted by the user. If it is empty, they are kept in memory only.
    explicit ClusterClient(const QString &certificates = {}, QObject *parent = nullptr);
    ~ClusterClient() override;

    /// @p seeds must not be empty. @p known lists the other node addresses discovered in an earlier run.
    void open(const QList<QUrl> &seeds, const Credentials &credentials, const QStringList &known = {});
    void open(const QUrl &seed, const Credentials &credentials) { open(QList<QUrl>{seed}, credentials); }
    /// Sets the cluster's CA certificates and the client certificate. Call it before open().
    void useTls(const std::optional<QSslConfiguration> &tls) { m_trusted.use(tls); }
    /// Signs in again after the credentials were rejected or the session ended.
    void signIn(const Credentials &credentials);
    /// Ends the session on all nodes if the client is online; otherwise the session expires later. Calls @p done within one second, unless
    /// @p context has been destroyed.
    void signOut(QObject *context, std::function<void()> done);
    /// Trusts the certificate in state(). Fails if the decision cannot be saved for the next start.
    Result<void> acceptCertificate();
    /// Searches for a node immediately, without waiting for the backoff delay.
    void retryNow();
    /// Uses only @p node, even if it is unhealthy. An empty URL allows any node.
    void pin(const QUrl &node);
    /// In the background, the node is polled only every 10 s, unless a call is pending.
    void setInBackground(bool isInBackground);

    [[nodiscard]] const ConnectionState &state() const { return m_state; }
    /// False when signed in with a token.
    [[nodiscard]] bool hasSession() const { return m_hasSession; }
    /// The addresses that the client may use: the configured ones, followed by the discovered ones.
    [[nodiscard]] QList<QUrl> nodes() const { return m_addresses.usable(); }
    [[nodiscard]] const ClusterAddresses &addresses() const { return m_addresses; }
    /// Sets the node addresses and the public URL that the cluster reports.
    void addKnownNodes(const QStringList &addresses, const QString &publicUrl = {});
    void setEarlierBalancer(const QUrl &address) { m_addresses.setEarlierBalancer(address); }
    /// Sets whether discovered nodes may receive credentials over plain HTTP. Takes effect immediately. Empty means undecided, so no.
    void allowPlainHttp(std::optional<bool> isAllowed);
    /// Call this when the load balancer works. If the client has failed over from it, it switches back.
    void returnToBalancer();

    /// Sends all further calls to this organisation. With 0, calls name no organisation.
    void setOrganisation(qint64 orgId);
    [[nodiscard]] qint64 organisation() const { return m_orgId; }
    /// Whether the organisation differs from the first one that was set.
    [[nodiscard]] bool hasSwitchedOrganisation() const { return m_orgId != 0 && m_orgId != m_firstOrgId; }

    /// Message id of the error for a call that was cancelled or blocked by the gate.
    static constexpr QLatin1StringView notSent{"console.notWritten"};
    /// Stops sending calls with @p ticket. A call that has already been sent still gets its response.
    void cancel(ChangeTicket &ticket);
    /// The titles of the writes waiting at the gate. The title of a write without a ticket is empty.
    [[nodiscard]] QStringList heldWrites() const;

    using Permit = std::function<void(const Result<void> &)>;
    /// @p gate is called before each write is sent. It must call the permit once, immediately or later. The write's deadline starts then.
    void setGate(std::function<void(const Permit &)> gate) { m_gate = std::move(gate); }

    using Done = std::function<void(const Result<ApiResponse> &)>;
    /// If no node is available, waits for one until the call's deadline. Calls @p done once, asynchronously, unless @p context has been
    /// destroyed.
    void send(const ApiCall &call, QObject *context, Done done);
    /// Like send(), but parses the response as @p Type on a worker thread.
    template<class Type>
    void fetch(const ApiCall &call, QObject *context, std::function<void(const Result<Type> &)> done);

    /// Sends a request only to the node at @p address, as reported by the cluster. Includes credentials, so it sends nothing unless the
    /// address is in nodes().
    void fetchFrom(const QString &address, const QString &path, QObject *context, HttpClient::Done done);
    /// Requests /readyz from the node at @p address, without credentials and without queueing behind other requests. If the address is
    /// invalid, returns false and does not call @p done.
    bool probe(const QString &address, QObject *context, HttpClient::Done done);
    /// Builds a WebSocket request to the current node, with the credentials and the cluster's TLS configuration.
    [[nodiscard]] QNetworkRequest socketRequest(const QString &path) const;
    /// Whether the user has accepted @p certificate for @p node.
    [[nodiscard]] bool trusts(const QUrl &node, const QSslCertificate &certificate) { return m_trusted.accepts(node, certificate); }

Q_SIGNALS:
    void stateChanged();
    void plainHttpChanged();
    /// Emitted for a new session or token, before any waiting call is sent.
    void signedIn();
    /// A node rejected a write because write access is not enabled for the session. The write returns to the gate.
    void writingRejected();
    /// Emitted by cancel(). A write may have been removed from the gate before its permit was called.
    void cancelled();
    /// The client has switched to another node. @p from is empty after signing in.
    void failedOver(const QString &from, const QString &to);
    /// Emitted for every failed call. See requestOf().
    void failed(const mdash::Error &error);
    /// A write has succeeded.
    void writeSent(const mdash::console::RequestInfo &request);

private:
    struct Pending;
    using PendingCall = std::shared_ptr<Pending>;

    void set(ConnectionState state);
    [[nodiscard]] QUrl preferredAddress() const;
    void recordResponder(const QUrl &address, const NodeOutcome &outcome);
    void search();
    void onFound(const NodeFinder::Found &found);
    void startSession();
    void watch();
    void onWatched(const NodeOutcome &outcome);
    void updatePollInterval();
    void leave(const QUrl &node, const QString &problem);
    void sendWaiting();
    void failWaiting(const Error &error, bool onlyLate);
    [[nodiscard]] bool endIfCancelled(const PendingCall &pending);
    void dispatch(const PendingCall &pending);
    void onPermit(const PendingCall &pending, const Result<void> &permit);
    void transmit(const PendingCall &pending);
    void onOutcome(const PendingCall &pending, const QUrl &node, const NodeOutcome &outcome);
    void onResponse(const PendingCall &pending, const NodeOutcome &outcome);
    void finish(const PendingCall &pending, Result<ApiResponse> result);

    TrustedCertificates m_trusted;
    HttpClient m_http{m_trusted};
    HttpClient m_pollTimer{m_trusted}; // separate connections, so that polls never queue behind slow responses
    ConnectionState m_state;
    ClusterAddresses m_addresses;
    std::function<void(const Permit &)> m_gate;
    QUrl m_pinned;
    Credentials m_credentials;
    Secret m_authorization;
    bool m_hasSession = false;
    qint64 m_orgId = 0, m_firstOrgId = 0;
    NodeFinder *m_search = nullptr;
    QTimer m_retry, m_watch;
    QElapsedTimer m_sinceDatabaseFault;
    int m_failedSearches = 0, m_unreadyPolls = 0;
    bool m_isPolling = false, m_isInBackground = false;
    std::vector<PendingCall> m_calls;
};

template<class Type>
void ClusterClient::fetch(const ApiCall &call, QObject *context, std::function<void(const Result<Type> &)> done)
{
    send(call, context, [guard = QPointer<QObject>(context), done = std::move(done)](const Result<ApiResponse> &response) {
        if (!response)
            return done(tl::unexpected(response.error()));
        QThreadPool::globalInstance()->start([guard, done, body = response->body, request = response->request] {
            auto value = readResponse<Type>(std::string_view(body.constData(), static_cast<std::size_t>(body.size())));
            if (!value)
                value = tl::unexpected(withRequest(value.error(), request));
            QMetaObject::invokeMethod(
                QCoreApplication::instance(),
                [guard, done, value = std::move(value)] {
                    if (guard)
                        done(value);
                },
                Qt::QueuedConnection);
        });
    });
}

} // namespace mdash::console
