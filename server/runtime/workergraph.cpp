#include "runtime/workergraph.h"

namespace mdash {
namespace {

/// Released paths and their standard names. The browser UI and the console call the older paths, which all releases serve.
/// A longer path comes before its prefix.
constexpr std::pair<std::string_view, std::string_view> routeAliases[] = {
    {"/api/admin/database/move", "/api/admin/database/migration"},
    {"/api/alerting/bin", "/api/alerting/trash"},
    {"/api/alerting/integrations/:uid/reach", "/api/alerting/integrations/:uid/connectivity"},
    {"/api/alerting/notifications/:nkey/settle", "/api/alerting/notifications/:nkey/resolve"},
    {"/api/alerting/rehearse", "/api/alerting/backtest"},
    {"/api/alerting/trial/:code/told", "/api/alerting/shadow/:code/notifications"},
    {"/api/alerting/trial", "/api/alerting/shadow"},
    {"/api/cluster/reach", "/api/cluster/connectivity"},
    {"/api/login/console/end", "/api/login/console/logout"},
};

} // namespace

WorkerGraph::WorkerGraph(NodeBase &node, NodeFeatureParts &nodeParts, std::unique_ptr<Database> database, std::shared_ptr<void> isWatched,
                         Worker &worker)
    : m_database(std::move(database)), m_isWatched(std::move(isWatched)), m_base{node, *m_database, worker}, m_parts(m_base, nodeParts)
{
    for (WorkerPart *part : m_parts.all<WorkerPart>()) {
        part->declare(m_router);
        part->declareReferences(m_parts.get<ReferencesWorker>().references);
    }
    for (const auto &[older, standard] : routeAliases)
        m_router.addAlias(older, standard);
}

Auditor *WorkerGraph::auditor()
{
    Auditor *onCopy = m_parts.get<OutageWorker>().auditor();
    return onCopy ? onCopy : &m_parts.get<AuditWorker>().auditor;
}

std::optional<Millis> WorkerGraph::copyAge() const
{
    const NodeBase &node = m_base.node;
    return node.outage.copiedAt ? std::optional(node.clock.now() + node.clockOffset() - *node.outage.copiedAt) : std::nullopt;
}

} // namespace mdash
