#pragma once

#include "features/signin/accounts/accountsync.h"
#include "platform/cluster/jobs.h"
#include "platform/feature/nodebase.h"

namespace mdash {

[[nodiscard]] AccountOptions accountOptionsOf(const NodeBase &node);

struct AccountsNode final : NodePart, HasJobs
{
    explicit AccountsNode(NodeBase &node) : options(accountOptionsOf(node)) {}
    [[nodiscard]] static std::vector<PeriodicJob> jobs(NodeBase &node);

    const AccountOptions options;
};

} // namespace mdash
