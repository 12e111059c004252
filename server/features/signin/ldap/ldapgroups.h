#pragma once

#include "features/signin/ldap/ldapconnection.h"

namespace mdash {

/// All groups of @p user. Fails instead of returning only some, which could change the user's role.
[[nodiscard]] Result<QStringList> findLdapGroups(LdapConnection &connection, const LdapServer &server, const LdapEntry &user);

} // namespace mdash
