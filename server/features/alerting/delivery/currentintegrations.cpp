#include "features/alerting/delivery/currentintegrations.h"

#include "base/try.h"
#include "features/alerting/integrationtypes/integrationname.h"
#include "features/alerting/routing/notificationdocument.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Result<NotificationDocument> readCurrentNotifications(Database &database, OrgId orgId)
{
    const auto stored = TRY(
        database.selectOne(u"SELECT config, version FROM alert_config WHERE org_id = ? ORDER BY version DESC LIMIT 1"_s, {orgId},
                           [](const Row &row) { return readNotifications(row.utf8(0), row.integer(1)).value_or(NotificationDocument()); }));
    return stored.value_or(defaultNotifications());
}

Result<CurrentIntegrations> readCurrentIntegrations(Database &database, OrgId orgId)
{
    const NotificationDocument document = TRY(readCurrentNotifications(database, orgId));
    CurrentIntegrations integrations;
    for (const StoredContactPoint &point : document.contactPoints) {
        for (const StoredIntegration &integration : point.integrations)
            integrations[integration.uid] = {point.name, integrationNameOf(point, integration)};
    }
    return integrations;
}

} // namespace mdash
