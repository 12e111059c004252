#pragma once

#include "platform/config/settings.h"

namespace mdash {

/// What the switches of `[unified_alerting]` and of Grafana's older `[alerting]` together mean for a node.
struct AlertingSwitches
{
    [[nodiscard]] static AlertingSwitches of(const Settings &settings);

    bool isOn = true; // otherwise the node neither evaluates nor notifies
    bool isOnlyForPanels = false; // only the legacy alerts of panels run
    bool executes = true;
    bool isStoppedByLegacyKey = false; // `[alerting] execute_alerts` is false
};

} // namespace mdash
