#include "runtime/workergraph.h"

namespace mdash {

WorkerGraph::WorkerGraph(NodeBase &node, NodeFeatureParts &nodeParts, std::unique_ptr<Database> database, std::shared_ptr<void> isWatched,
                         Worker &worker)
    : m_database(std::move(database)), m_isWatched(std::move(isWatched)), m_base{node, *m_database, worker}, m_parts(m_base, nodeParts)
{
    for (WorkerPart *part : m_parts.all<WorkerPart>()) {
        part->declare(m_router);
        part->declareReferences(m_parts.get<ReferencesWorker>().references);
    }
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
