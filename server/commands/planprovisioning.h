#pragma once

#include "api/provisioningplan.h"
#include "runtime/nodeoptions.h"

namespace mdash {

/// The arguments of `plan-provisioning`.
struct PlanArguments
{
    std::map<QString, QString> directories; // absolute, by the node's path that each replaces; empty: `[paths] provisioning`
    QString url; // of a node that makes the plan
};

/// Applies the directories to a private copy of the database, with the code that a node uses, and reports the difference.
[[nodiscard]] Result<ProvisioningPlan> planProvisioning(const NodeOptions &options, const PlanArguments &arguments);

} // namespace mdash
