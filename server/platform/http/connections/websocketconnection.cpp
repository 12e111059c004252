#include "platform/http/connections/websocketconnection.h"

#include <boost/beast/core/buffers_to_string.hpp>
#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/http/empty_body.hpp>
#include <boost/beast/websocket/stream.hpp>

#include <atomic>
#include <deque>
#include <optional>
#include <utility>

namespace mdash {
namespace {

namespace asio = boost::asio;
namespace beast = boost::beast;
using boost::system::error_code;

constexpr std::chrono::seconds HandshakePatience{5}; // of opening and closing

class BeastWebSocket final : public WebSocketConnection, public std::enable_shared_from_this<BeastWebSocket>
{
public:
    BeastWebSocket(asio::io_context &io, std::shared_ptr<UpgradedConnection> connection, WebSocketUpgrade upgrade, const HttpOptions &options)
        : m_io(io), m_upgrade(std::move(upgrade)), m_options(options), m_stream(io, std::move(connection))
    {
    }

    void start() override
    {
        using Stream = beast::websocket::stream_base;
        const HttpLimits &limits = m_options.limits;
        m_stream.read_message_max(limits.webSocketMessage);
        m_stream.auto_fragment(false); // a message is one frame, not one each 4 KiB
        m_stream.set_option(Stream::timeout{HandshakePatience, limits.webSocketPing * 2, true}); // pings at half the time
        m_stream.set_option(Stream::decorator([this](beast::websocket::response_type &response) {
            response.set(beast::http::field::server, "metrics-dashboard");
            response.set("X-Mdash-Node", m_options.nodeName);
            for (const auto &[name, value] : m_upgrade.headers)
                response.insert(name, value);
        }));
        beast::http::request<beast::http::empty_body> request{beast::http::verb::get, "/", 11};
        request.set(beast::http::field::host, "localhost"); // was checked before, as the rest
        request.set(beast::http::field::connection, "upgrade");
        request.set(beast::http::field::upgrade, "websocket");
        request.set(beast::http::field::sec_websocket_key, m_upgrade.key);
        request.set(beast::http::field::sec_websocket_version, "13");
        m_stream.async_accept(request, [self = shared_from_this()](error_code error) { self->onAccepted(error); });
    }

    void send(std::shared_ptr<const std::string> text) override
    {
        if (m_unsent.fetch_add(text->size()) + text->size() > m_options.limits.webSocketQueue)
            return asio::post(m_io, [self = shared_from_this()] { self->m_stream.next_layer().abort(); });
        asio::post(m_io, [self = shared_from_this(), text = std::move(text)]() mutable {
            self->m_queue.push_back(std::move(text));
            self->sendNext();
        });
    }

    void readNext() override
    {
        asio::post(m_io, [self = shared_from_this()] { self->read(); });
    }

    void close(quint16 code, std::string reason) override
    {
        asio::post(m_io, [self = shared_from_this(), code, reason = std::move(reason)] {
            if (!self->m_reason)
                self->m_reason = beast::websocket::close_reason(static_cast<beast::websocket::close_code>(code), reason);
            self->sendNext();
        });
    }

    void onBytes() override { m_stream.next_layer().onBytes(); }
    void onWritten(bool isGood) override { m_stream.next_layer().onWritten(isGood); }

    void onEnded() override
    {
        m_stream.next_layer().onEnded();
        m_queue.clear();
        if (std::exchange(m_state, State::Ended) != State::Opening)
            tellClosed();
    }

private:
    enum class State { Opening, Open, Writing, Ending, Ended };

    void onAccepted(error_code error)
    {
        if (error || m_state == State::Ended)
            return m_stream.next_layer().abort();
        m_state = State::Open;
        m_upgrade.handler->onOpen(shared_from_this());
        read();
        sendNext();
    }

    void read()
    {
        if (m_state == State::Ending || m_state == State::Ended)
            return;
        m_stream.async_read(m_message, [self = shared_from_this()](error_code error, std::size_t) { self->onRead(error); });
    }

    /// After a closing handshake or a malformed frame Beast has ended the stream by itself.
    void onRead(error_code error)
    {
        if (error) {
            const bool isAnswered = error == beast::websocket::error::closed || error == beast::websocket::condition::protocol_violation
                || error == beast::websocket::error::message_too_big;
            if (!isAnswered && m_state != State::Ending)
                m_stream.next_layer().abort();
            return tellClosed();
        }
        if (!m_upgrade.handler)
            return; // it came while we were closing
        std::string text = beast::buffers_to_string(m_message.data());
        m_message.clear();
        m_message.shrink_to_fit(); // most sockets are silent for hours
        m_upgrade.handler->onMessage(std::move(text));
    }

    /// Sends the next message, or ends when that is wanted and none is left.
    void sendNext()
    {
        if (m_state != State::Open)
            return;
        if (!m_queue.empty()) {
            m_state = State::Writing;
            m_stream.text(true);
            m_stream.async_write(asio::buffer(*m_queue.front()), [self = shared_from_this()](error_code error, std::size_t) { self->onSent(error); });
        } else if (m_reason) {
            m_state = State::Ending;
            m_stream.async_close(*m_reason, [self = shared_from_this()](error_code error) {
                if (error)
                    self->m_stream.next_layer().abort();
                self->tellClosed();
            });
        }
    }

    void onSent(error_code error)
    {
        if (m_state == State::Ended || error)
            return; // reading fails, too
        m_unsent -= m_queue.front()->size();
        m_queue.pop_front();
        m_state = State::Open;
        sendNext();
    }

    void tellClosed()
    {
        if (const auto handler = std::exchange(m_upgrade.handler, nullptr))
            handler->onClosed();
    }

    asio::io_context &m_io;
    WebSocketUpgrade m_upgrade; // its handler is null once it knows of the end
    const HttpOptions &m_options;
    beast::websocket::stream<UpgradedStream, false> m_stream;
    State m_state = State::Opening;
    beast::flat_buffer m_message;
    std::deque<std::shared_ptr<const std::string>> m_queue;
    std::optional<beast::websocket::close_reason> m_reason; // to end with
    std::atomic<std::size_t> m_unsent = 0; // bytes, also of what is on its way to the I/O thread
};

} // namespace

std::shared_ptr<WebSocketConnection> makeWebSocket(asio::io_context &io, std::shared_ptr<UpgradedConnection> connection, WebSocketUpgrade upgrade,
                                                   const HttpOptions &options)
{
    return std::make_shared<BeastWebSocket>(io, std::move(connection), std::move(upgrade), options);
}

} // namespace mdash
