#pragma once

#include "features/alerting/evaluation/alertbook.h"
#include "features/alerting/evaluation/evaluationgraph.h"

namespace mdash {

/// What follows for the cluster from data sources that nodes cannot reach: their rules go to nodes that can, and one alert for each source
/// tells whoever would have heard of its rules' errors. On the keeper's thread.
class BlindSources
{
public:
    static constexpr qint64 toldAfter = 10'000; // ms

    BlindSources(EvaluationShare &share, AlertBook &book, AlertShards &shards) : m_share(share), m_book(book), m_shards(shards) {}

    Result<void> run(EvaluationGraph &graph, const AlertClusterLook &look);

private:
    using Rules = std::vector<PreparedRulePtr>;

    [[nodiscard]] Rules rulesOf(const AlertSource &source) const;
    /// Has the alert of @p source say how things stand.
    Result<void> tell(EvaluationGraph &graph, const AlertClusterLook &look, const AlertSource &source, const Rules &rules);
    Result<void> write(EvaluationGraph &graph, const AlertSource &source, AlertInstance alert, OwnRoutes routes,
                       const NotificationConfig &config);

    EvaluationShare &m_share;
    AlertBook &m_book;
    AlertShards &m_shards;
    std::map<AlertSource, std::array<qint64, 5>> m_written; // what the alert of each was last made of
};

} // namespace mdash
