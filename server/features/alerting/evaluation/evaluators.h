#pragma once

#include "platform/storage/database.h"

namespace mdash {

/// The field of a heartbeat that is true if its node runs only the legacy alerts of panels.
inline constexpr char onlyPanelAlertsField[] = "onlyPanelAlerts";

enum class Evaluators { None, OnlyForPanels, ForAllRules };

/// The most that any ready node evaluates, by the heartbeats.
[[nodiscard]] Result<Evaluators> findEvaluators(Database &database);

} // namespace mdash
