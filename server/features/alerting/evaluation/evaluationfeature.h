#pragma once

#include "features/alerting/evaluation/alertevaluation.h"
#include "features/alerting/evaluation/peerevaluation.h"
#include "features/alerting/evaluation/shardsroutes.h"
#include "features/datasources/queries/queriesfeature.h"
#include "features/operations/nodes/nodesfeature.h"
#include "platform/cluster/jobs.h"

namespace mdash {

class EventBus;
class IntegrationsNode;

[[nodiscard]] EvaluationMode evaluationModeOf(const Settings &settings);
[[nodiscard]] QString evaluationModeName(EvaluationMode mode);

/// Evaluates alert rules on this node, unless `[unified_alerting] enabled` is off.
class EvaluationNode final : public NodePart, public HasJobs
{
public:
    using Dependencies = Uses<SecretsNode, DataSourcesNode, QueriesNode, NodesNode, IntegrationsNode>;
    EvaluationNode(NodeBase &node, Dependencies deps);

    [[nodiscard]] static std::vector<PeriodicJob> jobs(NodeBase &node);
    void follow(EventBus &bus) override;
    void report(JsonWriter &heartbeat) const override;
    Result<void> start() override;
    void stop() override;
    void forget() override;
    void tick() override;
    /// Call before start().
    void onRecorded(AlertRecorder::Listener listener) { m_recorded = std::move(listener); }
    /// TrackedRule::durationMs() by UID, for those of @p uids that this node has evaluated. Callable from any thread.
    [[nodiscard]] QHash<QString, qint64> durations(OrgId orgId, const QStringList &uids);

    PeerEvaluation peers; // used in outage mode

private:
    /// Calls @p job with the evaluation if it is running.
    void withEvaluation(const std::function<void(AlertEvaluation &)> &job);

    NodeBase &m_node;
    KeyRing &m_keys;
    DataSourceSettingsCache &m_sourceSettings;
    QueriesNode &m_queries;
    std::atomic<int> &m_shards;
    const bool m_isEnabled;
    const EvaluationOptions m_options;
    AlertRecorder::Listener m_recorded;
    prometheus::Counter &m_skippedOnCopy;
    mutable std::mutex m_mutex; // guards m_evaluation
    std::unique_ptr<AlertEvaluation> m_evaluation;
};

struct EvaluationWorker final : WorkerPart
{
    explicit EvaluationWorker(WorkerBase &worker);
    void declare(Router &router) override { routes.declare(router); }

    ShardOwners store;
    ShardsRoutes routes;
};

} // namespace mdash
