#pragma once

#include "api/codec/bodyreader.h"
#include "base/json.h"
#include "features/alerting/rules/alertrule.h"

namespace mdash {

/// One rule setting: its name in storage, the ruler API and files, and its name in Grafana's provisioning API.
inline constexpr std::string_view missingEvalsField = "missing_series_evals_to_resolve",
                                  missingEvalsCamelField = "missingSeriesEvalsToResolve";

/// A rule group as users define it.
struct AlertRuleGroup
{
    QString folderUid, folderTitle, name;
    std::chrono::seconds interval{60};
    std::vector<AlertRule> rules;
};

/// Grafana's APIs and files return the data source "-100" as it was given, and its provisioning API has `missingSeriesEvalsToResolve`.
enum class RuleDialect { Own, Grafana };

/// `[{refId,queryType,relativeTimeRange,datasourceUid,model}]`, the format of all APIs.
void writeQueries(JsonWriter &json, const std::vector<AlertQuery> &queries, RuleDialect dialect = RuleDialect::Grafana);
/// Reads the field @p name and fills in refId, intervalMs and maxDataPoints where a model lacks them. Errors are recorded in @p body.
[[nodiscard]] std::vector<AlertQuery> readQueries(BodyReader &body, std::string_view name);

/// Reads the field @p name of @p body. Numbers and booleans are converted to strings.
[[nodiscard]] Labels readLabels(BodyReader &body, std::string_view name);

// The formats of the provisioning API, which files also use:
void writeProvisionedRule(JsonWriter &json, const AlertRule &rule, RuleDialect dialect = RuleDialect::Grafana);
/// Fails with InvalidInput "invalid alert rule: …" that names the field. @p place is the rule's path in its document.
[[nodiscard]] Result<AlertRule> readProvisionedRule(const JsonValue &object, const QString &place = {});
void writeProvisionedGroup(JsonWriter &json, const AlertRuleGroup &group);

// The formats of the ruler API:
void writeRulerRule(JsonWriter &json, const AlertRule &rule);
void writeRulerGroup(JsonWriter &json, const AlertRuleGroup &group);
/// The group's name is empty if the document has none.
[[nodiscard]] Result<AlertRuleGroup> readRulerGroup(const JsonValue &object);

/// Sets the rule's dashboard and panel from its annotations.
void readDashboardLink(AlertRule &rule);

} // namespace mdash
