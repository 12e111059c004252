#pragma once

#include "features/alerting/routing/provenance.h"
#include "features/alerting/rules/alertrule.h"
#include "platform/storage/columns.h"
#include "platform/storage/row.h"

namespace mdash {

/// AlertRule::folderUid of a panel alert's rule whose dashboard is in no folder.
inline constexpr QLatin1StringView generalRuleFolder("general");
/// The annotation of a panel alert's rule that describes the error in its `alert` block.
inline const std::string panelAlertProblem = "problem";
/// The text of that annotation, or empty for any other rule. It is more specific than the evaluation error.
[[nodiscard]] QString problemOfPanelAlert(const AlertRule &rule);

/// The columns that readRuleRow() reads.
inline constexpr Columns ruleColumns({"r.id",
                                      "r.org_id",
                                      "r.uid",
                                      "r.folder_uid",
                                      {"folder_title", "COALESCE(f.title, '')"},
                                      "r.rule_group",
                                      "r.group_index",
                                      "r.interval_s",
                                      "r.title",
                                      "r.is_paused",
                                      "r.version",
                                      "r.provenance",
                                      "r.dashboard_uid",
                                      "r.panel_id",
                                      "r.updated_at",
                                      "r.definition"});
/// A SELECT from alert_rule, aliased as r, of ruleColumns followed by @p more.
[[nodiscard]] QString selectRuleRows(const QString &more = {});
[[nodiscard]] AlertRule readRuleRow(const Row &row);

} // namespace mdash
