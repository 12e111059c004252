#pragma once

#include "features/alerting/rules/alertrulejson.h"

namespace mdash {

/// Fails with InvalidInput "invalid alert rule: …" that names the member, its value and what was expected.
[[nodiscard]] Result<void> checkAlertRule(const AlertRule &rule);
[[nodiscard]] Result<void> checkGroupInterval(std::chrono::seconds interval);
/// The group's own members and each of its rules.
[[nodiscard]] Result<void> checkAlertGroup(const AlertRuleGroup &group);
/// Whether people would see a difference; what the database counts, such as the version, does not matter.
[[nodiscard]] bool isSameDefinition(const AlertRule &a, const AlertRule &b);

} // namespace mdash
