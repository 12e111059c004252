#pragma once

#include "features/alerting/import/alertorigin.h"

namespace mdash {

/// Replaces the rules that @p origin wrote earlier with @p rules. If @p isScoped, they apply only to the origin's alerts.
/// Returns the JSON of the rules that it removed.
QStringList mergeInhibitRules(NotificationDocument &document, ImportOrigin &origin, std::vector<InhibitRule> rules, bool isScoped);
/// While isolated, alerts of @p origin act as a source only for the origin's own inhibit rules.
void isolateInhibitRules(NotificationDocument &document, const QString &origin, bool isIsolated);

} // namespace mdash
