#include "features/alerting/alertingfeature.h"

#include "features/dashboards/trash/trashfeature.h"
#include "platform/net/mailer.h"

namespace mdash {

AlertingWorker::AlertingWorker(WorkerBase &worker, Dependencies deps)
    : rulesStore(worker.database),
      folders(deps.get<ContentWorker>().tree, deps.get<ContentNode>().catalogue, deps.get<PermissionsWorker>().service),
      configs(worker.database, deps.get<SecretsWorker>().box), receivers(worker.database, rulesStore, folders, configs),
      rules(worker.database, rulesStore, folders, receivers),
      groups(worker.database, rulesStore, rules, folders, deps.get<QuotasWorker>().service, receivers), contents(rulesStore),
      restorer(worker.database, receivers, deps.get<QuotasWorker>().service), access(worker.database, folders),
      configHistory(worker.database), notifications(configs, std::bind_front(&RuleReceivers::follow, &receivers)),
      silencesStore(worker.database), silences(worker.database, silencesStore, access), statesStore(worker.database),
      attempts(worker.database), states(worker.database, rules, access, statesStore, silencesStore, configs),
      ruleFiles(worker.database, rulesStore, rules, groups, configs, deps.get<ProvisioningWorker>().folders),
      notificationFiles(worker.database, notifications, configs, ruleFiles, deps.get<ProvisioningWorker>().fingerprints),
      m_clusterReceiverFiles(worker.database, configs), m_notifications(notifications, worker.node.mailer.isOn()),
      m_exports(worker.database, groups, configs),
      m_alertmanager(worker.database, states, notifications, attempts, worker.node.rootUrl.toString().toStdString(),
                     VersionVisibility(*worker.node.settings))
{
    deps.get<FoldersWorker>().service.add(contents);
    deps.get<TrashWorker>().service.add(restorer);
    deps.get<ProvisioningWorker>().add(notificationFiles);
    deps.get<ProvisioningWorker>().add(ruleFiles);
    deps.get<ProvisioningWorker>().add(m_clusterReceiverFiles);
}

void AlertingWorker::declare(Router &router)
{
    m_provisionedRules.declare(router);
    m_ruler.declare(router);
    m_notifications.declare(router);
    m_config.declare(router);
    m_silences.declare(router);
    m_states.declare(router);
    m_exports.declare(router);
    m_alertmanager.declare(router);
}

} // namespace mdash
