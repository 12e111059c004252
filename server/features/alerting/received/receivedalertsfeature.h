#pragma once

#include "features/alerting/alertingfeature.h"
#include "features/alerting/received/receivedalertsroutes.h"

namespace mdash {

class AlertDeliveryNode;
struct ReceivedAlertsWorker;
struct RuleEditorNode;

/// Schedules checks of received alerts on a worker: every second while there are any, otherwise rarely.
class ReceivedAlertsNode final : public NodePartWithWorker<ReceivedAlertsWorker>
{
public:
    explicit ReceivedAlertsNode(NodeBase &node) : m_node(node) {}

    void attach(PostTo<Worker> post) override { m_post = std::move(post); }
    Result<void> start() override
    {
        m_isStarted = true;
        return {};
    }
    void stop() override { m_isStarted = false; }
    void tick() override;
    void forget() override
    {
        m_upSince = TimePoint();
        ++generation;
    }
    /// Callable from any thread.
    void wake() { m_ticksLeft = 0; }
    /// Callable from any thread.
    void warnOfPassword(const QString &login);

    std::atomic<int> generation{0}; // incremented when data cached by version must be dropped

private:
    void check(Worker &worker);

    NodeBase &m_node;
    PostTo<Worker> m_post;
    bool m_isStarted = false;
    std::atomic<int> m_ticksLeft{0}, m_warningTicksLeft{0};
    std::atomic<bool> m_isPolling{false};
    std::atomic<TimePoint> m_upSince{}; // since when this node has been able to receive alerts; zero: unknown
};

struct ReceivedAlertsWorker final : WorkerPart
{
    using Dependencies = Uses<ReceivedAlertsNode, AlertDeliveryNode, RuleEditorNode, AlertingWorker>;
    ReceivedAlertsWorker(WorkerBase &worker, Dependencies deps);
    void declare(Router &router) override { routes.declare(router); }

    ReceivedAlertsService service;
    ReceivedAlertsRoutes routes;
};

} // namespace mdash
