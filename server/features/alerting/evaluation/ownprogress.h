#pragma once

#include "features/alerting/evaluation/ruleregistry.h"
#include "features/alerting/states/evaluationreport.h"
#include "platform/cluster/finding.h"

namespace mdash {

/// The report for the heartbeat, about those of @p rules whose states this node stores.
[[nodiscard]] EvaluationReport evaluationReportOf(const RuleRegistry::Rules &rules, TimePoint now);

void warnOfUnstoredRules(const EvaluationReport &report, OwnFindings &warnings);

} // namespace mdash
