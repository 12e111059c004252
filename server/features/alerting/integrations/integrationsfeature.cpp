#include "features/alerting/integrations/integrationsfeature.h"

#include "features/alerting/routing/notificationmigration.h"
#include "features/alerting/templates/alerttemplate.h"
#include "features/identity/people/authproxyheaders.h"
#include "platform/cluster/eventbus.h"
#include "platform/net/awsidentity.h"

using namespace Qt::StringLiterals;

namespace mdash {

IntegrationsNode::IntegrationsNode(NodeBase &node, Dependencies deps)
    : m_node(node), m_isEnabled(node.settings->boolean(u"unified_alerting"_s, u"enabled"_s)),
      m_egress({.ownPorts = {static_cast<int>(node.settings->integer(u"server"_s, u"http_port"_s))},
                .authProxyHeaders = authProxyHeaderNames(*node.settings),
                .awsIdentity = awsIdentityForReceivers(*node.settings)}),
      m_forwarder(node, m_egress, deps.get<QueriesNode>().egress())
{
    AlertTemplate::setRootUrl(node.rootUrl.toString(QUrl::FullyEncoded).toStdString());
}

void IntegrationsNode::follow(EventBus &bus)
{
    for (const QString &topic : {u"datasource"_s, u"alert_config"_s})
        bus.subscribe(topic, [this](const ReceivedEvent &) { m_forwarder.wake(); });
    bus.subscribe(u"schema"_s, [this](const ReceivedEvent &) { encryptStoredSettings(); });
}

void IntegrationsNode::attach(PostTo<Worker> post)
{
    const std::lock_guard lock(m_workers->mutex);
    m_workers->post = std::move(post);
}

Result<void> IntegrationsNode::start()
{
    encryptStoredSettings();
    return {};
}

void IntegrationsNode::encryptStoredSettings()
{
    if (m_node.outage.isOnCopy())
        return;
    m_workers->run([](Worker &worker) {
        if (const auto done = migrateNotifications(worker.deps.database, worker.configs); !done)
            qWarning().noquote() << "secrets of contact points may stay unencrypted until the next start:" << done.error().detail;
    });
}

bool IntegrationsNode::Workers::run(std::function<void(Worker &)> job)
{
    const std::lock_guard lock(mutex);
    return post && post(std::move(job));
}

void IntegrationsNode::tick()
{
    if (!m_isEnabled || m_node.health.state() != NodeState::Ready)
        return;
    m_forwarder.resendWithoutDatabase(m_isFiring);
    m_forwarder.warnOfRefusals();
    if (m_forwarder.isDue())
        m_workers->run([this](Worker &worker) { m_forwarder.run(worker.deps); });
}

ReceiverTests::WithDatabase IntegrationsNode::withDatabase() const
{
    return [workers = m_workers](const std::function<void(Database &)> &job) {
        return workers->run([job](Worker &worker) { job(worker.deps.database); });
    };
}

IntegrationsWorker::IntegrationsWorker(WorkerBase &worker, Dependencies dependencies)
    : configs(worker.database, dependencies.get<SecretsWorker>().box),
      deps{worker.database, configs, dependencies.get<DataSourcesWorker>().service},
      tests(configs, worker.node, dependencies.get<IntegrationsNode>().egress(), dependencies.get<IntegrationsNode>().withDatabase()),
      m_receivers(tests, worker.node), m_templates(configs, worker.node), m_forwarding(worker.database)
{}

void IntegrationsWorker::declare(Router &router)
{
    m_receivers.declare(router);
    m_templates.declare(router);
    m_forwarding.declare(router);
}

} // namespace mdash
