#pragma once

#include "features/alerting/integrations/alertforwarder.h"
#include "features/alerting/integrations/forwardingroutes.h"
#include "features/alerting/integrations/receivertestroutes.h"
#include "features/alerting/integrations/templatetestroutes.h"
#include "features/datasources/datasources/datasourcesfeature.h"
#include "features/datasources/queries/queriesfeature.h"

namespace mdash {

class EventBus;
struct IntegrationsWorker;

/// Sending that bypasses the outbox: contact point tests and alerts for external Alertmanagers.
class IntegrationsNode final : public NodePartWithWorker<IntegrationsWorker>
{
public:
    using Dependencies = Uses<QueriesNode>;
    IntegrationsNode(NodeBase &node, Dependencies deps);

    void follow(EventBus &bus) override;
    void attach(PostTo<Worker> post) override;
    Result<void> start() override;
    void stop() override { attach({}); }
    void tick() override;
    void report(JsonWriter &heartbeat) const override { m_forwarder.report(heartbeat); }
    void forget() override { m_forwarder.wake(); }

    /// Sets how tick() finds out without the database whether an alert still fires. Call before the node starts.
    void setFiringCheck(ForwardingMemory::IsFiring isFiring) { m_isFiring = std::move(isFiring); }
    Result<void> takeOverForwarding(const IntegrationsNode &previous, Database &copy)
    {
        return m_forwarder.takeOver(previous.m_forwarder, copy);
    }
    [[nodiscard]] Egress &egress() { return m_egress; }
    /// The result may outlive this object, as e-mail deliveries can.
    [[nodiscard]] ReceiverTests::WithDatabase withDatabase() const;

private:
    struct Workers
    {
        bool run(std::function<void(Worker &)> job);

        std::mutex mutex;
        PostTo<Worker> post; // guarded by mutex; empty while there are no workers
    };

    void encryptStoredSettings();

    NodeBase &m_node;
    const bool m_isEnabled;
    const std::shared_ptr<Workers> m_workers = std::make_shared<Workers>();
    Egress m_egress;
    AlertForwarder m_forwarder;
    ForwardingMemory::IsFiring m_isFiring;
};

struct IntegrationsWorker final : WorkerPart
{
    using Dependencies = Uses<IntegrationsNode, SecretsWorker, DataSourcesWorker>;
    IntegrationsWorker(WorkerBase &worker, Dependencies dependencies);
    void declare(Router &router) override;

    NotificationConfigStore configs;
    ForwardingDependencies deps;
    ReceiverTests tests;

private:
    ReceiverTestRoutes m_receivers;
    TemplateTestRoutes m_templates;
    ForwardingRoutes m_forwarding;
};

} // namespace mdash
