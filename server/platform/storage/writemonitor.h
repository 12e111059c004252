#pragma once

#include <chrono>
#include <list>
#include <memory>
#include <mutex>

namespace mdash {

/// Whether a database that answers also stores. No time-out of a server covers a commit that waits for a dead standby or a
/// stalled disk, so the node times its commits itself. Thread-safe; shared by all connections of a node.
class WriteWatch
{
public:
    enum class State { Fine, Stalled, Full };
    static constexpr std::chrono::seconds longestCommit{5};

    /// A statement that commits is under way on @p socket (-1: none) until the answer goes out of scope.
    [[nodiscard]] std::shared_ptr<void> watch(int socket, std::chrono::seconds limit);
    /// A second has passed; counted, so that the time in which this process stood still is not held against the database. When
    /// one statement is over its limit, writes are stalled, and all that are under way fail as if their connections were lost.
    void tick();
    /// The disk is full. That holds for some seconds, since small writes may still fit where a dashboard does not.
    void noteFull();
    /// A commit that changed a row was confirmed.
    void noteStored();
    [[nodiscard]] State state() const;

private:
    struct Pending
    {
        int socket = -1; // a descriptor of our own, as in ConnectionSockets
        std::chrono::seconds left{};
    };

    mutable std::mutex m_mutex; // guards the rest
    std::list<Pending> m_pending;
    bool m_isStalled = false;
    std::chrono::seconds m_fullFor{0};
};

} // namespace mdash
