#pragma once

#include "features/alerting/evaluation/alertoutcome.h"
#include "features/alerting/states/alertinstance.h"

#include <set>

namespace mdash {

// The state machine of alert rules: functions of the previous state and an evaluation result.

/// The alertname label of alerts that report a problem with a query rather than with the monitored system.
inline constexpr std::string_view noDataAlertName = "DatasourceNoData", errorAlertName = "DatasourceError";

/// Whether @p one is such an alert.
[[nodiscard]] bool isOfSource(const AlertInstance &one);

/// The annotation that explains a state that did not result from the condition: "MissingSeries", "NoData, KeepLast", …
inline constexpr const char *stateReasonAnnotation = "grafana_state_reason";

/// The instances of a rule by label hash, including Normal ones.
using AlertInstances = std::map<std::string, AlertInstance>;

struct AlertTransition
{
    std::string labelsHash;
    AlertState from = AlertState::Normal, to = AlertState::Normal;
    std::string reason, value;
    TimePoint tick{}; // set if the transition may be stored together with later ones

    [[nodiscard]] bool startsFiring() const { return !isFiringState(from) && isFiringState(to); }
    [[nodiscard]] bool endsFiring() const { return isFiringState(from) && !isFiringState(to); }
};

/// The state after an evaluation.
struct AlertStateUpdate
{
    AlertInstances instances;
    std::vector<AlertTransition> transitions; // at this evaluation time
    std::set<std::string> changed; // hashes of instances whose row changed
    bool hasOtherNormal = false; // the set of Normal instances changed
    bool hasOtherWitnesses = false; // they must be stored at once, because a restart would otherwise lose them
    std::string health = "ok"; // ok, nodata or error
    std::string error; // why the health is not ok, or which part of the rule is invalid
    QString errorReason; // Error::reason: for server administrators only
};

/// Computes the next state of @p rule from @p before and @p outcome. Missed evaluations neither start nor end a timer. Annotations over the
/// memory budget make the evaluation an error.
[[nodiscard]] AlertStateUpdate advance(const PreparedRule &rule, AlertInstances before, const AlertOutcome &outcome);
/// Like advance(), for the first evaluation after the rule was changed. Instances with the same labels keep their states and timers. The
/// others end at once, with the reason "Updated".
[[nodiscard]] AlertStateUpdate advanceChanged(const PreparedRule &rule, AlertInstances before, const AlertOutcome &outcome);
/// Resolves all instances at @p tick with @p reason: "Paused" or "RuleDeleted".
[[nodiscard]] AlertStateUpdate resolveAll(AlertInstances before, TimePoint tick, const std::string &reason);

} // namespace mdash
