#pragma once

#include "platform/http/connections/transport.h"

#include <boost/asio/async_result.hpp>
#include <boost/asio/error.hpp>
#include <boost/asio/post.hpp>
#include <boost/beast/core/role.hpp>

#include <functional>
#include <memory>
#include <utility>

namespace mdash {

/// What a WebSocket needs of the connection that it has taken over. Lives on the I/O thread.
class UpgradedConnection
{
public:
    virtual ~UpgradedConnection() = default;
    /// Takes at most @p size bytes of what came; 0 if nothing waits.
    [[nodiscard]] virtual std::size_t take(char *into, std::size_t size) = 0;
    /// As Transport::write(); Pending ends in WebSocketConnection::onWritten().
    [[nodiscard]] virtual Transport::Write write(const Transport::Pieces &pieces) = 0;
    /// Nothing more will be sent; the connection ends as soon as the client has seen that.
    virtual void finish() = 0;
    /// Ends it at once.
    virtual void abort() = 0;
};

/// The bytes of an upgraded connection in the form that Beast reads and writes: an AsyncStream. One read and one write at a
/// time, on the I/O thread. After the connection's end all operations fail.
class UpgradedStream
{
public:
    using executor_type = boost::asio::io_context::executor_type;

    UpgradedStream(boost::asio::io_context &io, std::shared_ptr<UpgradedConnection> connection) : m_io(io), m_connection(std::move(connection)) {}

    [[nodiscard]] executor_type get_executor() const noexcept { return m_io.get_executor(); }

    template<class Buffers, class Token>
    auto async_read_some(const Buffers &buffers, Token &&token)
    {
        return boost::asio::async_initiate<Token, Signature>(
            [this](auto &&handler, const Buffers &into) {
                beginRead(*boost::asio::buffer_sequence_begin(into), copyable(std::move(handler)));
            },
            token, buffers);
    }

    template<class Buffers, class Token>
    auto async_write_some(const Buffers &buffers, Token &&token)
    {
        return boost::asio::async_initiate<Token, Signature>(
            [this](auto &&handler, const Buffers &from) {
                Transport::Pieces pieces;
                std::size_t count = 0;
                const auto end = boost::asio::buffer_sequence_end(from);
                for (auto it = boost::asio::buffer_sequence_begin(from); it != end && count < pieces.size(); ++it) {
                    if (const boost::asio::const_buffer piece = *it; piece.size() > 0)
                        pieces[count++] = piece;
                }
                beginWrite(pieces, copyable(std::move(handler)));
            },
            token, buffers);
    }

    /// More bytes may have come.
    void onBytes();
    void onWritten(bool isGood);
    /// The connection has ended.
    void onEnded();
    void finish();
    void abort();

private:
    using Signature = void(boost::system::error_code, std::size_t);
    using Done = std::function<Signature>;

    /// Beast's handlers can only be moved.
    template<class H>
    static Done copyable(H &&handler)
    {
        return [shared = std::make_shared<std::decay_t<H>>(std::forward<H>(handler))](boost::system::error_code error, std::size_t bytes) {
            auto last = std::move(*shared);
            last(error, bytes);
        };
    }

    void beginRead(boost::asio::mutable_buffer into, Done done);
    void beginWrite(const Transport::Pieces &pieces, Done done);
    void later(Done done, boost::system::error_code error, std::size_t bytes);

    boost::asio::io_context &m_io;
    std::shared_ptr<UpgradedConnection> m_connection; // null after its end
    boost::asio::mutable_buffer m_into;
    Done m_onRead, m_onWritten;
    std::size_t m_writing = 0; // bytes
};

// How Beast ends a stream that is not its own; found by the type of their argument.

inline void beast_close_socket(UpgradedStream &stream)
{
    stream.abort();
}

template<class Handler>
void async_teardown(boost::beast::role_type, UpgradedStream &stream, Handler &&handler)
{
    stream.finish();
    boost::asio::post(stream.get_executor(), [handler = std::forward<Handler>(handler)]() mutable { handler(boost::system::error_code()); });
}

} // namespace mdash
