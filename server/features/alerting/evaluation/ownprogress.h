#pragma once

#include "features/alerting/evaluation/ruleregistry.h"
#include "features/alerting/states/evaluationreport.h"
#include "platform/cluster/finding.h"

namespace mdash {

/// The report for the heartbeat, about those of @p rules whose states this node stores.
[[nodiscard]] EvaluationReport evaluationReportOf(const RuleRegistry::Rules &rules, TimePoint now);

// Each @p node has a warning of its own, because it names other rules.
void warnOfUnstoredRules(const EvaluationReport &report, OwnFindings &warnings, const QString &node = {});

} // namespace mdash
