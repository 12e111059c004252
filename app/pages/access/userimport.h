#pragma once

#include "api/accesslists.h"
#include "api/administration.h"
#include "pages/access/accesschange.h"
#include "pages/access/usersfile.h"

namespace mdash::console {

/// Returns the changes that import @p listed: users missing from @p people are added, and the others are updated where they differ. No user
/// is removed. Fails if a line names an unknown team.
[[nodiscard]] Result<AccessChanges> importChangesOf(const std::vector<ListedUser> &listed, const std::vector<UserRow> &people,
                                                    const std::vector<TeamReport> &teams, const OrganisationHit &organisation);

} // namespace mdash::console
