#pragma once

#include "features/alerting/rules/alertrulejson.h"

namespace mdash {

/// Fails with InvalidInput "invalid alert rule: …" that names the member, its value and what was expected.
[[nodiscard]] Result<void> checkAlertRule(const AlertRule &rule);
/// The same for the models of its expressions. What is wrong in the same way in @p stored, the rule's present version, passes.
[[nodiscard]] Result<void> checkRuleExpressions(const AlertRule &rule, const AlertRule *stored);
[[nodiscard]] Result<void> checkGroupInterval(std::chrono::seconds interval);
/// The group's own members and each of its rules.
[[nodiscard]] Result<void> checkAlertGroup(const AlertRuleGroup &group);
/// Whether people would see a difference; what the database counts, such as the version, does not matter.
[[nodiscard]] bool isSameDefinition(const AlertRule &a, const AlertRule &b);

} // namespace mdash
