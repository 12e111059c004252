#pragma once

#include "features/maintenance/checks/networkprobe.h"

#include <prometheus/family.h>
#include <prometheus/gauge.h>

#include <shared_mutex>

namespace mdash {

struct NodeBase;

/// Turns the checks into this node's metrics and cluster warnings. Thread-safe.
class SurvivalMonitor
{
public:
    explicit SurvivalMonitor(NodeBase &node);

    void start(const QString &publicUrl, const std::function<void()> &sendHeartbeat);
    void stop();
    void update(const SurvivalFacts &facts);
    /// Adds a cluster event if this node has found another primary since the last call. Call from one thread at a time.
    Result<void> recordFailover(Database &database);
    /// Call every second. Without updates, the checks become unknown.
    void publish();
    [[nodiscard]] NetworkReport network() const;
    /// Empty if it is not probed, and on SQLite.
    [[nodiscard]] QString publicUrl() const;
    /// See NetworkProbe::survey().
    [[nodiscard]] QStringList survey(const QString &url, bool isDrained = false) const;
    /// Whether it is still unknown if the load balancer obeys a drain of this node.
    [[nodiscard]] bool awaitsSurvey() const { return m_awaitsSurvey; }

private:
    void warnOfUnreachedPeers(const SurvivalFacts &facts);
    void warnOfIgnoredDrain();
    [[nodiscard]] bool isAlone() const;

    NodeBase &m_node;
    prometheus::Family<prometheus::Gauge> &m_gauges;
    std::atomic<bool> m_awaitsSurvey{false};

    mutable std::shared_mutex m_surveys; // stop() waits for them; locked before m_mutex
    mutable std::mutex m_mutex; // guards the members below
    QString m_publicUrl;
    std::function<void()> m_sendHeartbeat;
    std::unique_ptr<NetworkProbe> m_probe; // null if there is nothing to probe
    QMap<QString, SurvivalCheck> m_checks; // by id
    QDeadlineTimer m_currentUntil{0};
    Millis m_allReachedAt{0}; // by the boot clock
    std::chrono::steady_clock::time_point m_undrainedAt;
    std::array<bool, 3> m_raised{}; // the warnings that are worth a heartbeat at once
    std::optional<qint64> m_standbys; // at the last update()
    bool m_hasLostDatabase = false; // since then
    QString m_primary; // used only by recordFailover()
};

} // namespace mdash
