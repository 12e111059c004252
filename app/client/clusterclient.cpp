#include "client/clusterclient.h"

#include "client/nodeaddress.h"
#include "client/nodeerror.h"
#include "client/readiness.h"

#include <QDateTime>
#include <QNetworkReply>
#include <QRandomGenerator>

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash::console {

using Phase = ConnectionState::Phase;

struct ClusterClient::Pending
{
    ApiCall call;
    QPointer<QObject> context;
    Done done;
    QElapsedTimer since;
    QUrl node; // the node handling the call; empty while the call waits
    QPointer<QNetworkReply> reply;
    int failovers = 0; // number of retries on another node
    bool hasSignedInAgain = false, hasSearchedAgain = false; // one retry after a 401, and one after a 503
    bool awaitsPermit = false;
    RequestInfo requestInfo; // describes the last attempt

    [[nodiscard]] std::chrono::milliseconds left() const { return call.deadline - std::chrono::milliseconds(since.elapsed()); }
};

namespace {

/// Exponential backoff from 0.5 s to 10 s, with jitter so that many consoles do not reconnect at once.
std::chrono::milliseconds pauseAfter(int failures)
{
    const int maxDelayMs = std::min(10'000, 500 << std::min(failures, 5));
    return std::chrono::milliseconds(maxDelayMs / 2 + QRandomGenerator::global()->bounded(maxDelayMs / 2));
}

} // namespace

ClusterClient::ClusterClient(const QString &certificates, QObject *parent) : QObject(parent), m_trusted(certificates)
{
    m_retry.setSingleShot(true);
    connect(&m_retry, &QTimer::timeout, this, &ClusterClient::search);
    m_watch.setInterval(1s);
    connect(&m_watch, &QTimer::timeout, this, &ClusterClient::watch);
}

ClusterClient::~ClusterClient() = default;

void ClusterClient::set(ConnectionState state)
{
    state.isBalancer = m_addresses.isBalancer(state.node);
    if (state.isBalancer)
        state.nodeName = shortAddress(state.node);
    if (state == m_state)
        return;
    m_state = std::move(state);
    Q_EMIT stateChanged();
}

void ClusterClient::open(const QList<QUrl> &seeds, const Credentials &credentials, const QStringList &known)
{
    const auto calls = m_calls; // a call for one cluster must never reach another
    for (const PendingCall &pending : calls)
        finish(pending, fail(ErrorCode::Unavailable, tr("Another cluster was opened.")));
    m_addresses.reset(seeds);
    m_addresses.setAdvertised(known);
    m_pinned.clear();
    m_credentials = credentials;
    m_authorization = {};
    m_failedSearches = 0;
    set({.phase = Phase::Searching});
    search();
}

void ClusterClient::signIn(const Credentials &credentials)
{
    m_credentials = credentials;
    m_authorization = {};
    m_retry.stop(); // each search ends in an attempt, and a second one would find a code used
    if (m_state.node.isEmpty() || m_search)
        retryNow();
    else
        startSession();
}

void ClusterClient::signOut(QObject *context, std::function<void()> done)
{
    m_credentials = {}; // otherwise a call in flight would sign in again
    if (!std::exchange(m_hasSession, false) || m_authorization.isEmpty() || m_state.phase != Phase::Online) {
        QMetaObject::invokeMethod(context, std::move(done), Qt::QueuedConnection);
        return;
    }
    endSession(m_http, m_state.node, m_authorization, context, std::move(done));
}

Result<void> ClusterClient::acceptCertificate()
{
    auto kept = m_state.certificate ? m_trusted.accept(*m_state.certificate) : Result<void>();
    retryNow();
    return kept;
}

void ClusterClient::retryNow()
{
    m_failedSearches = 0;
    search();
}

void ClusterClient::pin(const QUrl &node)
{
    m_pinned = node;
    retryNow();
}

void ClusterClient::setInBackground(bool isInBackground)
{
    m_isInBackground = isInBackground;
    updatePollInterval();
}

void ClusterClient::updatePollInterval()
{
    const std::chrono::milliseconds pause = m_isInBackground && m_calls.empty() ? 10s : 1s;
    if (m_watch.intervalAsDuration() != pause) // setInterval() restarts the timer
        m_watch.setInterval(pause);
}

void ClusterClient::addKnownNodes(const QStringList &addresses, const QString &publicUrl)
{
    m_addresses.setAdvertised(addresses);
    m_addresses.setPublicUrl(publicUrl);
    set(m_state);
}

void ClusterClient::recordResponder(const QUrl &address, const NodeOutcome &outcome)
{
    m_addresses.recordResponder(address, outcome.nodeName);
    ConnectionState state = m_state;
    if (address == state.node && !outcome.nodeName.isEmpty())
        state.nodeName = outcome.nodeName;
    set(state);
}

void ClusterClient::allowPlainHttp(std::optional<bool> isAllowed)
{
    if (isAllowed == m_addresses.allowsPlainHttp())
        return;
    m_addresses.allowPlainHttp(isAllowed);
    if (m_addresses.isWithheld(m_pinned))
        m_pinned.clear();
    if (m_addresses.isWithheld(m_state.node))
        set({.phase = Phase::Searching, .nodeName = m_state.nodeName, .user = m_state.user});
    if (m_state.phase == Phase::Searching || m_search)
        retryNow();
    Q_EMIT plainHttpChanged();
}

void ClusterClient::returnToBalancer()
{
    const bool isAway = m_state.phase == Phase::Searching || (m_state.phase == Phase::Online && !m_state.isBalancer);
    if (isAway && !m_search && m_pinned.isEmpty() && m_addresses.isBalancer(preferredAddress()))
        search();
}

QUrl ClusterClient::preferredAddress() const
{
    QUrl first = m_addresses.entered().value(0);
    if (m_state.node.isEmpty() || m_addresses.isBalancer(first))
        return first;
    return m_state.phase == Phase::Online ? m_state.node : QUrl();
}

void ClusterClient::search()
{
    m_retry.stop();
    if (m_search) {
        m_search->disconnect(this);
        m_search->deleteLater();
    }
    m_search = new NodeFinder(m_pollTimer, m_pinned.isEmpty() ? nodes() : QList<QUrl>{m_pinned}, this, preferredAddress());
    connect(m_search, &NodeFinder::ended, this, &ClusterClient::onFound);
}

void ClusterClient::onFound(const NodeFinder::Found &found)
{
    m_search->deleteLater();
    m_search = nullptr;
    ConnectionState state = m_state;
    state.certificate.reset();
    if (found.node.isEmpty()) {
        m_watch.stop();
        state.phase = found.certificate ? Phase::CertificateNeeded : Phase::Searching;
        state.problem = found.problem;
        state.certificate = found.certificate;
        state.databaseFault.clear();
        failWaiting({ErrorCode::Unavailable, found.problem, {}, {}}, true);
        m_retry.start(found.certificate ? 10s : pauseAfter(m_failedSearches++));
        return set(state);
    }
    m_failedSearches = 0;
    const bool isOther = m_state.phase != Phase::Online || (found.isReady && found.node != m_state.node);
    if (isOther) {
        state.node = found.node;
        state.nodeName = found.nodeName.isEmpty() ? shortAddress(found.node) : found.nodeName;
    }
    if (found.node == state.node)
        state.databaseFault = found.databaseFault;
    state.problem = found.isReady ? QString()
                    : m_addresses.isBalancer(state.node)
                        ? tr("The load balancer %1 has no node that is ready.").arg(shortAddress(state.node))
                        : tr("%1 is not ready, and no other node is available.").arg(state.nodeName);
    const bool hasCode = m_credentials.kind == Credentials::Kind::Code && !m_credentials.secret.isEmpty();
    if (m_authorization.isEmpty() && hasCode) {
        state.problem.clear(); // a node that is not ready may accept it
    } else if (m_authorization.isEmpty() && !found.databaseFault.isEmpty()) {
        const bool isKnown = m_state.phase == Phase::SignInNeeded && !m_state.databaseFault.isEmpty(); // keeps the result of an attempt
        const QString hint = tr("Passwords need the database. Once the nodes are in outage mode, sign in with a one-time code from"
                                " \"metrics-dashboard-server admin sign-in-code\".");
        state.problem = isKnown ? m_state.problem : found.databaseFault + u' ' + hint;
    }
    const QString before = m_state.nodeName;
    set(state);
    if (m_authorization.isEmpty())
        return startSession();
    state.phase = Phase::Online;
    set(state);
    m_watch.start();
    if (isOther)
        Q_EMIT failedOver(before, m_state.nodeName);
    sendWaiting();
}

void ClusterClient::startSession()
{
    ConnectionState state = m_state;
    if (m_credentials.secret.isEmpty()) { // not entered yet, or discarded after a single use
        const bool isExplained = std::exchange(state.phase, Phase::SignInNeeded) == Phase::SignInNeeded && !state.problem.isEmpty();
        if (!state.user.isEmpty() && !isExplained) // otherwise it says why the node is not ready
            state.problem = tr("The session has ended. Sign in again; your input is kept.");
        set(state);
        return failWaiting({ErrorCode::Unauthenticated, tr("Sign in first."), {}, {}}, false);
    }
    const bool isRenewal = std::exchange(state.phase, Phase::SigningIn) == Phase::Online;
    set(state);
    console::signIn(m_http, m_state.node, m_credentials, this, [this, isRenewal](const Result<SignedIn> &session) {
        if (m_state.node.isEmpty()) // plain HTTP was forbidden meanwhile
            return;
        ConnectionState next = m_state;
        if (session) {
            m_authorization = session->authorization;
            m_hasSession = session->isSession;
            if (m_credentials.kind == Credentials::Kind::Code || !m_credentials.signsInAgain)
                m_credentials = {};
            next.phase = Phase::Online;
            next.user = session->user;
            next.problem.clear();
            set(next);
            m_watch.start();
            Q_EMIT signedIn();
            Q_EMIT failedOver({}, next.nodeName);
            return sendWaiting();
        }
        next.problem = session.error().detail;
        if (session.error().messageId == "login.needsCode"_L1) { // the user can enter one, or wait until the password works again
            next.phase = Phase::SignInNeeded;
            set(next);
            m_retry.start(10s);
            return failWaiting(session.error(), false);
        }
        if (session.error().code == ErrorCode::Unavailable) { // another node may be able to verify the credentials
            next.phase = Phase::Searching;
            set(next);
            m_retry.start(pauseAfter(m_failedSearches++));
            return;
        }
        if (isRenewal)
            next.problem = tr("The session has ended, and signing in again failed: %1").arg(next.problem);
        m_credentials.secret = {};
        next.phase = Phase::SignInNeeded;
        set(next);
        failWaiting(session.error(), false);
    });
}

/// Polls the current node. A killed node refuses the connection, and a frozen or unreachable one times out.
void ClusterClient::watch()
{
    updatePollInterval();
    if (m_isPolling || m_search || m_state.node.isEmpty())
        return;
    m_isPolling = true;
    m_pollTimer.send({.node = m_state.node, .path = u"/readyz"_s, .deadline = 1500ms}, this,
                     [this, node = m_state.node](const NodeOutcome &outcome) {
                         m_isPolling = false;
                         if (node != m_state.node || m_state.phase != Phase::Online)
                             return;
                         if (outcome.kind != NodeOutcome::Kind::Responded || isBalancerError(outcome))
                             return leave(node, readinessProblemIn(outcome));
                         recordResponder(node, outcome);
                         onWatched(outcome);
                     });
}

void ClusterClient::onWatched(const NodeOutcome &outcome)
{
    const Readiness readiness = readinessIn(outcome).value_or(Readiness());
    if (m_state.databaseFault.isEmpty() || !m_sinceDatabaseFault.isValid())
        m_sinceDatabaseFault.start();
    ConnectionState state = m_state;
    state.latencyMs = static_cast<int>(outcome.took.count());
    state.databaseFault = readiness.databaseFault;
    state.outage = readiness.outage;
    if (readiness.isReady)
        state.problem.clear();
    set(state);
    // Nodes detect a database outage up to a second apart. A node that still reports ready within that time is no better than this one.
    const bool mayBeOutage = !readiness.databaseFault.isEmpty() && !m_sinceDatabaseFault.hasExpired(1'900);
    m_unreadyPolls = readiness.isReady ? 0 : m_unreadyPolls + 1;
    const bool mayBeOneNode = m_state.isBalancer && m_unreadyPolls < 3; // a load balancer needs two checks to take a node out
    if (!readiness.isReady && !mayBeOutage && !mayBeOneNode)
        search(); // requests keep using this node until another one is ready
}

void ClusterClient::leave(const QUrl &node, const QString &problem)
{
    if (node != m_state.node || m_state.phase != Phase::Online)
        return;
    ConnectionState state = m_state;
    state.phase = Phase::Searching;
    state.problem = problem;
    state.latencyMs.reset();
    state.databaseFault.clear();
    m_watch.stop();
    set(state);
    search();
    const auto calls = m_calls; // a copy, because abort() finishes calls synchronously and modifies the list
    for (const PendingCall &pending : calls) {
        if (pending->node == node && pending->reply)
            pending->reply->abort();
    }
}

void ClusterClient::send(const ApiCall &call, QObject *context, Done done)
{
    auto pending = std::make_shared<Pending>();
    pending->call = call;
    pending->call.orgId = call.orgId ? call.orgId : m_orgId;
    pending->context = context;
    pending->done = std::move(done);
    pending->since.start();
    m_calls.push_back(pending);
    updatePollInterval();
    if (endIfCancelled(pending))
        return;
    if (m_state.phase == Phase::Online)
        dispatch(pending);
    else if (m_state.phase == Phase::SignInNeeded || m_state.phase == Phase::Closed)
        QMetaObject::invokeMethod(
            this, [this, pending] { finish(pending, fail(ErrorCode::Unauthenticated, tr("Sign in first."))); }, Qt::QueuedConnection);
}

void ClusterClient::fetchFrom(const QString &address, const QString &path, QObject *context, HttpClient::Done done)
{
    const QUrl node = m_addresses.parse(address);
    if (nodes().contains(node)) {
        m_http.send({.node = node, .path = path, .authorization = m_authorization, .deadline = 8s, .orgId = m_orgId}, context,
                    std::move(done));
        return;
    }
    const NodeOutcome outcome{.kind = NodeOutcome::Kind::Unreachable,
                              .problem = m_addresses.isWithheld(node) ? tr("Plain HTTP is not allowed for this connection.")
                                                                      : tr("No running node advertises this address.")};
    QMetaObject::invokeMethod(context, [outcome, done = std::move(done)] { done(outcome); }, Qt::QueuedConnection);
}

bool ClusterClient::probe(const QString &address, QObject *context, HttpClient::Done done)
{
    const QUrl node = m_addresses.parse(address);
    if (node.isEmpty())
        return false;
    m_pollTimer.send({.node = node, .path = u"/readyz"_s, .deadline = 2500ms}, context, std::move(done));
    return true;
}

QNetworkRequest ClusterClient::socketRequest(const QString &path) const
{
    QUrl url = m_state.node;
    url.setScheme(url.scheme() == "https"_L1 ? u"wss"_s : u"ws"_s);
    url.setPath(url.path() + path);
    QNetworkRequest request(url);
    request.setRawHeader("Authorization", m_authorization.reveal());
    if (m_orgId > 0)
        request.setRawHeader(organisationHeader, QByteArray::number(m_orgId));
    if (m_trusted.tls())
        request.setSslConfiguration(*m_trusted.tls());
    return request;
}

void ClusterClient::sendWaiting()
{
    const auto calls = m_calls;
    for (const PendingCall &pending : calls) {
        if (pending->node.isEmpty() && !pending->awaitsPermit)
            dispatch(pending);
    }
}

void ClusterClient::failWaiting(const Error &error, bool onlyLate)
{
    const auto calls = m_calls;
    for (const PendingCall &pending : calls) {
        if (pending->node.isEmpty() && !pending->awaitsPermit && (!onlyLate || pending->left() <= 0ms))
            finish(pending, tl::unexpected(error));
    }
}

void ClusterClient::setOrganisation(qint64 orgId)
{
    m_orgId = orgId;
    m_firstOrgId = m_firstOrgId ? m_firstOrgId : orgId;
}

void ClusterClient::cancel(ChangeTicket &ticket)
{
    ticket.isCancelled = true;
    for (const PendingCall &pending : m_calls) {
        if (pending->node.isEmpty() && endIfCancelled(pending))
            pending->awaitsPermit = false;
    }
    Q_EMIT cancelled();
}

QStringList ClusterClient::heldWrites() const
{
    QStringList titles;
    for (const PendingCall &pending : m_calls) {
        if (pending->awaitsPermit)
            titles.append(pending->call.ticket ? pending->call.ticket->title : QString());
    }
    return titles;
}

bool ClusterClient::endIfCancelled(const PendingCall &pending)
{
    if (!pending->call.ticket || !pending->call.ticket->isCancelled)
        return false;
    const auto end = [this, pending] { finish(pending, fail(ErrorCode::Forbidden, tr("Cancelled before it was sent."), notSent)); };
    QMetaObject::invokeMethod(this, end, Qt::QueuedConnection);
    return true;
}

void ClusterClient::dispatch(const PendingCall &pending)
{
    if (endIfCancelled(pending))
        return;
    if (pending->call.isRepeatable || !m_gate)
        return transmit(pending);
    pending->awaitsPermit = true;
    m_gate([this, pending](const Result<void> &permit) {
        QMetaObject::invokeMethod(this, [this, pending, permit] { onPermit(pending, permit); }, Qt::QueuedConnection);
    });
}

void ClusterClient::onPermit(const PendingCall &pending, const Result<void> &permit)
{
    if (std::find(m_calls.begin(), m_calls.end(), pending) == m_calls.end())
        return;
    pending->awaitsPermit = false;
    pending->since.restart();
    if (endIfCancelled(pending))
        return;
    if (!permit)
        finish(pending, tl::unexpected(permit.error()));
    else if (m_state.phase == Phase::Online)
        transmit(pending);
    else if (m_state.phase == Phase::SignInNeeded)
        finish(pending, fail(ErrorCode::Unauthenticated, tr("Sign in first.")));
}

void ClusterClient::transmit(const PendingCall &pending)
{
    const QUrl node = m_state.node;
    pending->node = node;
    pending->reply = m_http.send({.method = pending->call.method,
                                  .node = node,
                                  .path = pending->call.path,
                                  .body = pending->call.body,
                                  .authorization = m_authorization,
                                  .deadline = std::max(pending->left(), 1000ms),
                                  .isWrite = !pending->call.isRepeatable,
                                  .orgId = pending->call.orgId,
                                  .onData = pending->call.onData},
                                 this, [this, pending, node](const NodeOutcome &outcome) { onOutcome(pending, node, outcome); });
}

void ClusterClient::onOutcome(const PendingCall &pending, const QUrl &node, const NodeOutcome &outcome)
{
    using Kind = NodeOutcome::Kind;
    if (std::find(m_calls.begin(), m_calls.end(), pending) == m_calls.end())
        return;
    pending->requestInfo = {.node = outcome.responder(), .status = outcome.status, .id = requestIdIn(outcome)};
    const bool isUnavailable = outcome.kind == Kind::Unreachable || outcome.kind == Kind::ConnectionLost || outcome.kind == Kind::Untrusted;
    const bool definitelyNotApplied = outcome.kind == Kind::Unreachable || outcome.kind == Kind::Untrusted;
    const bool mayRepeat = pending->call.isRepeatable && !(pending->call.onData && outcome.status == 200);
    if (isUnavailable && (mayRepeat || definitelyNotApplied) && pending->left() > 0ms) {
        pending->node.clear();
        ++pending->failovers;
        leave(node, outcome.problem);
        if (m_state.phase == Phase::Online && pending->failovers < 5) // another call has already triggered the failover
            dispatch(pending);
        return;
    }
    if (outcome.kind != Kind::Responded) {
        if (isUnavailable && !pending->call.onData) // a download also ends this way when it is cancelled
            leave(node, outcome.problem);
        const QString unknown =
            pending->call.isRepeatable ? QString() : u' ' + tr("The change may have been applied. Check before you retry.");
        return finish(pending,
                      fail(outcome.kind == Kind::TimedOut ? ErrorCode::Timeout : ErrorCode::Unavailable, outcome.problem + unknown));
    }
    recordResponder(node, outcome);
    onResponse(pending, outcome);
}

void ClusterClient::onResponse(const PendingCall &pending, const NodeOutcome &outcome)
{
    if (outcome.status == 403 && m_gate && !pending->call.isRepeatable && errorIn(outcome).messageId == "session.readOnly"_L1) {
        pending->node.clear();
        Q_EMIT writingRejected();
        return dispatch(pending);
    }
    // the session ended, but the password may still be valid
    if (outcome.status == 401 && !std::exchange(pending->hasSignedInAgain, true)) {
        pending->node.clear();
        if (m_state.phase == Phase::Online) {
            m_authorization = {};
            startSession();
        }
        return;
    }
    if (!pending->call.isRepeatable && isStartingError(outcome) && pending->left() > 0ms) {
        pending->node.clear(); // the next search sends it again
        return m_retry.start(pauseAfter(0));
    }
    const bool mayOthersServe = outcome.status == 503 && nodes().size() > 1 && !errorIn(outcome).messageId.startsWith("database."_L1);
    if ((mayOthersServe || isBalancerError(outcome)) && pending->call.isRepeatable && !std::exchange(pending->hasSearchedAgain, true)) {
        pending->node.clear(); // the node may just be draining
        return search();
    }
    if (outcome.status >= 200 && outcome.status < 300)
        finish(pending, ApiResponse{outcome.body, outcome.nodeName, outcome.staleSeconds});
    else
        finish(pending, tl::unexpected(errorIn(outcome)));
}

void ClusterClient::finish(const PendingCall &pending, Result<ApiResponse> result)
{
    if (std::erase(m_calls, pending) == 0)
        return;
    RequestInfo &requestInfo = pending->requestInfo;
    requestInfo.at = QDateTime::currentMSecsSinceEpoch();
    requestInfo.endpoint = endpointOf(pending->call.method, pending->call.path);
    if (result) {
        result->request = requestInfo;
        if (!pending->call.isRepeatable)
            Q_EMIT writeSent(requestInfo);
    } else {
        result = tl::unexpected(withRequest(result.error(), requestInfo));
        Q_EMIT failed(result.error());
    }
    if (pending->context)
        pending->done(result);
}

} // namespace mdash::console

#include "moc_clusterclient.cpp"
