#pragma once

#include "features/alerting/evaluation/alertevaluation.h"
#include "features/alerting/evaluation/shardsroutes.h"
#include "features/nodes/nodesfeature.h"
#include "features/queries/queriesfeature.h"
#include "platform/cluster/jobs.h"
#include "platform/cluster/mustmatch.h"

namespace mdash {

class EventBus;

[[nodiscard]] EvaluationMode evaluationModeOf(const Settings &settings);
[[nodiscard]] QString evaluationModeName(EvaluationMode mode);

/// What a node does to evaluate alert rules, unless `[unified_alerting] enabled` is off.
class EvaluationNode
{
public:
    using Needs = Uses<SecretsNode, DataSourcesNode, QueriesNode, NodesNode>;
    EvaluationNode(NodeBase &node, Needs needs);

    [[nodiscard]] static std::vector<PeriodicJob> jobs(NodeBase &node);
    [[nodiscard]] std::vector<MustMatch> mustMatch() const;
    void follow(EventBus &bus);
    void report(JsonWriter &heartbeat) const;
    void start();
    void stop();
    void forget();
    void tick();
    /// Before start().
    void onRecorded(AlertRecorder::Listener listener) { m_recorded = std::move(listener); }
    /// TrackedRule::tookMs() by uid, of the rules that this node has evaluated. Any thread.
    [[nodiscard]] QHash<QString, qint64> durations(OrgId orgId);

private:
    /// Calls @p job with the evaluation while it runs.
    void withEvaluation(const std::function<void(AlertEvaluation &)> &job);

    NodeBase &m_node;
    KeyRing &m_keys;
    DataSourceSettingsCache &m_sourceSettings;
    QueriesNode &m_queries;
    std::atomic<int> &m_shards;
    const bool m_isEnabled;
    const EvaluationOptions m_options;
    AlertRecorder::Listener m_recorded;
    std::mutex m_mutex; // guards m_evaluation
    std::unique_ptr<AlertEvaluation> m_evaluation;
};

struct EvaluationWorker
{
    explicit EvaluationWorker(WorkerBase &worker);
    void declare(Router &router) { routes.declare(router); }

    ShardHolders store;
    ShardsRoutes routes;
};

} // namespace mdash
