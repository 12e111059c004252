#pragma once

#include "features/alerting/routing/provenance.h"
#include "features/alerting/rules/alertrule.h"
#include "platform/storage/row.h"

namespace mdash {

/// AlertRule::folderUid of such a rule whose dashboard lies in no folder.
inline constexpr QLatin1StringView generalRuleFolder("general");
/// The annotation of such a rule that says what is wrong with the block.
inline const std::string panelAlertProblem = "problem";
/// Its text; empty for any other rule. It says more than the error of the evaluation.
[[nodiscard]] QString problemOfPanelAlert(const AlertRule &rule);

/// SELECT from alert_rule, called r: the 16 columns that readRuleRow() reads, then @p more.
[[nodiscard]] QString selectRuleRows(const QString &more = {});
[[nodiscard]] AlertRule readRuleRow(const Row &row);

} // namespace mdash
