#pragma once

#include "features/operations/dbmigration/dbmigrationrequest.h"
#include "platform/feature/workerbase.h"
#include "platform/http/router.h"

namespace mdash {

/// /api/admin/database: shows the current database and migrates it.
class DbMigrationRoutes
{
public:
    /// Returns immediately.
    using Run = std::function<void(const DbMigrationRequest &, const StoredDbMigration &)>;

    DbMigrationRoutes(WorkerBase &worker, Run run) : m_node(worker.node), m_database(worker.database), m_run(std::move(run)) {}
    void declare(Router &router);

private:
    Result<Response> show(const Request &, const Principal &);
    Result<Response> begin(const Request &request, const Principal &caller);
    Result<Response> cancel(const Request &, const Principal &caller);
    [[nodiscard]] bool allowsMigration() const;

    const NodeBase &m_node;
    Database &m_database;
    Run m_run;
};

} // namespace mdash
