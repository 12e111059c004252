#pragma once

#include "platform/storage/connectionsockets.h"
#include "platform/storage/lockedtables.h"
#include "platform/storage/writemonitor.h"

#include <atomic>
#include <chrono>
#include <condition_variable>
#include <functional>
#include <mutex>
#include <vector>

namespace mdash {

/// Whether the database answers, as one node knows it. One probe says so; connections that were lost wait here for its word
/// instead of trying by themselves, and are opened one after the other. Thread-safe; shared by all connections of a node.
class DatabaseGate
{
public:
    /// How long a request may wait for a database that is away.
    static constexpr std::chrono::milliseconds patience{2'000};

    /// How long the probe waits for a response, in the node's running time. It outlasts a pause of 3 s, and ends before WriteMonitor would
    /// blame the commits. Opening the connection or preparing a statement gets twice as long.
    static constexpr std::chrono::milliseconds probeTimeout{4'000};

    static constexpr std::chrono::milliseconds slowWrite{2'000};

    // For the probe:

    /// Number of those who doubt that the database answers; what the probe learns afterwards is news to all of them.
    [[nodiscard]] quint64 doubts() const;
    /// It answered, after @p doubts were known.
    void answered(quint64 doubts);
    /// It did not: closes the gate and cuts every connection.
    void silent(quint64 doubts);
    /// Waits until nobody has heard the database for @p pause, less if somebody doubts more than @p doubts or stop() is called. False after stop().
    bool waitForDoubt(quint64 doubts, std::chrono::milliseconds pause);
    void stop();

    // For who asks it regularly:

    /// It answered somebody, and can be written: the probe need not ask.
    void heard();

    // For connections and those who use them:

    [[nodiscard]] bool isOpen() const;
    /// Asks the probe; true as soon as the database answered after this call, false when the gate is closed and the database has been
    /// silent for `patience`.
    [[nodiscard]] bool pass();
    /// A clock that stands still during a pause of the database or of this node, unless the gate has closed.
    [[nodiscard]] std::chrono::milliseconds timeWithoutPauses() const;
    /// Waits for this connection's turn to be opened: ten in 100 ms.
    void waitForTurn();
    void countReconnect();
    [[nodiscard]] qint64 reconnects() const;
    /// @p changed is told on the probe's thread, before anybody else can notice, that the gate opens or has closed. Call before the probe runs.
    void onChange(std::function<void(bool isOpen)> changed) { m_onChange.push_back(std::move(changed)); }

    ConnectionSockets sockets;
    WriteMonitor writes;
    LockedTables lockedTables;
    std::atomic<bool> hasLaggingSequence{false}; // set by SqlFailure::SequenceBehind
    std::atomic<bool> hasRefusedConnection{false}; // although the probe's own connection worked
    std::atomic<quint64> tableProblems{0}; // slow writes, and failures that may concern a whole table
    /// The database is empty, half restored or another cluster's. Statements fail with SqlFailure::Emptied.
    std::atomic<bool> isForeign{false};
    /// Alerting runs on copies. Changes of tables with AlertingUse::Definitions fail with SqlFailure::Frozen.
    std::atomic<bool> freezesAlerting{false};

private:
    using Instant = std::chrono::steady_clock::time_point;
    void tell(bool isOpen);
    // Call these two with m_mutex held.
    [[nodiscard]] Instant::duration pauseAt(Instant now) const;
    void recordResponse();

    std::vector<std::function<void(bool)>> m_onChange;
    mutable std::mutex m_mutex; // guards the rest
    std::condition_variable m_asked, m_answered;
    bool m_isOpen = true;
    bool m_isStopping = false;
    quint64 m_doubts = 0, m_settled = 0; // those up to m_settled have their answer
    std::chrono::steady_clock::time_point m_answeredAt = std::chrono::steady_clock::now();
    Instant::duration m_pauses{}; // in total, up to m_answeredAt
    std::chrono::steady_clock::time_point m_nextTurn{};
    qint64 m_reconnects = 0;
};

} // namespace mdash
