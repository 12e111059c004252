#include "base/asciitext.h"
#include "platform/http/connections/httpsession.h"
#include "platform/http/proxymismatch.h"
#include "platform/http/resourcestatus.h"
#include "platform/http/startingpage.h"

#include <boost/asio/post.hpp>

#include <QLoggingCategory>

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Q_LOGGING_CATEGORY(lcAccess, "mdash.access", QtInfoMsg)

namespace {

constexpr std::size_t UnknownRouteBody = 1u << 20;
constexpr std::size_t UnreadBody = 4u << 10; // some clients send "{}" with every request

/// Of "10.0.0.1, 10.0.0.2" the right-most: the one that our own proxy wrote.
std::string lastOf(std::string_view list)
{
    const std::size_t comma = list.rfind(',');
    std::string_view last = comma == std::string_view::npos ? list : list.substr(comma + 1);
    while (last.starts_with(' '))
        last.remove_prefix(1);
    return std::string(last);
}

bool isForwardingHeader(std::string_view lower)
{
    return lower.starts_with("x-forwarded-") || lower == "forwarded" || lower == "x-real-ip";
}

} // namespace

/// Brings the answer back to the session's thread. One that is dropped without an answer, because its worker or the
/// other server is gone, says so.
class HttpSession::Sink final : public ReplySink
{
public:
    Sink(std::shared_ptr<HttpSession> session, quint64 serial) : m_session(std::move(session)), m_serial(serial) {}
    ~Sink() override
    {
        if (m_session)
            answer(toResponse({ErrorCode::Unavailable, userText("http.serverStopping", u"the server is stopping"_s), {}, {}}, {}));
    }
    void answer(Response response) override
    {
        if (m_isAnswered.exchange(true))
            return;
        auto &io = m_session->m_thread.io();
        boost::asio::post(io, [session = std::move(m_session), serial = m_serial, response = std::move(response)]() mutable {
            session->onAnswer(serial, std::move(response));
        });
    }

private:
    std::shared_ptr<HttpSession> m_session;
    const quint64 m_serial;
    std::atomic<bool> m_isAnswered{false};
};

/// Finds the canonical path below the sub path. Answers by itself and says false if there is none.
bool HttpSession::locate(const RequestParser::Header &header)
{
    const auto target = splitTarget(header.target);
    if (!target || !isWellFormedQuery(target->query)) {
        refuse(ErrorCode::InvalidInput, userText("http.malformedTarget", u"malformed request target"_s));
        return false;
    }
    m_target = *target;
    if (isPlainPath(target->path)) {
        m_path.assign(target->path);
    } else if (auto path = canonicalPath(target->path)) {
        m_path = std::move(*path);
    } else {
        refuse(ErrorCode::InvalidInput, path.error().detail);
        return false;
    }
    const auto *direct = m_context.direct.find(m_path);
    m_isHealth = direct && direct->isHealth;
    if (m_isHealth)
        return true;
    if (isForeignHost(header)) {
        send(redirectOnce(m_context.options.rootUrl, m_target.query, 301, ProxyMismatch::HostReplaced));
        return false;
    }
    return m_context.subUrl.empty() || leaveSubPath();
}

/// As locate(), for a root URL with a path.
bool HttpSession::leaveSubPath()
{
    const std::string &prefix = m_context.subUrl;
    if (!m_context.options.serveFromSubPath) {
        const bool isKept = m_path == prefix + "/login"; // other paths that begin so may be ours
        if (isKept)
            send(explainMismatch(ProxyMismatch::PathKept));
        return !isKept;
    }
    if (m_path.starts_with(prefix) && (m_path.size() == prefix.size() || m_path[prefix.size()] == '/')) {
        m_path.erase(0, prefix.size());
        if (m_path.empty())
            m_path = "/";
        if (m_target.path.starts_with(prefix))
            m_target.path.remove_prefix(prefix.size());
        return true;
    }
    if (m_path.starts_with("/api/") || m_path.starts_with("/apis/")) // as in Grafana, for sidecars and operators that call a node directly
        return true;
    if (m_method == Method::Get) // as bookmarks of before the sub path ask
        send(redirectOnce(prefix + std::string(m_target.path) + (m_target.query.empty() ? "" : "?" + std::string(m_target.query)),
                          m_target.query, 302, ProxyMismatch::PathCutOff));
    else
        refuse(ErrorCode::NotFound, userText("common.notFound", u"Not found"_s));
    return false;
}

