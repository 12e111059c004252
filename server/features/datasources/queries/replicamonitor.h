#pragma once

#include "features/datasources/queries/datasourcequery.h"

#include <functional>
#include <mutex>

namespace mdash {

/// Whether @p error may be caused by the network or the other server rather than by the query.
[[nodiscard]] bool isConnectivityError(const Error &error);

/// The field of a heartbeat that lists the replicas that fail for the node, each as replicaKey().
inline constexpr char failingReplicasField[] = "failingReplicas";
/// Position 0 is the data source's URL.
[[nodiscard]] QString replicaKey(DataSourceId source, std::size_t position);

/// Knows which replicas of data sources are down, as this node sees them. A replica is probed once a request to it has failed or is slow,
/// and then for as long as it is down. Thread-safe.
class ReplicaMonitor
{
public:
    /// Runs a step of the current Work later.
    using Delay = std::function<void(Millis, std::function<void()>)>;
    using Probe = std::function<QFuture<Result<UserText>>(const DataSourceSettings &)>;
    /// The settings of a data source for each of its URLs. They have no replicas themselves.
    using Replicas = std::vector<DataSourceSettings>;
    enum class Choice {
        All,
        Reachable, // all that are not down, or all if there is none
        BestFirst, // those that are down or have lately failed come last
    };

    explicit ReplicaMonitor(Delay given = [](Millis, const std::function<void()> &) {}) : delay(std::move(given)) {}

    [[nodiscard]] Replicas choose(const DataSourceSettings &source, Choice choice);
    /// Has @p replica probed. Returns true if it is down while another one is not, so that waiting for it is of no use.
    bool suspect(const DataSourceSettings &replica);
    /// Call when @p replica has failed a request that another one has served.
    void reportFailure(const DataSourceSettings &replica);
    /// Call every second, from one thread. Returns the names of the replicas that are down or have lately failed.
    UserTextList tick(const Probe &probe);
    /// Those of tick(), each as replicaKey().
    [[nodiscard]] QStringList failing();
    /// Call when a data source has changed or is deleted.
    void forget(const std::string &uid);

    const Delay delay;

private:
    struct State
    {
        bool isDown = false, isSuspect = false;
        qint64 avoidedUntil = 0, probedAt = 0;
        std::optional<QFuture<Result<UserText>>> probe{};
    };
    struct Source
    {
        DataSourceSettings settings;
        std::vector<State> states; // by position
        qint64 usedAt = 0;
    };
    [[nodiscard]] Source *find(const DataSourceSettings &replica);
    void readProbe(State &state, const DataSourceSettings &source) const;

    std::mutex m_mutex; // guards the members below
    std::map<DataSourceId, Source> m_sources;
    QStringList m_failing;
    qint64 m_ticks = 0; // the clock of all times here, so that a node that is short of CPU blames no replica
};

} // namespace mdash
