#pragma once

#include "features/alerting/alertingfeature.h"
#include "features/alerting/received/receivedalertsroutes.h"

namespace mdash {

struct ReceivedAlertsWorker;

/// Has a worker look after received alerts: each second while there are any, else seldom.
class ReceivedAlertsNode
{
public:
    using Worker = ReceivedAlertsWorker;
    explicit ReceivedAlertsNode(NodeBase &node) : m_node(node) {}

    void attach(PostTo<Worker> post) { m_post = std::move(post); }
    void start() { m_isStarted = true; }
    void stop() { m_isStarted = false; }
    void tick();
    void forget()
    {
        m_upSince = 0;
        ++era;
    }
    /// Any thread.
    void wake() { m_ticksLeft = 0; }

    std::atomic<int> era{0}; // grows when what is kept by version must go

private:
    void look(Worker &worker);

    NodeBase &m_node;
    PostTo<Worker> m_post;
    bool m_isStarted = false;
    std::atomic<int> m_ticksLeft{0};
    std::atomic<bool> m_isLooking{false};
    std::atomic<qint64> m_upSince{0}; // since when this node has been able to receive; 0: it is not known to be
};

struct ReceivedAlertsWorker
{
    using Needs = Uses<ReceivedAlertsNode, AlertingWorker>;
    ReceivedAlertsWorker(WorkerBase &worker, Needs needs);
    void declare(Router &router) { routes.declare(router); }

    ReceivedAlertsService service;
    ReceivedAlertsRoutes routes;
};

} // namespace mdash