/// `enforce_domain`: a page of another name that resolves to us must not reach us (DNS rebinding). Prometheus asks each node for its
/// metrics by the node's own address.
bool HttpSession::isForeignHost(const RequestParser::Header &header) const
{
    if (!m_context.options.enforceDomain || m_path == "/metrics" || m_path == m_context.subUrl + "/metrics")
        return false;
    const std::string forwarded = m_isPeerTrusted ? lastOf(header.list("x-forwarded-host")) : std::string();
    const std::string host = lowered(forwarded.empty() ? header.host : std::string_view(forwarded));
    const std::size_t port = host.ends_with(']') ? std::string::npos : host.rfind(':');
    return host.substr(0, port) != lowered(m_context.options.domain);
}

/// Responds and returns false if no workers can serve the request yet.
bool HttpSession::findRoute(const RequestParser::Header &header)
{
    const ServerContext::Backend *backend = m_context.backend();
    m_match = backend ? backend->router.match(m_method, m_path) : std::nullopt;
    m_handler = m_match ? m_context.routeHandler(m_match->index) : m_context.unknownHandler();
    const auto copy = m_context.copy();
    if (auto match = copy ? copy->router.match(m_method, m_path) : std::nullopt; match && copy->serves(copy->router.at(match->index))) {
        m_match = std::move(match);
        m_copy = copy;
    }
    if (backend || m_copy)
        return true;
    if (m_method == Method::Get && !isApiPath(m_path) && header.list("accept").find("text/html") != std::string_view::npos) {
        send(startingPage(header.list("accept-language")));
    } else if (copy) {
        m_keepsAlive = false; // the body is not read
        send(toResponseAt(m_path, notPossibleInOutage(), m_thread.newTraceId()));
    } else {
        refuse(ErrorCode::Unavailable, userText("http.serverStarting", u"the server is starting"_s));
    }
    return false;
}

const Route *HttpSession::matchedRoute() const
{
    return m_match ? &(m_copy ? m_copy->router : m_context.backend()->router).at(m_match->index) : nullptr;
}

/// Finds the route and checks what the header says about the body. Answers by itself and says false if it is refused.
bool HttpSession::admit(const RequestParser::Header &header)
{
    if (!findRoute(header))
        return false;
    const Route *route = matchedRoute();
    m_bodyLimit = route ? route->bodyLimit : UnknownRouteBody;
    if (m_bodyLimit == 0)
        m_bodyLimit = UnreadBody;
    if (!header.hasBody)
        return true;
    if (header.contentLength > m_bodyLimit) {
        refuseLargeBody();
        return false;
    }
    const std::string coding = header.list("content-encoding");
    if (!coding.empty() && coding != "identity") {
        refuse(ErrorCode::UnsupportedMedia, userText("http.compressedBody", u"request bodies must not be compressed"_s));
        return false;
    }
    return true;
}

Request HttpSession::makeRequest(const RequestParser::Header &header)
{
    Request request;
    request.method = header.method;
    request.path = m_path;
    std::replace(request.path.begin(), request.path.end(), EncodedSlash, '/');
    request.rawPath = m_target.path.empty() ? std::string("/") : std::string(m_target.path);
    request.rawQuery = m_target.query;
    request.headers.reserve(header.fields.size());
    for (const auto &[name, value] : header.fields) {
        std::string lower = lowered(name);
        if (m_isPeerTrusted || !isForwardingHeader(lower) || std::ranges::count(m_context.options.signInHeaders, lower) > 0)
            request.headers.emplace_back(std::move(lower), value);
        else
            request.isFromStrangeProxy = true;
    }
    if (m_match)
        request.params = std::move(m_match->params);
    request.isSecure = m_context.options.useTls;
    request.clientAddress = request.peerAddress = m_peer;
    if (m_isPeerTrusted) {
        m_client = m_context.proxies.clientOf(m_peer, request.headerList("x-forwarded-for"));
        request.clientAddress = m_client;
        if (const auto scheme = lastOf(request.headerList("x-forwarded-proto")); !scheme.empty())
            request.isSecure = scheme == "https";
        const std::string forwardedHost(lastOf(request.headerList("x-forwarded-host")));
        for (auto &[name, value] : request.headers) {
            if (name == "host" && !forwardedHost.empty())
                value = forwardedHost;
        }
    }
    m_traceId = m_thread.newTraceId();
    request.traceId = m_traceId;
    return request;
}

