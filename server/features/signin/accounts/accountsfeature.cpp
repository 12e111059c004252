#include "features/signin/accounts/accountsfeature.h"

#include "features/identity/quotas/quotasfeature.h"
#include "features/identity/users/usersfeature.h"
#include "features/signin/accounts/syncstore.h"

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash {

AccountsNode::AccountsNode(NodeBase &node, Dependencies deps)
    : options{node.name(), newUserPolicy(*node.settings), QuotasNode(node).settings, deps.get<PeopleNode>().signInPolicy}
{}

std::vector<PeriodicJob> AccountsNode::jobs(NodeBase &)
{
    return {guardedJob(u"identity-conflicts"_s, 1h,
                       [](Database &database) { return SyncStore(database).removeOldConflicts(Jobs::batchRows); })};
}

} // namespace mdash
