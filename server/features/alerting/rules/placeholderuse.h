#pragma once

#include "features/alerting/routing/notificationdocument.h"
#include "features/alerting/rules/alertrulesstore.h"
#include "platform/cluster/finding.h"

namespace mdash {

struct PlaceholderUse
{
    Finding warning;
    bool isFound = false;
    qint64 rulesRead = 0;
};

/// Whether a policy or a running rule leads to the placeholder address although the organisation has real contact points.
[[nodiscard]] Result<PlaceholderUse> findPlaceholderUse(const NotificationDocument &document, AlertRulesStore &rules, OrgId orgId);

} // namespace mdash
