#pragma once

#include "features/signin/ldap/ldapentry.h"

namespace mdash {

/// The attributes that the functions below read.
[[nodiscard]] QStringList ldapIdentifierAttributes();
/// A value as text. Active Directory's binary objectGUID becomes a UUID, and its objectSid hexadecimal digits.
[[nodiscard]] QString ldapValueText(const QString &attribute, const QByteArray &value);

/// "objectGUID=…" or "entryUUID=…", which stays the same when the entry is moved or renamed. Empty if it has neither.
[[nodiscard]] QString stableLdapId(const LdapEntry &entry);
[[nodiscard]] QString stableLdapIdFilter(const QString &stableId);

/// Matches the user's primary group in Active Directory, which neither memberOf nor member lists. Empty if there is none.
[[nodiscard]] QString primaryLdapGroupFilter(const LdapEntry &user);

} // namespace mdash
