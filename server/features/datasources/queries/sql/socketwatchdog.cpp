#include "features/datasources/queries/sql/socketwatchdog.h"

#include <fcntl.h>
#include <linux/tcp.h>
#include <netinet/in.h>
#include <sys/socket.h>
#include <unistd.h>

namespace mdash {

namespace {

std::uint64_t bytesReceivedBy(int socket)
{
    tcp_info info{};
    socklen_t size = sizeof info;
    return getsockopt(socket, IPPROTO_TCP, TCP_INFO, &info, &size) == 0 ? info.tcpi_bytes_received : 0;
}

} // namespace

SocketWatchdog::Guard::Guard(SocketWatchdog &watch, int socket, Deadline deadline, std::shared_ptr<const std::atomic<bool>> isUnwanted)
    : m_watch(watch), m_socket(fcntl(socket, F_DUPFD_CLOEXEC, 0)), m_deadline(deadline), m_isUnwanted(std::move(isUnwanted)),
      m_receivedBefore(bytesReceivedBy(socket))
{
    if (m_socket < 0)
        shutdown(socket, SHUT_RDWR); // do not block on a socket that cannot be monitored
    const std::lock_guard lock(watch.m_mutex);
    if (!watch.m_thread.joinable())
        watch.m_thread = std::jthread([&watch](const std::stop_token &stop) { watch.run(stop); });
    watch.m_guards.insert(this);
    watch.m_hasGuards.notify_one();
}

SocketWatchdog::Guard::~Guard()
{
    const std::lock_guard lock(m_watch.m_mutex);
    m_watch.m_guards.erase(this);
    close(m_socket);
}

void SocketWatchdog::Guard::poll()
{
    if (bytesReceivedBy(m_socket) > m_receivedBefore + maxReceived)
        m_abortReason = AbortReason::TooLarge;
    else if (Deadline::clock::now() >= m_deadline)
        m_abortReason = AbortReason::Late;
    else if (m_watch.isAborted() || (m_isUnwanted && *m_isUnwanted))
        m_abortReason = AbortReason::Cancelled;
    if (m_abortReason != AbortReason::None)
        shutdown(m_socket, SHUT_RDWR);
}

void SocketWatchdog::run(const std::stop_token &stop)
{
    std::unique_lock lock(m_mutex);
    while (m_hasGuards.wait(lock, stop, [this] { return !m_guards.empty(); })) {
        for (Guard *guard : m_guards)
            guard->poll();
        m_hasGuards.wait_for(lock, stop, std::chrono::milliseconds(25), [] { return false; });
    }
}

} // namespace mdash
