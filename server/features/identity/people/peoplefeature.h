#pragma once

#include "features/identity/people/forwardedtokens.h"
#include "features/identity/people/identitiesstore.h"
#include "features/identity/people/membersstore.h"
#include "features/identity/people/organisationsstore.h"
#include "features/identity/people/signinpolicy.h"
#include "features/identity/people/usersstore.h"
#include "platform/feature/workerbase.h"

namespace mdash {

struct PeopleNode final : NodePart
{
    explicit PeopleNode(NodeBase &) {}

    NameIndexCache indexes;
    // Both are set by the domain signin before the node serves requests.
    CurrentSignInPolicy signInPolicy;
    ForwardedTokenSource forwardedTokens;
};

/// The user, organisation and membership stores, shared by the features that implement their business logic.
struct PeopleWorker final : WorkerPart
{
    using Dependencies = Uses<PeopleNode>;
    PeopleWorker(WorkerBase &worker, Dependencies deps)
        : indexes(deps.get<PeopleNode>().indexes), signInPolicy(deps.get<PeopleNode>().signInPolicy),
          users(worker.database, &indexes, &signInPolicy), organisations(worker.database, &indexes),
          members(worker.database, &indexes, &signInPolicy)
    {}
    void declareReferences(References &references) override;

    NameIndexCache &indexes;
    const CurrentSignInPolicy &signInPolicy;
    UsersStore users;
    OrganisationsStore organisations;
    MembersStore members;
};

} // namespace mdash
