#include "features/alerting/editing/ruleeditorfeature.h"

#include "features/alerting/editing/ruleeditorroutes.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

std::vector<PeriodicJob> RuleEditorNode::jobs(NodeBase &node)
{
    // A deleted rule's alerts resolve, and are notified of, after its deletion; and other jobs delete them.
    constexpr Millis margin = std::chrono::days(2), transitionsKeptFor = std::chrono::days(30);
    const Millis keptFor =
        margin + std::max(transitionsKeptFor, node.settings->duration(u"unified_alerting"_s, u"notification_log_retention"_s));
    return {guardedJob(u"alert-rule-versions"_s, std::chrono::hours(1),
                       [keptFor](Database &database) { return RuleVersionsStore(database).removeOld(Jobs::batchRows, keptFor); })};
}

struct RuleEditorWorker::Rooms
{
    Rooms(Database &database, RuleCatalogue &catalogue, EvaluationNode &evaluation, AlertingWorker &alerting, DataSourceRegistry &sources)
        : tallies(database), versionsStore(database),
          list(catalogue, alerting.rulesStore, tallies, alerting.folders, [&evaluation](OrgId org) { return evaluation.durations(org); }),
          versions(versionsStore, alerting.rules, alerting.folders), routes(list, alerting.rules, versions, alerting.folders, sources)
    {}

    RuleTalliesStore tallies;
    RuleVersionsStore versionsStore;
    RuleListService list;
    RuleVersionsService versions;
    RuleEditorRoutes routes;
};

RuleEditorWorker::RuleEditorWorker(WorkerBase &worker, Needs needs)
    : m_rooms(std::make_unique<Rooms>(worker.database, needs.get<RuleEditorNode>().catalogue, needs.get<EvaluationNode>(),
                                      needs.get<AlertingWorker>(), needs.get<DataSourcesWorker>().service))
{}

RuleEditorWorker::~RuleEditorWorker() = default;

void RuleEditorWorker::declare(Router &router)
{
    m_rooms->routes.declare(router);
}

} // namespace mdash
