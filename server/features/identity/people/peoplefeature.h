#pragma once

#include "features/identity/people/membersstore.h"
#include "features/identity/people/organisationsstore.h"
#include "features/identity/people/usersstore.h"
#include "platform/feature/workerbase.h"

namespace mdash {

struct PeopleNode final : NodePart
{
    explicit PeopleNode(NodeBase &) {}

    NameIndexCache indexes;
};

/// The user, organisation and membership stores, shared by the features that implement their business logic.
struct PeopleWorker final : WorkerPart
{
    using Dependencies = Uses<PeopleNode>;
    PeopleWorker(WorkerBase &worker, Dependencies deps)
        : indexes(deps.get<PeopleNode>().indexes), users(worker.database, &indexes), organisations(worker.database, &indexes),
          members(worker.database, &indexes)
    {}

    NameIndexCache &indexes;
    UsersStore users;
    OrganisationsStore organisations;
    MembersStore members;
};

} // namespace mdash
