#include "features/alerting/legacy/legacyalertingfeature.h"

#include "features/alerting/legacy/alertchannelsroutes.h"
#include "features/alerting/legacy/legacyalertsroutes.h"
#include "features/alerting/legacy/notifierfiles.h"
#include "features/alerting/legacy/panelalerttest.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

struct LegacyAlertingWorker::Components
{
    Components(WorkerBase &worker, Dependencies deps, AlertingWorker &alerting)
        : rules(worker.database), channelsStore(worker.database), channels(channelsStore, alerting.notifications, rules),
          notifierFiles(worker.database, channels, alerting.notifications, deps.get<ProvisioningWorker>().fingerprints),
          alerts(worker.database, alerting.states, alerting.rules, alerting.folders, deps.get<ContentNode>().catalogue,
                 deps.get<QuotasWorker>().service),
          channelsRoutes(channels, deps.get<IntegrationsWorker>().tests, worker.node), alertsRoutes(alerts, worker.node.subUrl()),
          test(worker.database, deps.get<QueriesWorker>().service, worker.node.computations.executor(), worker.node.clock)
    {}

    PanelAlertRules rules;
    AlertChannelsStore channelsStore;
    AlertChannelsService channels;
    NotifierFiles notifierFiles;
    LegacyAlertsService alerts;
    AlertChannelsRoutes channelsRoutes;
    LegacyAlertsRoutes alertsRoutes;
    PanelAlertTest test;
};

LegacyAlertingWorker::LegacyAlertingWorker(WorkerBase &worker, Dependencies deps)
    : m_components(std::make_unique<Components>(worker, deps, deps.get<AlertingWorker>()))
{
    deps.get<DashboardsWorker>().service.add(m_components->rules);
    deps.get<ProvisioningWorker>().add(m_components->notifierFiles);
}

LegacyAlertingWorker::~LegacyAlertingWorker() = default;

std::vector<PeriodicJob> LegacyAlertingWorker::jobs(NodeBase &)
{
    return {guardedJob(u"dashboard-alerts"_s, std::chrono::minutes(1), [](Database &database) {
        return PanelAlertRules(database).catchUp().map([](bool hasMore) { return hasMore ? Jobs::batchRows : 0; });
    })};
}

void LegacyAlertingWorker::declare(Router &router)
{
    m_components->channelsRoutes.declare(router);
    m_components->alertsRoutes.declare(router);
    m_components->test.declare(router);
}

} // namespace mdash
