#include "features/alerting/alertingfeature.h"

#include "features/trash/trashfeature.h"

namespace mdash {

AlertingWorker::AlertingWorker(WorkerBase &worker, Needs needs)
    : rulesStore(worker.database),
      folders(worker.database, needs.get<ContentWorker>().tree, needs.get<ContentNode>().catalogue, needs.get<PermissionsWorker>().service),
      configs(worker.database, needs.get<SecretsWorker>().box), receivers(worker.database, rulesStore, folders, configs),
      rules(worker.database, rulesStore, folders, receivers),
      groups(worker.database, rulesStore, rules, folders, needs.get<QuotasWorker>().service, receivers), contents(rulesStore),
      restorer(worker.database, receivers, needs.get<QuotasWorker>().service), access(worker.database, folders),
      configHistory(worker.database), notifications(configs, std::bind_front(&RuleReceivers::follow, &receivers)),
      silencesStore(worker.database), silences(worker.database, silencesStore, access), statesStore(worker.database),
      attempts(worker.database), states(rules, access, statesStore, silencesStore, configs),
      ruleFiles(worker.database, rulesStore, rules, groups, needs.get<FoldersWorker>().service), notificationFiles(notifications),
      m_compatibility(worker.database),
      m_alertmanager(worker.database, states, notifications, attempts, worker.node.rootUrl.toString().toStdString())
{
    needs.get<FoldersWorker>().service.add(contents);
    needs.get<TrashWorker>().service.add(restorer);
    needs.get<ProvisioningWorker>().add(notificationFiles);
    needs.get<ProvisioningWorker>().add(ruleFiles);
}

void AlertingWorker::declare(Router &router)
{
    m_compatibility.declare(router);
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
