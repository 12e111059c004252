#pragma once

#include "features/datasources/queries/queriesfeature.h"
#include "features/identity/sessions/sessionsfeature.h"
#include "features/operations/selfmetrics/figurecollector.h"
#include "features/operations/selfmetrics/selfmetricsbackend.h"

#include <QTimer>

namespace mdash {

struct SelfMetricsWorker;

/// Periodically samples the node's key metrics. Runs on the main thread.
class SelfMetricsNode final : public NodePartWithWorker<SelfMetricsWorker>
{
public:
    using Listener = std::function<void(const FigureValues &)>;

    explicit SelfMetricsNode(NodeBase &node) : m_registry(*node.registry) {}
    void attach(PostTo<Worker> post) override { m_post = std::move(post); }
    Result<void> start() override;
    [[nodiscard]] bool runsOnCopy() const override { return false; }
    void stop() override { m_timer.stop(); }

    /// Call before start(). @p listener is called on a worker with each set of samples.
    void addListener(Listener listener) { m_listeners.push_back(std::move(listener)); }
    [[nodiscard]] const std::vector<Listener> &listeners() const { return m_listeners; }

private:
    void collect();

    prometheus::Registry &m_registry;
    PostTo<Worker> m_post;
    std::vector<Listener> m_listeners; // read-only once the workers run
    FigureCollector m_collector;
    QTimer m_timer;
};

struct SelfMetricsWorker final : WorkerPart, HasJobs
{
    using Dependencies = Uses<QueriesNode, SelfMetricsNode, QueriesWorker, SessionsWorker>;
    SelfMetricsWorker(WorkerBase &worker, Dependencies deps);
    [[nodiscard]] static std::vector<PeriodicJob> jobs(NodeBase &node);

    /// Stores the node's key metrics and the cluster's session count. Then returns free memory to the system.
    void record(FigureValues values);

    SelfMetricsStore store;
    SelfMetricsService service;

private:
    SessionsService &m_sessions;
    const std::vector<SelfMetricsNode::Listener> &m_listeners;
};

} // namespace mdash
