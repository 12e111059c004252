#pragma once

#include "features/signin/accounts/accountsync.h"
#include "features/signin/accounts/claimreader.h"

namespace mdash {

/// Sets the user's roles and server administrator flag from their claimed role and `org_mapping`, unless `skip_org_role_sync` is set.
/// Refuses the sign-in if there is no role and `role_attribute_strict` is set.
Result<void> mapOrgRoles(Database &database, const AccountOptions &options, const MethodSettings &settings, ClaimedUser &user);

} // namespace mdash