void HttpSession::serveDirectly(const RequestParser::Header &header, const DirectRoutes::Entry &entry)
{
    DirectAnswer answer;
    entry.handler(header, answer);
    m_handler = entry.label;
    m_traceId.clear();
    if (header.hasBody || m_context.isDraining.load(std::memory_order_relaxed))
        m_keepsAlive = false; // nobody reads that body
    record(answer.status);
    const std::string_view body = answer.owned.empty() ? answer.body : std::string_view(answer.owned);
    const bool hasLength = answer.status != 304;
    m_sender.head().clear();
    m_context.head.writeDirect(m_sender.head(),
                               {answer.status, answer.contentType, m_thread.date(),
                                hasLength ? Framing::Length : Framing::None, body.size(), m_keepsAlive, m_isHttp11},
                               answer);
    m_state = State::Sending;
    setDeadline(limits().write);
    const bool withBody = hasLength && m_method != Method::Head;
    if (answer.owned.empty())
        onSendState(m_sender.send(shared_from_this(), withBody ? body : std::string_view()));
    else
        onSendState(m_sender.send(shared_from_this(), Response::json(std::move(answer.owned)), withBody));
}

void HttpSession::submit()
{
    m_state = State::Serving;
    countRequest();
    m_deadline = startedAt() + limits().request.count();
    auto job = std::make_shared<Job>();
    job->request = std::move(m_request);
    job->request.isUnwanted = m_isUnwanted;
    job->route = m_match ? std::optional(m_match->index) : std::nullopt;
    job->reply = std::make_shared<Sink>(shared_from_this(), ++m_serial);
    m_request = Request();
    if (m_copy || isAdmitted())
        return hand(job);
    m_deadline = startedAt() + m_context.backend()->admission.patience.count();
    m_waiting = std::move(job);
}

bool HttpSession::isAdmitted() const
{
    const ServerContext::Backend &backend = *m_context.backend();
    if (backend.admission.isOpen())
        return true;
    if (!m_match)
        return false;
    const Route &route = backend.router.at(m_match->index);
    return route.access.kind == Access::Kind::Public || route.withoutDatabase != WithoutDatabase::Fails;
}

void HttpSession::admitWaiting()
{
    if (!m_waiting)
        return;
    m_deadline = startedAt() + limits().request.count();
    hand(std::exchange(m_waiting, nullptr));
}

/// The connection stays: the client has done nothing wrong.
void HttpSession::refuseWaiting()
{
    const auto job = std::exchange(m_waiting, nullptr);
    m_deadline = startedAt() + limits().request.count();
    job->reply->answer(toResponseAt(m_path, m_context.backend()->admission.refusal, m_traceId));
}

void HttpSession::hand(const std::shared_ptr<Job> &job)
{
    const Dispatcher &dispatcher = m_context.dispatcher;
    const ServerContext::Backend *backend = m_context.backend();
    const auto serve = [&dispatcher, job](Worker &worker) { dispatcher.serve(worker, job); };
    if (!m_copy)
        job->offeredCopy = m_context.copy();
    const bool isLimited = !m_copy && job->route && mayWrite(backend->router.at(*job->route));
    bool isTaken = false;
    const auto post = [&] {
        isTaken = isLimited ? backend->writes->post(serve) : (m_copy ? m_copy->workers : backend->workers).post(serve);
    };
    dispatcher.workOf(*job, matchedRoute()).run(std::cref(post));
    if (!isTaken)
        job->reply->answer(
            toResponseAt(m_path, {ErrorCode::Unavailable, userText("live.serverBusy", u"the server is too busy"_s), {}, {}}, m_traceId));
}

/// From the end of the request to the last byte of its answer: a node that drains waits for it.
void HttpSession::countRequest()
{
    m_isCounted = true;
    m_context.metrics.requestsInFlight.Increment();
}

void HttpSession::uncountRequest()
{
    if (std::exchange(m_isCounted, false))
        m_context.metrics.requestsInFlight.Decrement();
}

void HttpSession::onAnswer(quint64 serial, Response &&response)
{
    const bool isAwaited = m_state == State::Serving && serial == m_serial;
    if (auto *stream = std::get_if<std::shared_ptr<BodyStream>>(&response.body))
        isAwaited ? sendOnceAnnounced(**stream, response) : (*stream)->cancel();
    else if (isAwaited)
        send(std::move(response));
}

void HttpSession::sendOnceAnnounced(BodyStream &stream, const Response &response)
{
    const auto announcement =
        stream.announcement([self = shared_from_this(), serial = m_serial, response] { Sink(self, serial).answer(response); });
    if (!announcement)
        m_deadline = NoDeadline;
    else
        send(*announcement ? Response(response) : toResponseAt(m_path, announcement->error(), m_traceId));
}

/// Ends the connection with an error. @p status overrides the one of @p code.
void HttpSession::refuse(ErrorCode code, const UserText &sentence, int status)
{
    if (m_traceId.empty())
        m_traceId = m_thread.newTraceId();
    ++m_serial;
    m_keepsAlive = false;
    Response response = toResponseAt(m_path, {code, sentence, {}, {}}, m_traceId);
    if (status != 0)
        response.status = status;
    send(std::move(response));
}

