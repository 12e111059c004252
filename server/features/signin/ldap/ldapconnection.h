#pragma once

#include "features/signin/ldap/ldapentry.h"
#include "features/signin/ldap/ldapsocket.h"
#include "features/signin/settings/ldapconfig.h"

struct ldap;

namespace mdash {

/// A connection to one host, for one thread. Each call blocks for at most the server's timeout, and follows no referrals. Errors are
/// BadGateway if another replica may succeed, and otherwise Unprocessable.
class LdapConnection
{
public:
    LdapConnection(const LdapServer &server, const std::atomic<bool> &isCancelled) : m_server(server), m_socket(server.timeout, isCancelled)
    {}
    ~LdapConnection();

    /// Connects, and binds as the search account if there is one.
    Result<void> open(const QString &host);
    /// Returns false if the server rejects the credentials.
    [[nodiscard]] Result<bool> bind(const QString &dn, const Secret &password);
    /// Returns all matches in the subtree, never only some.
    [[nodiscard]] Result<std::vector<LdapEntry>> search(const QString &base, const QString &filter, const QStringList &attributes);
    /// Returns nothing if the server does not have the entry, or the filter does not match.
    [[nodiscard]] Result<std::optional<LdapEntry>> read(const QString &dn, const QString &filter, const QStringList &attributes);

private:
    struct Transport;
    struct Query;

    Result<void> attach();
    [[nodiscard]] int sendBind(const QString &dn, const Secret &password);
    [[nodiscard]] int fetchPage(Query &query);
    Result<void> fetchRemainingValues(LdapEntry &entry);
    Result<void> check(int code, const UserText &operation) const;

    const LdapServer &m_server;
    LdapSocket m_socket;
    UserText m_socketError;
    ::ldap *m_handle = nullptr;
};

/// Whether a search failed because its base does not exist.
[[nodiscard]] bool isMissingLdapBase(const Error &error);

} // namespace mdash
