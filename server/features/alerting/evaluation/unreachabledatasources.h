#pragma once

#include "features/alerting/evaluation/evaluationcontext.h"
#include "features/alerting/evaluation/ruleregistry.h"

namespace mdash {

/// Handles data sources that nodes cannot reach. Their rules move to nodes that can reach them, and one alert per data source notifies
/// everyone who would have received the error alerts of its rules. Runs on the coordinator's thread.
class UnreachableDataSources
{
public:
    static constexpr Millis notifyAfter{10'000};

    UnreachableDataSources(EvaluationSharedState &shared, RuleRegistry &ruleRegistry, AlertShards &shards)
        : m_shared(shared), m_ruleRegistry(ruleRegistry), m_shards(shards)
    {}

    Result<void> run(EvaluationContext &context, const AlertClusterSnapshot &snapshot);

private:
    using Rules = std::vector<PreparedRulePtr>;

    [[nodiscard]] Rules rulesOf(const AlertSource &source) const;
    /// Updates the alert of @p source to the current state.
    Result<void> report(EvaluationContext &context, const AlertClusterSnapshot &snapshot, const AlertSource &source, const Rules &rules);
    Result<void> write(EvaluationContext &context, const AlertSource &source, AlertInstance alert, OwnRoutes routes,
                       const NotificationConfig &config);

    EvaluationSharedState &m_shared;
    RuleRegistry &m_ruleRegistry;
    AlertShards &m_shards;
    std::map<AlertSource, std::array<qint64, 6>> m_written; // the inputs from which each alert was last written
    std::optional<TimePoint> m_startedAt;
};

} // namespace mdash
