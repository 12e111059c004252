#pragma once

#include "base/json.h"
#include "features/alerting/routing/notificationdocument.h"

namespace mdash {

/// A policy tree as the API has it. @p provenance stands at its root, if there is one.
void writePolicy(JsonWriter &json, const NotificationPolicy &policy, const QString &provenance = {});
/// @p place is where the tree is in its document, such as "routes[2]". All forms of matchers are read; object_matchers is what we write.
/// Fails with InvalidInput that names the member.
[[nodiscard]] Result<NotificationPolicy> readPolicy(const JsonValue &route, const QString &place = {});
/// The form in the database, which is also compared and hashed, and so never changes.
void writeStoredPolicy(JsonWriter &json, const NotificationPolicy &policy);
[[nodiscard]] Result<NotificationPolicy> readStoredPolicy(const JsonValue &route);
/// Those of the matchers in the tree, each once.
[[nodiscard]] QStringList policyWarnings(const NotificationPolicy &policy);

/// `[{source_matchers, target_matchers, equal}]` of an Alertmanager's configuration; also the older source_match, source_match_re, … Fails
/// with InvalidInput that names the member.
[[nodiscard]] Result<std::vector<InhibitRule>> readInhibitRules(const JsonValue &array);
/// One element of that list.
[[nodiscard]] Result<InhibitRule> readInhibitRule(const JsonValue &rule, const QString &place, ReadFrom source);

} // namespace mdash
