#pragma once

#include "commands/planprovisioning.h"

namespace mdash {

/// Sends the directories to the node at PlanArguments::url, which makes the plan.
[[nodiscard]] Result<ProvisioningPlan> requestPlan(const PlanArguments &arguments, const QString &login, const Secret &password);

[[nodiscard]] QString planText(const ProvisioningPlan &plan);
[[nodiscard]] PlanStatus planStatusOf(const ProvisioningPlan &plan);

} // namespace mdash
