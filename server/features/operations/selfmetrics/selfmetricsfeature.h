#pragma once

#include "features/queries/queriesfeature.h"
#include "features/selfmetrics/figurecollector.h"
#include "features/selfmetrics/selfmetricsbackend.h"
#include "features/sessions/sessionsfeature.h"

#include <QTimer>

namespace mdash {

struct SelfMetricsWorker;

/// Picks the node's key figures out of its metrics every so often. On the main thread.
class SelfMetricsNode
{
public:
    using Worker = SelfMetricsWorker;
    using Listener = std::function<void(const FigureValues &)>;

    explicit SelfMetricsNode(NodeBase &node) : m_registry(*node.registry) {}
    void attach(PostTo<Worker> post) { m_post = std::move(post); }
    void start();
    void stop() { m_timer.stop(); }

    /// Before start(). @p listener is called on a worker with each set of figures.
    void tell(Listener listener) { m_listeners.push_back(std::move(listener)); }
    [[nodiscard]] const std::vector<Listener> &listeners() const { return m_listeners; }

private:
    void collect();

    prometheus::Registry &m_registry;
    PostTo<Worker> m_post;
    std::vector<Listener> m_listeners; // read only once workers run
    FigureCollector m_collector;
    QTimer m_timer;
};

struct SelfMetricsWorker
{
    using Needs = Uses<QueriesNode, SelfMetricsNode, QueriesWorker, SessionsWorker>;
    SelfMetricsWorker(WorkerBase &worker, Needs needs);
    [[nodiscard]] static std::vector<PeriodicJob> jobs(NodeBase &node);

    /// Writes the node's key figures, and how many sessions the cluster has. Then gives free memory back to the system.
    void record(FigureValues values);

    SelfMetricsStore store;
    SelfMetricsService service;

private:
    SessionsService &m_sessions;
    const std::vector<SelfMetricsNode::Listener> &m_listeners;
};

} // namespace mdash
