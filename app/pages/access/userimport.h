#pragma once

#include "api/accesslists.h"
#include "api/administration.h"
#include "pages/access/accesschange.h"
#include "pages/access/usersfile.h"

namespace mdash::console {

/// What has to change so that the cluster has @p listed: who is not among @p people is added, the others get what differs. Nobody is
/// removed. Fails if a line names a team that is not there.
[[nodiscard]] Result<AccessChanges> importChangesOf(const std::vector<ListedUser> &listed, const std::vector<Person> &people,
                                                    const std::vector<TeamReport> &teams, const OrganisationHit &organisation);

} // namespace mdash::console
