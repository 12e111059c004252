#include "features/alerting/editing/ruleeditorfeature.h"

#include "features/alerting/editing/ruleeditorroutes.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

std::vector<PeriodicJob> RuleEditorNode::jobs(NodeBase &node)
{
    // The alerts of a deleted rule resolve and are notified after the deletion, and other jobs delete them.
    constexpr Millis margin = std::chrono::days(2), transitionsRetention = std::chrono::days(30);
    const Millis retention =
        margin + std::max(transitionsRetention, node.settings->duration(u"unified_alerting"_s, u"notification_log_retention"_s));
    return {guardedJob(u"alert-rule-versions"_s, std::chrono::hours(1),
                       [retention](Database &database) { return RuleVersionsStore(database).removeOld(Jobs::batchRows, retention); })};
}

struct RuleEditorWorker::Components
{
    Components(Database &database, RuleCatalogue &catalogue, EvaluationNode &evaluation, AlertingWorker &alerting,
               DataSourceRegistry &sources)
        : counts(database), versionsStore(database),
          list(catalogue, alerting.rulesStore, counts, alerting.folders,
               [&evaluation](OrgId org, const QStringList &uids) { return evaluation.durations(org, uids); }),
          versions(versionsStore, alerting.rules, alerting.folders), routes(list, alerting.rules, versions, alerting.folders, sources)
    {}

    RuleCountsStore counts;
    RuleVersionsStore versionsStore;
    RuleListService list;
    RuleVersionsService versions;
    RuleEditorRoutes routes;
};

RuleEditorWorker::RuleEditorWorker(WorkerBase &worker, Dependencies deps)
    : m_components(std::make_unique<Components>(worker.database, deps.get<RuleEditorNode>().catalogue, deps.get<EvaluationNode>(),
                                                deps.get<AlertingWorker>(), deps.get<DataSourcesWorker>().service))
{}

RuleEditorWorker::~RuleEditorWorker() = default;

void RuleEditorWorker::declare(Router &router)
{
    m_components->routes.declare(router);
}

} // namespace mdash
