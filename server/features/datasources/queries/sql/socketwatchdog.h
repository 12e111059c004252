#pragma once

#include <atomic>
#include <chrono>
#include <condition_variable>
#include <memory>
#include <mutex>
#include <set>
#include <thread>

namespace mdash {

/// Frees threads that wait within a database's library, by shutting their sockets down. Thread-safe; its thread begins with the
/// first guard and sleeps while there is none.
class SocketWatch
{
public:
    using Deadline = std::chrono::steady_clock::time_point;
    enum class Verdict { None, Late, Unwanted, TooLarge };

    /// Libraries hold a whole row in memory before they show it, however large it is.
    static constexpr std::uint64_t mostReceived = 128u << 20;

    /// Has a socket watched as long as it lives.
    class Guard
    {
    public:
        Guard(SocketWatch &watch, int socket, Deadline deadline, std::shared_ptr<const std::atomic<bool>> isUnwanted);
        ~Guard();
        Guard(const Guard &) = delete;
        Guard &operator=(const Guard &) = delete;

        [[nodiscard]] Verdict verdict() const { return m_verdict; }

    private:
        friend class SocketWatch;
        void look();

        SocketWatch &m_watch;
        const int m_socket; // a duplicate: the library may close its own, and the number be given to another
        const Deadline m_deadline;
        const std::shared_ptr<const std::atomic<bool>> m_isUnwanted;
        const std::uint64_t m_receivedBefore;
        std::atomic<Verdict> m_verdict = Verdict::None;
    };

    /// From now on all are unwanted.
    void giveUp() { m_hasGivenUp = true; }
    [[nodiscard]] bool hasGivenUp() const { return m_hasGivenUp; }

private:
    void run(const std::stop_token &stop);

    std::atomic<bool> m_hasGivenUp = false;
    std::mutex m_mutex; // guards the rest
    std::condition_variable_any m_hasGuards;
    std::set<Guard *> m_guards;
    std::jthread m_thread;
};

} // namespace mdash
