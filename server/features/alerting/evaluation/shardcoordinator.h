#pragma once

#include "features/alerting/evaluation/alertbook.h"
#include "features/alerting/evaluation/alertshards.h"
#include "features/alerting/evaluation/blindsources.h"
#include "features/alerting/evaluation/databasetime.h"
#include "features/alerting/evaluation/evaluationgraph.h"
#include "features/alerting/evaluation/evaluationmetrics.h"

namespace mdash {

/// What a node does every two seconds so that it knows the rules, and so that one node writes the state of each. One thread.
class AlertKeeper
{
public:
    /// What the keeper brings up to date, for who evaluates.
    struct Knowledge
    {
        EvaluationShare &share;
        AlertBook &book;
        AlertShards &shards;
        DatabaseTime &time;
        EvaluationMetrics &metrics;
    };
    using SettleSoon = std::function<void(std::shared_ptr<TrackedRule>)>;

    /// @p settleSoon is told of rules that may have something to record.
    AlertKeeper(Knowledge knowledge, const BootClock &clock, SettleSoon settleSoon);

    /// @p mayHold: the node is ready and evaluates.
    Result<void> run(EvaluationGraph &graph, bool mayHold);
    /// Rules may look different although none was changed, as after a folder got another name. Any thread.
    void readRulesAnew() { m_areRulesOld = true; }

private:
    Result<void> followRules(EvaluationGraph &graph, const AlertClusterLook &look);
    /// Reads how things stand with the rules of new shards; forgets it of those that went.
    Result<void> followShards(EvaluationGraph &graph, const AlertClusterLook &look);
    Result<void> hold(EvaluationGraph &graph, const std::shared_ptr<TrackedRule> &rule, std::optional<AlertRuleState> state,
                      qint64 evaluatedTo);
    /// Ends what was the case with rules that were deleted.
    Result<void> endDeleted(EvaluationGraph &graph, qint64 now);
    Result<void> endDeleted(EvaluationGraph &graph, AlertRuleState state, qint64 now);
    /// Compares what other nodes wrote with what this one found at the same instants.
    Result<void> compare(EvaluationGraph &graph, qint64 now);
    [[nodiscard]] qint64 recordedTo(const AlertClusterLook &look) const;

    Knowledge m_knowledge;
    const BootClock &m_clock;
    const SettleSoon m_settleSoon;
    BlindSources m_blind{m_knowledge.share, m_knowledge.book, m_knowledge.shards};
    std::atomic<bool> m_areRulesOld{true};
    qint64 m_rulesChange = 0, m_configChange = 0;
    Millis m_lookedForDeletedAt{0};
    qint64 m_comparedTo = 0;
};

} // namespace mdash
