#pragma once

#include "features/people/membersstore.h"
#include "features/people/organisationsstore.h"
#include "features/people/usersstore.h"
#include "platform/feature/workerbase.h"

namespace mdash {

struct PeopleNode
{
    explicit PeopleNode(NodeBase &) {}

    KeptNameIndexes indexes;
};

/// Rows of users, organisations and memberships, for the features that have rules for them.
struct PeopleWorker
{
    using Needs = Uses<PeopleNode>;
    PeopleWorker(WorkerBase &worker, Needs needs)
        : indexes(needs.get<PeopleNode>().indexes), users(worker.database, &indexes), organisations(worker.database, &indexes),
          members(worker.database, &indexes)
    {}

    KeptNameIndexes &indexes;
    UsersStore users;
    OrganisationsStore organisations;
    MembersStore members;
};

} // namespace mdash
