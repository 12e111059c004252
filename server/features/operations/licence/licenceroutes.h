#pragma once

#include "features/operations/licence/licenceservice.h"
#include "features/operations/licence/licenceusagestore.h"
#include "platform/cluster/nodesstore.h"
#include "platform/feature/nodebase.h"
#include "platform/http/router.h"

namespace mdash {

/// /api/licensing: the installation's licence, for server administrators. One per worker.
class LicenceRoutes
{
public:
    LicenceRoutes(LicenceService &licences, LicenceUsageStore &usage, NodesStore &nodes, const NodeBase &node, QString rootUrl)
        : m_licences(licences), m_usage(usage), m_nodes(nodes), m_node(node), m_rootUrl(std::move(rootUrl))
    {}
    void declare(Router &router);

private:
    [[nodiscard]] Result<Response> check(const Request &request, const Principal &caller);
    [[nodiscard]] Result<Response> show(const Request &request, const Principal &caller);
    [[nodiscard]] Result<Response> install(const Request &request, const Principal &caller);
    [[nodiscard]] Result<Response> remove(const Request &request, const Principal &caller);
    [[nodiscard]] Result<Response> preview(const Request &request, const Principal &caller);
    [[nodiscard]] Result<Response> nodeStatuses(const Request &request, const Principal &caller);
    [[nodiscard]] Result<Response> history(const Request &request, const Principal &caller);
    [[nodiscard]] Result<Response> requestFile(const Request &request, const Principal &caller);
    [[nodiscard]] Result<Response> usage(const Request &request, const Principal &caller);
    [[nodiscard]] LicenceReport reportOf(const LicenceStatus &status) const;
    [[nodiscard]] Response toResponse(const LicenceStatus &status) const;

    LicenceService &m_licences;
    LicenceUsageStore &m_usage;
    NodesStore &m_nodes;
    const NodeBase &m_node;
    QString m_rootUrl;
};

} // namespace mdash
