#pragma once

#include "features/alerting/routing/notificationsservice.h"
#include "features/alerting/rules/alertgroupsservice.h"
#include "platform/http/router.h"

namespace mdash {

/// `/api/v1/provisioning/…/export`: exports definitions as provisioning files. One per worker.
class ExportRoutes
{
public:
    ExportRoutes(AlertGroupsService &groups, NotificationsService &notifications) : m_groups(groups), m_notifications(notifications) {}
    void declare(Router &router);

private:
    Result<Response> rules(const Request &request, const Principal &caller);
    Result<Response> policies(const Request &request, const Principal &caller);
    Result<Response> muteTimings(const Request &request, const Principal &caller);

    AlertGroupsService &m_groups;
    NotificationsService &m_notifications;
};

/// Exports contact points, and can decrypt their secrets. One per worker.
class ContactPointExportRoutes
{
public:
    explicit ContactPointExportRoutes(NotificationConfigStore &configs) : m_configs(configs) {}
    void declare(Router &router);

private:
    Result<Response> contactPoints(const Request &request, const Principal &caller);
    Result<std::string> decryptedSettings(OrgId orgId, const StoredIntegration &integration);

    NotificationConfigStore &m_configs;
};

} // namespace mdash
