#pragma once

#include "features/signin/accounts/externaluser.h"
#include "features/signin/ldap/ldapentry.h"
#include "features/signin/settings/ldapconfig.h"

namespace mdash {

/// The name of the provider, and of the method in user_identity.
inline constexpr QLatin1StringView ldapMethod("ldap");

struct LdapUser
{
    ExternalUser user;
    Result<void> mapping; // an error if the user may not sign in
    LdapEntry entry;
    LdapAttributes attributes;
    std::vector<LdapGroupMapping> matches; // the mappings that apply
    bool isMarkedDisabled = false; // or expired; then `mapping` is an error, and the groups are not read
};

/// The entry to which an account is linked. Either part can be empty.
struct LdapLink
{
    QString dn, stableId;

    [[nodiscard]] bool refersTo(const LdapEntry &entry) const;
};

/// A user who has signed in through LDAP before.
struct LinkedLdapUser
{
    UserId id;
    QString login;
    std::vector<LdapLink> links;
    bool isDisabled = false, isDisabledBySync = false;

    [[nodiscard]] bool isLinkedTo(const LdapEntry &entry) const;
    /// Whether a link has the DN of @p user in the same spelling, and no other stable id.
    [[nodiscard]] bool hasExactLinkTo(const ExternalUser &user) const;
};

[[nodiscard]] LdapUser mapLdapUser(const LdapConfig &config, const LdapServer &server, const LdapEntry &entry, const QStringList &groups);
/// Nothing unless the directory marks @p entry as disabled or expired.
[[nodiscard]] std::optional<LdapUser> disabledLdapUser(const LdapConfig &config, const LdapServer &server, const LdapEntry &entry);

} // namespace mdash
