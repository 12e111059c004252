#pragma once

#include "features/operations/audit/auditstore.h"
#include "platform/http/router.h"

namespace mdash {

class Worker;

/// Routes that read the audit log. No route modifies it.
class AuditRoutes
{
public:
    AuditRoutes(Database &database, Worker &worker, QString dataDirectory)
        : m_store(database), m_worker(worker), m_dataDirectory(std::move(dataDirectory))
    {}
    void declare(Router &router);

private:
    [[nodiscard]] Result<Response> list(const Router &router, const Request &request, const Principal &caller);
    [[nodiscard]] Result<Response> download(const Request &request, const Principal &caller);

    AuditStore m_store;
    Worker &m_worker;
    const QString m_dataDirectory;
};

} // namespace mdash
