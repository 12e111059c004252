#pragma once

#include "features/alerting/routing/notificationconfigstore.h"
#include "features/alerting/rules/alertgroupsservice.h"
#include "platform/http/router.h"

namespace mdash {

/// `/api/v1/provisioning/…/export`: exports definitions as provisioning files. One per worker.
class ExportRoutes
{
public:
    ExportRoutes(Database &database, AlertGroupsService &groups, NotificationConfigStore &configs)
        : m_database(database), m_groups(groups), m_configs(configs)
    {}
    void declare(Router &router);

private:
    Result<Response> rules(const Request &request, const Principal &caller);
    Result<Response> policies(const Request &request, const Principal &caller);
    Result<Response> muteTimings(const Request &request, const Principal &caller);
    Result<Response> contactPoints(const Request &request, const Principal &caller);
    Result<Response> everything(const Request &request, const Principal &caller);

    Database &m_database;
    AlertGroupsService &m_groups;
    NotificationConfigStore &m_configs;
};

} // namespace mdash
