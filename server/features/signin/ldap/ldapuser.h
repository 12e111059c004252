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
};

/// A user who has signed in through LDAP before.
struct LinkedLdapUser
{
    UserId id;
    QString login;
    QStringList dns;
    bool isDisabled = false, isDisabledBySync = false;
};

[[nodiscard]] LdapUser mapLdapUser(const LdapConfig &config, const LdapServer &server, const LdapEntry &entry, const QStringList &groups);

} // namespace mdash
