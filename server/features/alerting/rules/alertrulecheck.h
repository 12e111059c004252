#pragma once

#include "features/alerting/rules/alertrulejson.h"

namespace mdash {

/// Fails with InvalidInput "invalid alert rule: …" that names the field, its value and what was expected.
[[nodiscard]] Result<void> checkAlertRule(const AlertRule &rule);
/// The same for the models of the rule's expressions. Tolerates errors that @p stored, the rule's current version, already has.
[[nodiscard]] Result<void> checkRuleExpressions(const AlertRule &rule, const AlertRule *stored);
[[nodiscard]] Result<void> checkGroupInterval(std::chrono::seconds interval);
/// Checks the group's own fields and each of its rules.
[[nodiscard]] Result<void> checkAlertGroup(const AlertRuleGroup &group);
/// Whether the rules are equal as users see them. Ignores fields that the database maintains, such as the version.
[[nodiscard]] bool isSameDefinition(const AlertRule &a, const AlertRule &b);

} // namespace mdash
