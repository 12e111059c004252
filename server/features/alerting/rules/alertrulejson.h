#pragma once

#include "api/bodyreader.h"
#include "base/json.h"
#include "features/alerting/rules/alertrule.h"

namespace mdash {

/// One setting of a rule: as it is stored and as the ruler API and files spell it, and as Grafana's provisioning API does.
inline constexpr std::string_view missingEvalsField = "missing_series_evals_to_resolve",
                                  missingEvalsCamelField = "missingSeriesEvalsToResolve";

/// A rule group as people define it.
struct AlertRuleGroup
{
    QString folderUid, folderTitle, name;
    std::chrono::seconds interval{60};
    std::vector<AlertRule> rules;
};

/// Grafana's APIs and files return the data source "-100" as it was given, and its provisioning API has `missingSeriesEvalsToResolve`.
enum class RuleDialect { Own, Grafana };

/// `[{refId,queryType,relativeTimeRange,datasourceUid,model}]`, as all APIs have it.
void writeQueries(JsonWriter &json, const std::vector<AlertQuery> &queries, RuleDialect dialect = RuleDialect::Grafana);
/// Fills in what models lack: refId, intervalMs, maxDataPoints. Problems are noted in @p body, whose member @p name is read.
[[nodiscard]] std::vector<AlertQuery> readQueries(BodyReader &body, std::string_view name);

/// The member @p name of @p body; numbers and truths count as their texts.
[[nodiscard]] Labels readLabels(BodyReader &body, std::string_view name);

// The forms of the provisioning API, which files share:
void writeProvisionedRule(JsonWriter &json, const AlertRule &rule, RuleDialect dialect = RuleDialect::Grafana);
/// Fails with InvalidInput "invalid alert rule: …" that names the member. @p place is where the rule is in its document.
[[nodiscard]] Result<AlertRule> readProvisionedRule(const JsonValue &object, const QString &place = {});
void writeProvisionedGroup(JsonWriter &json, const AlertRuleGroup &group);

// Those of the ruler API:
void writeRulerRule(JsonWriter &json, const AlertRule &rule);
void writeRulerGroup(JsonWriter &json, const AlertRuleGroup &group);
/// @p name is empty if the document has none.
[[nodiscard]] Result<AlertRuleGroup> readRulerGroup(const JsonValue &object);

} // namespace mdash
