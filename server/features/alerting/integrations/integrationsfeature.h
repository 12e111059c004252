#pragma once

#include "features/alerting/integrations/alertforwarder.h"
#include "features/alerting/integrations/forwardingroutes.h"
#include "features/alerting/integrations/receivertestroutes.h"
#include "features/alerting/integrations/templatetestroutes.h"
#include "features/datasources/datasourcesfeature.h"
#include "features/queries/queriesfeature.h"

namespace mdash {

class EventBus;
struct IntegrationsWorker;

/// What is sent past the outbox: tests of contact points, and alerts for Alertmanagers.
class IntegrationsNode
{
public:
    using Needs = Uses<QueriesNode>;
    using Worker = IntegrationsWorker;
    IntegrationsNode(NodeBase &node, Needs needs);

    void follow(EventBus &bus);
    void attach(PostTo<Worker> post);
    void stop() { attach({}); }
    void tick();
    void forget() { m_forwarder.wake(); }

    [[nodiscard]] Egress &egress() { return m_egress; }
    /// May outlive this object, as mails do.
    [[nodiscard]] ReceiverTests::WithDatabase withDatabase() const;

private:
    struct Workers
    {
        bool run(std::function<void(Worker &)> job);

        std::mutex mutex;
        PostTo<Worker> post; // guarded by mutex; empty while there are no workers
    };

    NodeBase &m_node;
    const bool m_isEnabled;
    const std::shared_ptr<Workers> m_workers = std::make_shared<Workers>();
    Egress m_egress;
    AlertForwarder m_forwarder;
};

struct IntegrationsWorker
{
    using Needs = Uses<IntegrationsNode, SecretsWorker, DataSourcesWorker>;
    IntegrationsWorker(WorkerBase &worker, Needs needs);
    void declare(Router &router);

    NotificationConfigStore configs;
    ForwardingMeans means;
    ReceiverTests tests;

private:
    ReceiverTestRoutes m_receivers;
    TemplateTestRoutes m_templates;
    ForwardingRoutes m_forwarding;
};

} // namespace mdash
