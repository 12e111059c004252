#pragma once

#include "platform/http/router.h"

namespace mdash {

class Database;
class Settings;

/// `/api/admin/compatibility`: lists all compatibility switches, and changes those of alerting. One per worker.
class CompatibilityRoutes
{
public:
    CompatibilityRoutes(Database &database, const Settings &settings) : m_database(database), m_settings(settings) {}
    void declare(Router &router);

private:
    Result<Response> get(const Request &request, const Principal &caller);
    Result<Response> set(const Request &request, const Principal &caller);

    Database &m_database;
    const Settings &m_settings;
};

} // namespace mdash
