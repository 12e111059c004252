#pragma once

#include "features/alerting/received/receivedalertsfeature.h"
#include "features/alerting/rules/metriccheck.h"
#include "features/datasources/queries/queriesfeature.h"
#include "platform/cluster/jobs.h"

namespace mdash {

struct MetricCheckWorker;

/// Regularly checks the metrics of all rules. A job chooses the node, which then uses its workers, because a job must not wait for data
/// sources.
class MetricCheckNode final : public NodePartWithWorker<MetricCheckWorker>, public HasJobs
{
public:
    explicit MetricCheckNode(NodeBase &node) : m_node(node) {}

    [[nodiscard]] static std::vector<PeriodicJob> jobs(NodeBase &node);
    [[nodiscard]] bool runsOnCopy() const override { return false; }
    void follow(EventBus &bus) override;
    void attach(PostTo<Worker> post) override { m_post = std::move(post); }

private:
    struct Pass;
    /// Runs @p step on a worker. A failure ends the pass, and the next one starts again.
    void post(std::function<Result<void>(Worker &)> step);
    Result<void> checkNext(Worker &worker, const std::shared_ptr<Pass> &pass);
    Result<void> finish(Worker &worker, const Pass &pass);

    NodeBase &m_node;
    PostTo<Worker> m_post;
    const std::shared_ptr<LongMetricSearches> m_searches = std::make_shared<LongMetricSearches>();
    prometheus::Gauge *m_rules = nullptr; // absent until the first result
};

struct MetricCheckWorker final : WorkerPart
{
    using Dependencies = Uses<AlertingWorker, QueriesWorker, ReceivedAlertsWorker>;
    MetricCheckWorker(WorkerBase &worker, Dependencies deps)
        : database(worker.database), alerting(deps.get<AlertingWorker>()), queries(deps.get<QueriesWorker>().service),
          received(deps.get<ReceivedAlertsWorker>().service)
    {}

    Database &database;
    AlertingWorker &alerting;
    QueryService &queries;
    ReceivedAlertsService &received;
};

} // namespace mdash
