#pragma once

#include "platform/http/router.h"

namespace mdash {

class Database;

/// `/api/admin/compatibility`: the switch between the legacy and the current behaviour of alerting. One per worker.
class CompatibilityRoutes
{
public:
    explicit CompatibilityRoutes(Database &database) : m_database(database) {}
    void declare(Router &router);

private:
    Result<Response> get(const Request &request, const Principal &caller);
    Result<Response> set(const Request &request, const Principal &caller);

    Database &m_database;
};

} // namespace mdash
