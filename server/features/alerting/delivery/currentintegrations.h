#pragma once

#include "features/alerting/routing/notificationdocument.h"
#include "platform/storage/database.h"

#include <map>

namespace mdash {

struct CurrentIntegration
{
    QString contactPoint, name; // name: see integrationNameOf()
};
using CurrentIntegrations = std::map<QString, CurrentIntegration>; // by uid

/// Both are empty if the stored configuration cannot be read: the notification log must stay readable then.
[[nodiscard]] Result<NotificationDocument> readCurrentNotifications(Database &database, OrgId orgId);
[[nodiscard]] Result<CurrentIntegrations> readCurrentIntegrations(Database &database, OrgId orgId);

} // namespace mdash
