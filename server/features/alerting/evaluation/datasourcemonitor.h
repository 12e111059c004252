#pragma once

#include "features/alerting/evaluation/alertshards.h"
#include "features/datasources/queries/queryservice.h"

#include <mutex>

namespace mdash {

/// Finds out why a query got no response: runs the data source's health check, publishes the result to the other nodes, and reads theirs.
/// Has no cost while all data sources respond. Thread-safe.
class DataSourceMonitor
{
public:
    enum class FailureCause {
        Query, // the data source is healthy
        Node, // another node can reach it and will evaluate the rule
        Source,
    };
    using OnFailureCause = std::function<void(FailureCause)>;

    /// Reports that a query of @p tick got no response. @p onCause is called once, either immediately or from run().
    void reportFailure(const AlertSource &source, TimePoint tick, OnFailureCause onCause);
    /// A data source that still responds to queries is slow, even if its health check times out.
    void reportResponse(const AlertSource &source);
    /// Whether this node's health checks show that now.
    [[nodiscard]] bool isUnreachable(const AlertSource &source);
    /// Without the database no other node can be asked, so failures count as the data source's, and no evaluation waits for run().
    void setIsolated(bool isIsolated);
    /// Runs one round on the coordinator's thread. A data source for which @p isQueried is false is treated as healthy.
    Result<void> run(Database &database, QueryService &queries, const AlertClusterSnapshot &snapshot, const QString &owner,
                     const std::function<bool(const AlertSource &)> &isQueried);

private:
    struct Watched // times are by the database's clock
    {
        std::optional<QFuture<Result<UserText>>> probe;
        TimePoint probedAt{};
        bool hasResponded = false; // to a query, since then
        std::optional<TimePoint> failingSince; // TimePoint(): reachable; nullopt: not known yet
        TimePoint failedTo{};
        std::optional<FailureCause> cause; // of its current or last failure, once the other nodes have reported
        std::vector<std::pair<TimePoint, OnFailureCause>> waiting; // with their ticks
    };
    using Calls = std::vector<std::function<void()>>;

    static void recordProbe(Watched &watched, bool isAvailable, TimePoint now, Calls &calls);
    static void assignCause(Watched &watched, const SourceConnectivity &connectivity, const AlertClusterSnapshot &snapshot,
                            const QString &owner, Calls &calls);

    std::mutex m_mutex; // guards the members below
    bool m_isIsolated = false;
    std::map<AlertSource, Watched> m_watched;
};

} // namespace mdash
