#pragma once

#include "base/json.h"
#include "features/alerting/rules/alertrule.h"

#include <string_view>

namespace mdash {

// The API names: "NoData", "Alerting", "OK", "KeepLast", "Error".
[[nodiscard]] std::string_view nameOf(NoDataState state);
[[nodiscard]] std::string_view nameOf(ExecErrState state);
/// Ignores case, because users write both OK and Ok. An empty name gives the default state.
[[nodiscard]] std::optional<NoDataState> noDataStateOf(std::string_view name);
[[nodiscard]] std::optional<ExecErrState> execErrStateOf(std::string_view name);

/// The refIds of the queries whose value can be `$value` in the rule's templates.
[[nodiscard]] std::vector<std::string> queriesOfValue(const AlertRule &rule);

void writeLabels(JsonWriter &json, const Labels &labels);

/// Parses JSON that the node wrote around accepted rules, which may be larger and deeper than a request.
[[nodiscard]] Result<JsonDocument> parseWithRules(std::string_view text);

/// The text of alert_rule.definition: the fields of a rule that have no column of their own.
[[nodiscard]] std::string definitionOf(const AlertRule &rule);
/// The inverse. Fields missing from a corrupt text keep their values in @p rule. Such a rule fails visibly when it is evaluated, without
/// affecting other rules.
void readDefinition(std::string_view text, AlertRule &rule);

} // namespace mdash
