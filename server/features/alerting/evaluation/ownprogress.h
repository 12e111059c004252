#pragma once

#include "features/alerting/evaluation/ruleregistry.h"
#include "features/alerting/states/evaluationreport.h"

namespace mdash {

/// The report for the heartbeat, about those of @p rules whose states this node stores.
[[nodiscard]] EvaluationReport evaluationReportOf(const RuleRegistry::Rules &rules, TimePoint now);

} // namespace mdash
