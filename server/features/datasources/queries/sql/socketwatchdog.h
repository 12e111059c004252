#pragma once

#include <atomic>
#include <chrono>
#include <condition_variable>
#include <memory>
#include <mutex>
#include <set>
#include <thread>

namespace mdash {

/// Unblocks threads that wait in a database client library by shutting down their sockets. Thread-safe. Its thread starts with the first
/// guard and sleeps while there is none.
class SocketWatchdog
{
public:
    using Deadline = std::chrono::steady_clock::time_point;
    enum class AbortReason { None, Late, Cancelled, TooLarge };

    /// The libraries buffer a whole row before returning it, regardless of its size.
    static constexpr std::uint64_t maxReceived = 128u << 20;

    /// Monitors a socket for the lifetime of this object.
    class Guard
    {
    public:
        Guard(SocketWatchdog &watch, int socket, Deadline deadline, std::shared_ptr<const std::atomic<bool>> isUnwanted);
        ~Guard();
        Guard(const Guard &) = delete;
        Guard &operator=(const Guard &) = delete;

        [[nodiscard]] AbortReason abortReason() const { return m_abortReason; }

    private:
        friend class SocketWatchdog;
        void poll();

        SocketWatchdog &m_watch;
        const int m_socket; // a duplicate, because the library may close its descriptor and the number may be reused
        const Deadline m_deadline;
        const std::shared_ptr<const std::atomic<bool>> m_isUnwanted;
        const std::uint64_t m_receivedBefore;
        std::atomic<AbortReason> m_abortReason = AbortReason::None;
    };

    /// Cancels all current and future guards.
    void abort() { m_isAborted = true; }
    [[nodiscard]] bool isAborted() const { return m_isAborted; }

private:
    void run(const std::stop_token &stop);

    std::atomic<bool> m_isAborted = false;
    std::mutex m_mutex; // guards the members below
    std::condition_variable_any m_hasGuards;
    std::set<Guard *> m_guards;
    std::jthread m_thread;
};

} // namespace mdash
