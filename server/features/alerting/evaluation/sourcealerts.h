#pragma once

#include "features/alerting/evaluation/sourcerules.h"

namespace mdash {

/// Handles data sources that are unreachable, overloaded or incomplete. One alert for each such problem notifies everyone who would have
/// received the error alerts of its rules. The rules of an unreachable one move to nodes that reach it. Runs on the coordinator's thread.
class SourceAlerts
{
public:
    static constexpr Millis notifyAfter{10'000};

    SourceAlerts(EvaluationSharedState &shared, AlertShards &shards) : m_shared(shared), m_shards(shards) {}

    Result<void> run(EvaluationContext &context, const AlertClusterSnapshot &snapshot);

private:
    using Key = std::pair<AlertSource, std::string_view>; // with the name of the alert
    struct Problem
    {
        SourceRulesReader rules;
        TimePoint since{}, seenAt{};
        bool isOver = false, isFiring = false;
        std::array<qint64, 4> writtenFrom{}; // the inputs from which its alert was last written
    };

    Problem &problemOf(const Key &key, TimePoint now);
    /// Finds the alerts that another node or a journal has written, so that they are resolved in time.
    Result<void> adoptStored(Database &database, const AlertClusterSnapshot &snapshot);
    void noteUnreachable(const AlertClusterSnapshot &snapshot);
    void noteReported(const AlertClusterSnapshot &snapshot);
    /// Updates the alert of @p problem to the current state.
    Result<void> report(EvaluationContext &context, const AlertClusterSnapshot &snapshot, const Key &key, Problem &problem,
                        const NotificationConfig &config);
    Result<void> write(EvaluationContext &context, const AlertSource &source, AlertInstance alert, OwnRoutes routes,
                       const NotificationConfig &config);

    EvaluationSharedState &m_shared;
    AlertShards &m_shards;
    std::map<Key, Problem> m_problems;
    std::pair<qint64, qint64> m_adoptedAt; // the epoch and the change of the rules
    TimePoint m_reportsReadAt{};
    std::optional<TimePoint> m_startedAt;
};

} // namespace mdash
