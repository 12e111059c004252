#pragma once

#include "features/alerting/rules/rulerows.h"
#include "features/datasources/datasources/datasource.h"
#include "panels/dashboardmodel.h"

// Converts the `alert` block of a panel to a rule. Pure functions.

namespace mdash {

/// The panels of @p dashboard that have an alert, including those in collapsed rows. At most 1,000.
[[nodiscard]] std::vector<const PanelModel *> panelsWithAlerts(const DashboardModel &dashboard);

/// The rule that the block defines, without folder, group, UID and receivers. Its last query holds the conditions. Never fails: an invalid
/// block gives a rule with panelAlertProblem, whose evaluation fails without notifying anyone.
[[nodiscard]] AlertRule ruleOfPanelAlert(const PanelModel &panel, const std::vector<DataSource> &sources);

/// @p text on one line, short enough to be part of a rule's title or group.
[[nodiscard]] QString asPartOfRuleName(QString text);

} // namespace mdash
