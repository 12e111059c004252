#include "features/queries/sql/socketwatch.h"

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

SocketWatch::Guard::Guard(SocketWatch &watch, int socket, Deadline deadline, std::shared_ptr<const std::atomic<bool>> isUnwanted)
    : m_watch(watch), m_socket(fcntl(socket, F_DUPFD_CLOEXEC, 0)), m_deadline(deadline), m_isUnwanted(std::move(isUnwanted)),
      m_receivedBefore(bytesReceivedBy(socket))
{
    if (m_socket < 0)
        shutdown(socket, SHUT_RDWR); // what cannot be watched is not waited for
    const std::lock_guard lock(watch.m_mutex);
    if (!watch.m_thread.joinable())
        watch.m_thread = std::jthread([&watch](const std::stop_token &stop) { watch.run(stop); });
    watch.m_guards.insert(this);
    watch.m_hasGuards.notify_one();
}

SocketWatch::Guard::~Guard()
{
    const std::lock_guard lock(m_watch.m_mutex);
    m_watch.m_guards.erase(this);
    close(m_socket);
}

void SocketWatch::Guard::look()
{
    if (bytesReceivedBy(m_socket) > m_receivedBefore + mostReceived)
        m_verdict = Verdict::TooLarge;
    else if (Deadline::clock::now() >= m_deadline)
        m_verdict = Verdict::Late;
    else if (m_watch.hasGivenUp() || (m_isUnwanted && *m_isUnwanted))
        m_verdict = Verdict::Unwanted;
    if (m_verdict != Verdict::None)
        shutdown(m_socket, SHUT_RDWR);
}

void SocketWatch::run(const std::stop_token &stop)
{
    std::unique_lock lock(m_mutex);
    while (m_hasGuards.wait(lock, stop, [this] { return !m_guards.empty(); })) {
        for (Guard *guard : m_guards)
            guard->look();
        m_hasGuards.wait_for(lock, stop, std::chrono::milliseconds(25), [] { return false; });
    }
}

} // namespace mdash
