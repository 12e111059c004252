#pragma once

#include "features/alerting/alerts/rulestatesfilter.h"

namespace mdash {

/// "firing", "pending" or "inactive".
[[nodiscard]] std::string_view stateOf(const AlertRuleStatus &status);
/// "ok", "error", "nodata", or "unknown" without a recent result.
[[nodiscard]] std::string healthOf(const AlertRuleStatus &status);

struct RuleStatesFormat
{
    bool hasInternalLabels = false; // labels that start with "__"
    std::size_t maxAlerts = std::numeric_limits<std::size_t>::max(); // per rule
    RuleStatesFilter filter{};
};
/// Writes a rule in the format of the Prometheus API.
void writeRuleState(JsonWriter &json, const AlertRuleStatus &status, const RuleStatesFormat &format);
/// Writes the rule's instances as array elements, up to the limit in @p format. Normal instances come last.
void writeAlertsOf(JsonWriter &json, const AlertRuleStatus &status, const RuleStatesFormat &format);
/// The field `measured` of an alert with AlertInstance::value @p values, whose rule has the condition @p condition.
void writeMeasuredValues(JsonWriter &json, const std::string &values, const std::string &condition);
/// `{"normal":2,"alerting":1}`, added to @p totals.
void countStates(std::map<std::string, qint64> &totals, const AlertRuleStatus &status, const RuleStatesFilter &filter = {});
void writeTotals(JsonWriter &json, const std::map<std::string, qint64> &totals);

} // namespace mdash
