#pragma once

#include "features/signin/ldap/ldapconnection.h"
#include "features/signin/ldap/ldapuser.h"

namespace mdash {

/// Nothing means that every server responded, and none has the user. An error is BadGateway if a server is unreachable, InvalidInput if it
/// cannot be searched without the user's password, and otherwise Unprocessable.
using LdapLookup = Result<std::optional<LdapUser>>;

struct LdapAuthentication
{
    LdapLookup user; // the user whose password was accepted
    bool wasPasswordSent = false, wasPasswordRejected = false;
};

struct LdapHostStatus
{
    QString host;
    int port = 0;
    UserText error; // empty if the host accepts the search account

    [[nodiscard]] QString address() const;
};

/// Queries the servers in order, and keeps its connections for further lookups. Blocking, for one thread.
class LdapClient
{
public:
    LdapClient(const LdapConfig &config, const std::atomic<bool> &isCancelled) : m_config(config), m_isCancelled(isCancelled) {}

    [[nodiscard]] LdapAuthentication authenticate(const QString &login, const Secret &password);
    [[nodiscard]] LdapLookup find(const QString &login);
    /// Looks for the DN first, because the search filter need not match the stored login.
    [[nodiscard]] LdapLookup find(const LinkedLdapUser &linked);
    /// Adds those DNs of @p holder to `removedSubjects` that no server has, which distinguishes a moved entry from a second one.
    [[nodiscard]] LdapLookup withRemovedDns(LdapUser found, const LinkedLdapUser &holder);
    /// Checks all hosts in parallel.
    [[nodiscard]] std::vector<LdapHostStatus> status() const;

private:
    using Query = std::function<LdapLookup(LdapConnection &, const LdapServer &)>;

    Result<bool> mayExist(const QString &dn);
    LdapLookup onAllServers(const std::function<LdapLookup(const LdapServer &)> &ask);
    LdapLookup withoutPassword(const Query &query);
    LdapLookup onAnyHost(const LdapServer &server, const Query &query);
    LdapLookup searchByLogin(LdapConnection &connection, const LdapServer &server, const QString &login);
    LdapLookup withGroups(LdapConnection &connection, const LdapServer &server, const LdapEntry &entry);

    const LdapConfig &m_config;
    const std::atomic<bool> &m_isCancelled;
    std::map<const LdapServer *, std::unique_ptr<LdapConnection>> m_connections;
};

} // namespace mdash
