#pragma once

#include "platform/cluster/repeatingthread.h"
#include "platform/storage/database.h"

#include <atomic>
#include <condition_variable>
#include <functional>
#include <mutex>
#include <thread>

namespace mdash {

/// Asks the database on a connection of its own when nobody has heard it for a second, and at once when a connection was lost, and
/// opens and closes the gate by the answer. While the database is away it is the only one of its node who tries. A second thread watches
/// how long the answer takes: a server that accepts connections and says nothing would hold the first one, and every worker, for half a
/// minute. A third one keeps the time of the gate's WriteMonitor.
class DatabaseProbe
{
public:
    /// @p options have the gate. @p onAnswered is called on the asking thread. After a lost connection, the gate becomes foreign
    /// unless the database still holds @p clusterId, or that is empty.
    DatabaseProbe(const DatabaseOptions &options, QString clusterId, std::function<void()> onAnswered);
    ~DatabaseProbe();
    DatabaseProbe(const DatabaseProbe &) = delete;
    DatabaseProbe &operator=(const DatabaseProbe &) = delete;

    /// The last check found a server that accepts no writes. Any thread.
    [[nodiscard]] bool isReadOnly() const { return m_isReadOnly; }
    [[nodiscard]] bool isCertificateRejected() const { return m_isCertificateRejected; }

private:
    void run();
    [[nodiscard]] bool ask(quint64 doubts);
    void setTimeout(quint64 doubts, std::chrono::milliseconds timeout);
    Result<void> ping();
    void findCause();
    Result<void> checkCluster();
    void watch();
    void watchWrites();

    const DatabaseOptions m_options;
    const QString m_clusterId;
    DatabaseGate &m_gate;
    const std::function<void()> m_onAnswered;
    std::unique_ptr<Database> m_database; // of the asking thread
    std::pair<quint64, int> m_checked{0, 1}; // likewise: the doubts, and the openings of its connection, at the last checkCluster()
    std::chrono::steady_clock::time_point m_seeksCauseAt; // likewise
    std::atomic<bool> m_isReadOnly{false}, m_isCertificateRejected{false};

    std::mutex m_mutex; // guards what follows
    std::condition_variable m_wake;
    bool m_isStopping = false;
    std::chrono::milliseconds m_timeout{0}; // of the step in progress; 0 if there is none
    quint64 m_step = 0; // changes whenever m_timeout is set
    quint64 m_doubts = 0; // known when the question was asked

    std::thread m_watching, m_asking;
    RepeatingThread m_timing{std::chrono::seconds(1), [this] { watchWrites(); }};
};

} // namespace mdash
