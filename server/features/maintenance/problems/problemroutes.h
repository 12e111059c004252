#pragma once

#include "platform/feature/workerbase.h"
#include "platform/http/router.h"

namespace mdash {

/// The list of problems, and the contact point that is notified of them.
class ProblemRoutes
{
public:
    explicit ProblemRoutes(WorkerBase &worker) : m_database(worker.database), m_node(worker.node) {}
    void declare(Router &router);

private:
    Result<Response> problems(const Request &request, const Principal &caller);
    Result<Response> contactPoint(const Request &request, const Principal &caller);
    Result<Response> setContactPoint(const Request &request, const Principal &caller);

    Database &m_database;
    const NodeBase &m_node;
};

} // namespace mdash
