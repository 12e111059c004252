#pragma once

#include "features/alerting/rules/rulerows.h"
#include "features/datasources/datasource.h"
#include "panels/dashboardmodel.h"

// The `alert` block of a panel as a rule. Pure.

namespace mdash {

/// Those of @p dashboard that have an alert, in closed rows too; at most 1,000.
[[nodiscard]] std::vector<const PanelModel *> panelsWithAlerts(const DashboardModel &dashboard);

/// What the block defines; place, uid and receivers are left open. The last of its queries holds the conditions. Never fails: a block
/// that is unsound gives a rule with panelAlertProblem, whose evaluation fails and tells nobody.
[[nodiscard]] AlertRule ruleOfPanelAlert(const PanelModel &panel, const std::vector<DataSource> &sources);

/// @p text on one line, short enough to be part of a rule's title or group.
[[nodiscard]] QString asPartOfRuleName(QString text);

} // namespace mdash
