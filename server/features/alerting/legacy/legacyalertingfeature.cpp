#include "features/alerting/legacy/legacyalertingfeature.h"

#include "features/alerting/legacy/alertchannelsroutes.h"
#include "features/alerting/legacy/legacyalertsroutes.h"
#include "features/alerting/legacy/panelalerttest.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

struct LegacyAlertingWorker::Rooms
{
    Rooms(WorkerBase &worker, Needs needs, AlertingWorker &alerting)
        : rules(worker.database), channelsStore(worker.database), channels(channelsStore, alerting.notifications, rules),
          alerts(worker.database, alerting.states, alerting.rules, alerting.folders, needs.get<ContentNode>().catalogue,
                 needs.get<QuotasWorker>().service),
          channelsRoutes(channels, needs.get<IntegrationsWorker>().tests, worker.node), alertsRoutes(alerts, worker.node.subUrl()),
          test(worker.database, needs.get<QueriesWorker>().service, worker.node.workers.executor(), worker.node.clock)
    {}

    PanelAlertRules rules;
    AlertChannelsStore channelsStore;
    AlertChannelsService channels;
    LegacyAlertsService alerts;
    AlertChannelsRoutes channelsRoutes;
    LegacyAlertsRoutes alertsRoutes;
    PanelAlertTest test;
};

LegacyAlertingWorker::LegacyAlertingWorker(WorkerBase &worker, Needs needs)
    : m_rooms(std::make_unique<Rooms>(worker, needs, needs.get<AlertingWorker>()))
{
    needs.get<DashboardsWorker>().service.add(m_rooms->rules);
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
    m_rooms->channelsRoutes.declare(router);
    m_rooms->alertsRoutes.declare(router);
    m_rooms->test.declare(router);
}

} // namespace mdash
