#pragma once

#include "features/signin/ldap/ldapconnection.h"
#include "features/signin/ldap/ldapuser.h"

namespace mdash {

/// Nothing means that every server responded, and none has the user. An error is BadGateway if a server is unreachable, InvalidInput if it
/// cannot be searched without the user's password, and otherwise Unprocessable.
using LdapLookup = Result<std::optional<LdapUser>>;

/// Finds users on one server.
struct LdapUserSearch
{
    const LdapConfig &config;
    const LdapServer &server;
    LdapConnection &connection;

    /// Skips search bases that do not exist. That is an error if no user is found, unless some base exists and those that exist
    /// contain all @p known entries.
    [[nodiscard]] LdapLookup byLogin(const QString &login, const std::vector<LdapLink> &known = {}) const;
    /// The entry, if it still has that DN and the settings admit it.
    [[nodiscard]] LdapLookup byDn(const LdapLink &link) const;
    /// The entry after a move. A disabled one is found even if the search filter or the search bases exclude it.
    [[nodiscard]] LdapLookup anywhere(const LdapLink &link) const;
    /// The entry, whether or not the settings admit it. Only `entry` is set in the result.
    [[nodiscard]] LdapLookup locate(const LdapLink &link) const;

private:
    [[nodiscard]] LdapLookup userOf(const LdapEntry &entry) const;
};

} // namespace mdash