void HttpSession::send(Response &&response)
{
    releaseBody(); // before the client knows, whose next one must fit
    if (response.upgrade)
        return upgrade(response);
    if (m_context.copy())
        response.header("X-MD-Outage", "true");
    if (response.closeConnection || m_context.isDraining.load(std::memory_order_relaxed))
        m_keepsAlive = false;
    ResponseHead::Line line{response.status, response.contentType, m_thread.date(), Framing::Length, 0, m_keepsAlive,
                            m_isHttp11};
    record(response.status);
    m_state = State::Sending;
    setDeadline(limits().write);
    m_sender.head().clear();
    if (std::holds_alternative<std::shared_ptr<BodyStream>>(response.body))
        return sendStream(std::move(response), line);
    if (const auto *text = std::get_if<std::string>(&response.body))
        line.length = text->size();
    else if (const auto &bytes = std::get<std::shared_ptr<const std::string>>(response.body))
        line.length = bytes->size();
    const bool hasNoBody = response.status == 204 || response.status == 304;
    if (hasNoBody) {
        line.framing = Framing::None;
        line.contentType = {};
    }
    m_context.head.write(m_sender.head(), line, response);
    onSendState(m_sender.send(shared_from_this(), std::move(response), !hasNoBody && m_method != Method::Head));
}

void HttpSession::sendStream(Response &&response, ResponseHead::Line line)
{
    const auto stream = std::get<std::shared_ptr<BodyStream>>(response.body);
    if (!m_isHttp11)
        m_keepsAlive = line.keepsAlive = false;
    const auto length = stream->announcement().value_or(BodyStream::Announcement()).value_or(std::nullopt);
    line.length = length.value_or(0);
    line.framing = length ? Framing::Length : m_isHttp11 ? Framing::Chunked : Framing::UntilClose;
    m_context.head.write(m_sender.head(), line, response);
    if (m_method == Method::Head) {
        stream->cancel();
        return onSendState(m_sender.send(shared_from_this(), std::string_view()));
    }
    const auto wake = [weak = weak_from_this(), serial = m_serial, &io = m_thread.io()] {
        boost::asio::post(io, [weak, serial] {
            const auto self = weak.lock();
            if (self && self->m_state == State::Sending && self->m_serial == serial)
                self->onSendState(self->m_sender.resume(self));
        });
    };
    onSendState(m_sender.sendStream(shared_from_this(), stream, line.framing == Framing::Chunked, wake));
}

void HttpSession::onSendState(ResponseSender::State state)
{
    switch (state) {
    case ResponseSender::State::Sent: finishAnswer(); break;
    case ResponseSender::State::Pending: setDeadline(limits().write); ensureReading(); break;
    case ResponseSender::State::Failed: close(); break;
    }
}

void HttpSession::finishAnswer()
{
    uncountRequest();
    m_traceId.clear();
    m_match.reset();
    m_copy.reset();
    if (m_keepsAlive && !m_context.isClosing.load(std::memory_order_relaxed)) {
        m_state = State::Header;
        m_isIdle = true;
        setDeadline(limits().idle);
        return advance();
    }
    linger();
}

/// Closing while the client still sends would reset the connection and lose the answer on its way.
void HttpSession::linger()
{
    m_transport->endSending();
    m_state = State::Lingering;
    setDeadline(limits().linger);
    m_buffer.clear();
    ensureReading();
}

std::string HttpSession::loggedPath() const
{
    const Route *route = matchedRoute();
    return route && route->pattern.find("/:code") != std::string::npos ? route->pattern : m_path;
}

void HttpSession::record(int status)
{
    const double seconds = std::chrono::duration<double>(std::chrono::steady_clock::now() - m_startTime).count();
    m_thread.recorder().observe(m_handler, m_method, status, seconds);
    const bool isExpected = status < 500 || m_isHealth; // balancers ask a draining node again and again
    if (isExpected && !m_context.options.logRequests)
        return;
    const std::string &client = m_client.empty() ? m_peer : m_client;
    const std::string trace = m_traceId.empty() ? m_thread.newTraceId() : m_traceId;
    qCInfo(lcAccess).noquote() << "request" << "method" << methodName(m_method).data() << "path"
                               << QString::fromStdString(loggedPath()) << "status" << status << "ms"
                               << static_cast<int>(seconds * 1000) << "address" << client.c_str() << "trace"
                               << trace.c_str();
}

} // namespace mdash
