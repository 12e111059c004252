#pragma once

#include "features/alerting/import/alertorigin.h"

namespace mdash {

/// @p rules take the place of those that @p origin wrote before. With @p isScoped they concern its alerts alone.
void mergeInhibitRules(NotificationDocument &document, ImportOrigin &origin, std::vector<InhibitRule> rules, bool isScoped);
/// While @p isShielded, alerts of @p origin are no source for any inhibit rule but its own.
void shieldInhibitRules(NotificationDocument &document, const QString &origin, bool isShielded);

} // namespace mdash
