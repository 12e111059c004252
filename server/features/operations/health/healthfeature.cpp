#include "features/operations/health/healthfeature.h"

#include "base/try.h"
#include "features/operations/health/healthroutes.h"
#include "platform/config/protections.h"
#include "platform/feature/buildinfo.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

HealthNode::HealthNode(NodeBase &node) : m_health(node.health), m_visibility(*node.settings)
{
    const std::string version = node.settings->text(u"server"_s, u"reported_version"_s).toStdString();
    setReportedVersion(version.empty() ? currentGrafanaVersion : version);
    registerBuildInfo(*node.registry, reportedVersion(), productCommit);
}

void HealthNode::declare(DirectRoutes &routes)
{
    declareHealth(routes, m_health, {[this] { return m_visibility.shown(reportedVersion()); }, m_visibility.shown(productCommit)},
                  readinessExtension);
}

HealthWorker::HealthWorker(WorkerBase &worker, Dependencies deps)
    : m_servesMetrics(worker.node.settings->boolean(u"metrics"_s, u"enabled"_s)),
      m_metricsRoutes(*worker.node.registry, deps.get<AdministrationWorker>().statistics, deps.get<AdministrationNode>().statistics,
                      {worker.node.settings->text(u"metrics"_s, u"basic_auth_username"_s),
                       worker.node.settings->secret(u"metrics"_s, u"basic_auth_password"_s),
                       hasBrokenMetricsCredentials(*worker.node.settings)})
{}

void HealthWorker::declare(Router &router)
{
    if (m_servesMetrics)
        m_metricsRoutes.declare(router);
}

} // namespace mdash
