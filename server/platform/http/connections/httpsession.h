#pragma once

#include "platform/http/connections/headerscanner.h"
#include "platform/http/connections/iothread.h"
#include "platform/http/connections/readbuffer.h"
#include "platform/http/connections/requestparser.h"
#include "platform/http/connections/responsesender.h"
#include "platform/http/connections/websocketconnection.h"
#include "platform/http/servercontext.h"
#include "platform/http/uri.h"

#include <limits>
#include <memory>
#include <optional>
#include <string>

namespace mdash {

/// One client connection: reads requests within limits and deadlines, one at a time, and sends their answers in order.
/// Lives on its I/O thread; only what answer sinks post comes from elsewhere. Pending operations keep it alive, and the
/// WebSocket that took it over.
class HttpSession final : public TransportClient, public UpgradedConnection, public std::enable_shared_from_this<HttpSession>
{
public:
    HttpSession(IoThread &thread, std::unique_ptr<Transport> transport, std::string peer);
    ~HttpSession() override;

    void start();
    /// Ends the connection at once.
    void close();
    /// Ends it now if no request is under way, else after the answer.
    void closeIfIdle();
    /// Hands the request to a worker that waited for its admission.
    void admitWaiting();
    void onTick(qint64 now);

    [[nodiscard]] std::size_t place() const { return m_place; }
    void setPlace(std::size_t place) { m_place = place; }

private:
    class Sink;
    static constexpr qint64 NoDeadline = std::numeric_limits<qint64>::max();
    enum class State { Handshake, Header, Body, Serving, Sending, Upgraded, Lingering, Closed };

    void onHandshake(bool isGood) override;
    void onRead(std::size_t bytes, bool isBroken) override;
    void onWriteProgress() override;
    void onWritten(bool isGood) override;

    // Reading: httpsession.cpp
    void ensureReading();
    void onPeerEnded();
    void advance();
    [[nodiscard]] bool readHeader();
    [[nodiscard]] bool readBody();
    void beginRequest(const RequestParser::Header &header);
    void beginBody();
    [[nodiscard]] bool reserveBody();
    void onDeadline();
    [[nodiscard]] bool isBodyTooSlow(qint64 now) const;
    void setDeadline(std::chrono::milliseconds after);

    // Serving: httpsessionserve.cpp
    [[nodiscard]] bool locate(const RequestParser::Header &header);
    bool leaveSubPath();
    [[nodiscard]] bool findRoute(const RequestParser::Header &header);
    [[nodiscard]] const Route *matchedRoute() const;
    [[nodiscard]] bool admit(const RequestParser::Header &header);
    [[nodiscard]] bool isForeignHost(const RequestParser::Header &header) const;
    [[nodiscard]] Request makeRequest(const RequestParser::Header &header);
    void serveDirectly(const RequestParser::Header &header, const DirectRoutes::Entry &entry);
    void submit();
    [[nodiscard]] bool isAdmitted() const;
    void hand(const std::shared_ptr<Job> &job);
    void refuseWaiting();
    void onAnswer(quint64 serial, Response &&response);
    void sendOnceAnnounced(BodyStream &stream, const Response &response);
    void refuse(ErrorCode code, const UserText &sentence, int status = 0);
    void refuseLargeBody();
    void send(Response &&response);
    void sendStream(Response &&response, ResponseHead::Line line);
    void onSendState(ResponseSender::State state);
    void finishAnswer();
    void linger();
    void record(int status);
    [[nodiscard]] std::string loggedPath() const;
    void releaseBody();
    void countRequest();
    void uncountRequest();

    // As a WebSocket: httpsessionupgrade.cpp
    void upgrade(const Response &response);
    [[nodiscard]] std::size_t take(char *into, std::size_t size) override;
    [[nodiscard]] Transport::Write write(const Transport::Pieces &pieces) override;
    void finish() override;
    void abort() override { close(); }

    /// As IoThread::nowMs().
    [[nodiscard]] qint64 startedAt() const
    {
        return std::chrono::duration_cast<std::chrono::milliseconds>(m_startTime.time_since_epoch()).count();
    }
    [[nodiscard]] const HttpLimits &limits() const { return m_context.options.limits; }

    IoThread &m_thread;
    ServerContext &m_context;
    std::unique_ptr<Transport> m_transport;
    const std::string m_peer;
    const bool m_isPeerTrusted;
    std::size_t m_place = 0;

    State m_state = State::Handshake;
    qint64 m_deadline = 0;
    ReadBuffer m_buffer;
    HeaderScanner m_scanner;
    RequestParser m_parser;
    ResponseSender m_sender;
    bool m_isReadPending = false;
    bool m_isWritingInterim = false; // "100 Continue" is on its way
    bool m_isIdle = false;           // between requests
    bool m_isAdvancing = false;
    std::shared_ptr<WebSocketConnection> m_webSocket; // until the connection ends
    int m_requests = 0;

    // The present request
    quint64 m_serial = 0; // late answers to an earlier one are dropped
    bool m_keepsAlive = true;
    bool m_isHttp11 = true;
    Method m_method = Method::Get;
    std::chrono::steady_clock::time_point m_startTime;
    bool m_isHealth = false;
    bool m_isCounted = false;  // among the requests in flight
    std::size_t m_handler = 0; // for metrics
    std::size_t m_bodyLimit = 0;
    std::size_t m_bodyReserved = 0;
    RequestTarget m_target;    // views into the buffer, while the header is being looked at
    std::string m_path;        // canonical
    std::optional<Router::Match> m_match;
    std::shared_ptr<const CopyBackend> m_copy; // if it serves the request; m_match is then from its router
    Request m_request;
    std::shared_ptr<std::atomic<bool>> m_isUnwanted = std::make_shared<std::atomic<bool>>(false); // shared with the requests
    std::shared_ptr<Job> m_waiting; // for admission
    std::string m_traceId;
    std::string m_client; // for whom a trusted proxy asks; else empty
};

} // namespace mdash
