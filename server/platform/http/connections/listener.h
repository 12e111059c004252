#pragma once

#include "platform/http/connections/iothread.h"

#include "platform/http/connections/transport.h"

#include <functional>
#include <memory>

namespace mdash {

using TcpAcceptor = boost::asio::basic_socket_acceptor<boost::asio::ip::tcp, boost::asio::io_context::executor_type>;
/// The certificate in use; asked for each new connection, so that it can be exchanged.
using TlsSource = std::function<std::shared_ptr<boost::asio::ssl::context>()>;

/// Accepts connections for one I/O thread, whose kernel socket shares its port with those of the other threads.
/// Made before its thread starts; then lives on it.
class Listener
{
public:
    Listener(IoThread &thread, TlsSource tls) : m_thread(thread), m_tls(std::move(tls)), m_acceptor(thread.io()) {}

    /// Binds and listens. The error is the system's.
    [[nodiscard]] boost::system::error_code open(const boost::asio::ip::tcp::endpoint &endpoint);
    /// In place of open(): takes over a socket that listens.
    [[nodiscard]] boost::system::error_code adopt(const boost::asio::ip::tcp::endpoint &endpoint, int socket);
    /// Gives the socket up, open; -1 if it is closed. Once the thread has ended.
    [[nodiscard]] int release();
    [[nodiscard]] quint16 port() const;
    /// Accepts from @p time after now on, and not before, whatever was said earlier. Any thread.
    void holdBack(std::chrono::milliseconds time);
    /// Any thread.
    void close();

private:
    void accept();
    void onAccepted(TcpSocket socket);
    void retryLater();
    void acceptAfter(std::chrono::milliseconds time);
    /// Counts a refused connection and says why, once a minute.
    void countRefused(const std::string &address);

    IoThread &m_thread;
    TlsSource m_tls;
    TcpAcceptor m_acceptor;
    boost::asio::steady_timer m_retry{m_thread.io()};
    bool m_isHeldBack = false; // until m_retry
    std::chrono::steady_clock::time_point m_tellsAgainAt; // of refused connections
};

/// The address without the mapping of IPv4 into IPv6.
[[nodiscard]] std::string addressText(const boost::asio::ip::address &address);

} // namespace mdash
