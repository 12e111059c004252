#pragma once

#include "features/signin/ldap/ldapusersearch.h"

namespace mdash {

struct LdapAuthentication
{
    LdapLookup user; // the user whose password was accepted
    bool wasPasswordSent = false, wasPasswordRejected = false;
    bool hasDisabledEntry = false; // whatever the password
};

struct LdapHostStatus
{
    QString host;
    int port = 0;
    UserText error; // empty if the host accepts the search account

    [[nodiscard]] QString address() const;
};

/// Queries the servers in order, and keeps its connections for further lookups. It does not try an unreachable server again.
/// Blocking, for one thread.
class LdapClient
{
public:
    LdapClient(const LdapConfig &config, const std::atomic<bool> &isCancelled) : m_config(config), m_isCancelled(isCancelled) {}

    [[nodiscard]] LdapAuthentication authenticate(const QString &login, const Secret &password);
    [[nodiscard]] LdapLookup find(const QString &login);
    /// Looks for the DN, then for the stable id, and last for the login, which may lead to another person's entry.
    [[nodiscard]] LdapLookup find(const LinkedLdapUser &linked);
    /// Adds those links of @p holder to `removedSubjects` that no server has, which distinguishes a moved entry from a second one.
    [[nodiscard]] LdapLookup withRemovedLinks(LdapUser found, const LinkedLdapUser &holder);
    /// Checks all hosts in parallel.
    [[nodiscard]] std::vector<LdapHostStatus> status() const;

private:
    using Query = std::function<LdapLookup(const LdapUserSearch &)>;

    Result<bool> mayExist(const LdapLink &link);
    LdapLookup withoutPassword(const Query &query);
    LdapLookup onAnyHost(const LdapServer &server, const Query &query);

    const LdapConfig &m_config;
    const std::atomic<bool> &m_isCancelled;
    std::map<const LdapServer *, std::unique_ptr<LdapConnection>> m_connections;
    std::map<const LdapServer *, Error> m_unreachable;
};

} // namespace mdash
