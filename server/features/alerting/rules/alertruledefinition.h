#pragma once

#include "base/json.h"
#include "features/alerting/rules/alertrule.h"

#include <string_view>

namespace mdash {

// As the API says them: "NoData", "Alerting", "OK", "KeepLast", "Error".
[[nodiscard]] std::string_view nameOf(NoDataState state);
[[nodiscard]] std::string_view nameOf(ExecErrState state);
/// Ignores case, since people write both OK and Ok. Empty text is the state that rules have by themselves.
[[nodiscard]] std::optional<NoDataState> noDataStateOf(std::string_view name);
[[nodiscard]] std::optional<ExecErrState> execErrStateOf(std::string_view name);

/// The refIds of the queries whose number `$value` may be in the rule's templates.
[[nodiscard]] std::vector<std::string> queriesOfValue(const AlertRule &rule);

void writeLabels(JsonWriter &json, const Labels &labels);

/// Parses JSON that the node wrote around accepted rules, which may be larger and deeper than a request.
[[nodiscard]] Result<JsonDocument> parseWithRules(std::string_view text);

/// The text of alert_rule.definition: what of a rule has no column of its own.
[[nodiscard]] std::string definitionOf(const AlertRule &rule);
/// The reverse. What a damaged text lacks stays as @p rule has it: such a rule fails visibly when it is evaluated, and no other with it.
void readDefinition(std::string_view text, AlertRule &rule);

} // namespace mdash
