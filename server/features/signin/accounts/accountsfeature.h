#pragma once

#include "features/identity/people/peoplefeature.h"
#include "features/signin/accounts/accountsync.h"
#include "platform/cluster/jobs.h"
#include "platform/feature/nodebase.h"

namespace mdash {

struct AccountsNode final : NodePart, HasJobs
{
    using Dependencies = Uses<PeopleNode>;
    AccountsNode(NodeBase &node, Dependencies deps);
    [[nodiscard]] static std::vector<PeriodicJob> jobs(NodeBase &node);

    const AccountOptions options;
};

} // namespace mdash
