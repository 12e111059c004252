#pragma once

#include "base/json.h"
#include "features/alerting/routing/notificationdocument.h"

namespace mdash {

inline constexpr std::string_view policyKeys = "receiver group_by continue matchers match match_re object_matchers mute_time_intervals"
                                               " active_time_intervals routes group_wait group_interval repeat_interval provenance orgId";

/// Writes a policy tree in the API format. A non-empty @p provenance is written at its root.
void writePolicy(JsonWriter &json, const NotificationPolicy &policy, const QString &provenance = {});
/// @p place is the tree's path in its document, such as "routes[2]". Reads all matcher formats, although only object_matchers is written.
/// Fails with InvalidInput that names the field.
[[nodiscard]] Result<NotificationPolicy> readPolicy(const JsonValue &route, const QString &place = {});
/// The stored format. It is also compared and hashed, so it must never change.
void writeStoredPolicy(JsonWriter &json, const NotificationPolicy &policy);
[[nodiscard]] Result<NotificationPolicy> readStoredPolicy(const JsonValue &route);
/// The warnings of all matchers in the tree, without duplicates.
[[nodiscard]] UserTextList policyWarnings(const NotificationPolicy &policy);

/// Reads `[{source_matchers, target_matchers, equal}]` of an Alertmanager configuration, and the older source_match, source_match_re, …
/// Fails with InvalidInput that names the field.
[[nodiscard]] Result<std::vector<InhibitRule>> readInhibitRules(const JsonValue &array);
/// One element of that list.
[[nodiscard]] Result<InhibitRule> readInhibitRule(const JsonValue &rule, const QString &place, ReadFrom source);

} // namespace mdash
