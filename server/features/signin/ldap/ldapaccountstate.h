#pragma once

#include "base/clock.h"
#include "features/signin/ldap/ldapentry.h"

namespace mdash {

/// The attributes with which directories disable an account or let it expire.
[[nodiscard]] QStringList ldapAccountStateAttributes();
/// The attribute that marks the account as disabled or expired, or an empty string. An expired password does not count. Neither does a
/// temporary lockout, which anyone can cause with wrong passwords.
[[nodiscard]] QString disablingLdapAttribute(const LdapEntry &entry, TimePoint now);

} // namespace mdash
