#include "runtime/workergraph.h"

namespace mdash {
namespace {

template<class Part>
concept DeclaresRoutes = requires(Part &part, Router &router) { part.declare(router); };
template<class Part>
concept KnowsCallers = requires(Part &part) { part.authenticator(); };
template<class Part>
concept KnowsRights = requires(Part &part) { part.authorizer(); };

} // namespace

WorkerGraph::WorkerGraph(NodeBase &node, NodeFeatureParts &nodeParts, std::unique_ptr<Database> database, std::shared_ptr<void> isWatched,
                         Worker &worker)
    : m_database(std::move(database)), m_isWatched(std::move(isWatched)), m_base{node, *m_database, worker}, m_parts(m_base, nodeParts)
{
    m_parts.each([this](DeclaresRoutes auto &part) { part.declare(m_router); });
    m_parts.each([this](KnowsCallers auto &part) { m_authenticator = &part.authenticator(); });
    m_parts.each([this](KnowsRights auto &part) { m_authorizer = &part.authorizer(); });
}

} // namespace mdash
