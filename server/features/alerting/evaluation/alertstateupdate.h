#pragma once

#include "features/alerting/evaluation/alertoutcome.h"
#include "features/alerting/states/alertinstance.h"

#include <set>

namespace mdash {

// The state machine of alert rules: functions of what was the case and what an evaluation found.

/// The label alertname of alerts that tell of a query, not of what it watches.
inline constexpr std::string_view noDataAlertName = "DatasourceNoData", errorAlertName = "DatasourceError";

/// The annotation that says why an alert has a state that its condition did not give it: "MissingSeries", "NoData, KeepLast", …
inline constexpr const char *stateReasonAnnotation = "grafana_state_reason";

/// Instances of a rule by the hash of their labels, Normal ones too.
using AlertInstances = std::map<std::string, AlertInstance>;

struct AlertTransition
{
    std::string labelsHash;
    AlertState from = AlertState::Normal, to = AlertState::Normal;
    std::string reason, value;
};

/// How things stand after an evaluation.
struct AlertProgress
{
    AlertInstances instances;
    std::vector<AlertTransition> transitions; // of this instant
    std::set<std::string> changed; // hashes of instances whose row differs from before
    bool hasOtherNormal = false; // the set of Normal instances differs from before
    std::string health = "ok"; // ok, nodata or error
    std::string error; // why not ok, or what of the rule cannot be read
    QString errorReason; // Error::reason: for server administrators only
};

/// What follows for @p rule when @p outcome is found after @p before. Missed evaluations neither start nor end a timer.
/// Annotations over the memory budget make the evaluation an error.
[[nodiscard]] AlertProgress advance(const PreparedRule &rule, AlertInstances before, const AlertOutcome &outcome);
/// The same for the first evaluation after the rule was changed: timers begin anew, and what does not fire any more or not yet ends with
/// the reason "Updated". What goes on firing is not told again.
[[nodiscard]] AlertProgress advanceChanged(const PreparedRule &rule, AlertInstances before, const AlertOutcome &outcome);
/// Nothing of the rule is the case any more at @p tick, for @p reason: "Paused" or "RuleDeleted".
[[nodiscard]] AlertProgress endAll(AlertInstances before, qint64 tick, const std::string &reason);

} // namespace mdash
