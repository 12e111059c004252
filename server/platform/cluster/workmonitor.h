#pragma once

#include "base/clock.h"
#include "base/error.h"

#include <atomic>
#include <list>
#include <memory>
#include <mutex>

namespace mdash {

class Database;

/// How long alerting has been waiting for the database. A heartbeat cannot tell, because it has a connection and a table of its own. Work
/// waits while a statement has no response, and from a failure until the same statements have succeeded. Thread-safe.
class WorkMonitor
{
    struct Wait;

public:
    enum class Work { Shards, States, Flushes, Attempts, Probe };

    /// For a lock or a response. It outlasts the locks of a frozen node.
    static constexpr Millis patience{10'000};

    /// The work on one connection. Its owner must keep trying while it is waiting.
    class Reporter
    {
    public:
        Reporter(std::shared_ptr<WorkMonitor> monitor, Work work);
        ~Reporter();
        Reporter(const Reporter &) = delete;
        Reporter &operator=(const Reporter &) = delete;

        /// From now on, a statement of @p database that gets no response is waiting work.
        void watch(const Database &database);
        /// A success ends the wait. A lock counts as a failure only after `patience`.
        template<class T>
        void report(const Result<T> &outcome)
        {
            setError(outcome ? nullptr : &outcome.error());
        }
        [[nodiscard]] bool isWaiting() const;

    private:
        void setError(const Error *error);

        const std::shared_ptr<WorkMonitor> m_monitor;
        std::list<Wait>::iterator m_wait;
    };

    struct Failure
    {
        Millis age;
        UserText cause;
    };

    /// Call about once a second. Ages grow only by @p elapsed, so the time in which the process was frozen can be left out.
    void observe(Millis elapsed);
    /// The oldest, of any work or of @p work. States fail only if they do on all their connections, because each can store any state.
    [[nodiscard]] std::optional<Failure> failure(std::optional<Work> work = {}) const;
    [[nodiscard]] bool isFailing(std::optional<Work> work = {}) const { return failure(work).has_value(); }
    /// On any connection, however briefly.
    [[nodiscard]] bool isWaiting(Work work) const;

    /// Set while a copy or a peer does this node's alerting. The work then stores nothing, and lets its leases expire.
    std::atomic<bool> isSuspended{false};
    /// Set from a failure or a pause until the notifier has flushed what was due.
    std::atomic<bool> isCatchingUp{false};
    /// Asks for a probe, which tells a few locked rows from a table in which most are locked.
    std::atomic<bool> hasSkippedLockedRows{false};

private:
    struct Wait
    {
        Work work;
        std::shared_ptr<const std::atomic<qint64>> awaited{}; // see Database::awaitedStatement()
        qint64 lastAwaited = 0;
        Millis age{0};
        UserText cause{}; // empty unless a statement has failed, or has had no response for `patience`
        bool isFailing = false;
    };

    mutable std::mutex m_mutex; // guards m_waits
    std::list<Wait> m_waits;
};

/// Why a statement of alerting has failed, as a part of a sentence.
[[nodiscard]] UserText causeOfFailedWork(const Error &error);

} // namespace mdash
