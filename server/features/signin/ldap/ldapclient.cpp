#include "features/signin/ldap/ldapclient.h"

#include "base/commontexts.h"
#include "base/try.h"
#include "features/signin/ldap/ldapgroups.h"

#include <QLoggingCategory>

#include <deque>
#include <thread>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

Q_LOGGING_CATEGORY(lcLdapClient, "mdash.ldap")

QStringList ldapUserAttributes(const LdapServer &server)
{
    const LdapAttributes &wanted = server.attributes;
    return {wanted.username, wanted.name, wanted.surname, wanted.email,
            server.groupFilter.isEmpty() ? wanted.memberOf : server.groupFilterAttribute};
}

/// Grafana accepts several filters in a row as alternatives.
QString ldapUserFilter(const LdapServer &server)
{
    return u"(|%1)"_s.arg(server.searchFilter);
}

bool isInSearchBases(const QString &dn, const LdapServer &server)
{
    return std::ranges::any_of(server.searchBases, [&](const QString &base) { return isInLdapSubtree(dn, base); });
}

} // namespace

QString LdapHostStatus::address() const
{
    return (host.contains(u':') ? u"[%1]:%2"_s : u"%1:%2"_s).arg(host, QString::number(port));
}

LdapAuthentication LdapClient::authenticate(const QString &login, const Secret &password)
{
    LdapAuthentication result;
    const Query query = [&](LdapConnection &connection, const LdapServer &server) -> LdapLookup {
        std::optional<LdapUser> found;
        if (!server.bindsAsUser()) {
            found = TRY(searchByLogin(connection, server, login));
            if (!found)
                return std::nullopt;
        }
        result.wasPasswordSent = true;
        const bool isAccepted = TRY(connection.bind(found ? found->entry.dn : fillLdapDn(server.bindDn, login), password));
        if (isAccepted)
            return found ? found : searchByLogin(connection, server, login);
        result.wasPasswordRejected = true;
        return std::nullopt;
    };
    result.user = onAllServers([&](const LdapServer &server) { return onAnyHost(server, query); });
    m_connections.clear(); // they may no longer be bound as the search account
    return result;
}

LdapLookup LdapClient::find(const QString &login)
{
    return withoutPassword([&](LdapConnection &connection, const LdapServer &server) { return searchByLogin(connection, server, login); });
}

LdapLookup LdapClient::find(const LinkedLdapUser &linked)
{
    auto found = TRY(withoutPassword([&](LdapConnection &connection, const LdapServer &server) -> LdapLookup {
        for (const QString &dn : linked.dns) {
            if (!isInSearchBases(dn, server))
                continue;
            const auto entry = TRY(connection.read(dn, wildcardLdapFilter(ldapUserFilter(server)), ldapUserAttributes(server)));
            if (entry)
                return withGroups(connection, server, *entry);
        }
        return std::nullopt;
    }));
    if (!found)
        found = TRY(find(linked.login));
    return found && !linked.dns.contains(found->entry.dn) ? withRemovedDns(*found, linked) : found;
}

LdapLookup LdapClient::withRemovedDns(LdapUser found, const LinkedLdapUser &holder)
{
    // Such a server cannot be searched, but there a login binds as exactly one entry.
    const bool isSameBind = m_config.servers.size() == 1 && m_config.servers.front().bindsAsUser() &&
                            holder.login.compare(found.user.login, Qt::CaseInsensitive) == 0;
    for (const QString &dn : holder.dns) {
        const bool isOtherEntry =
            TRY(isSameBind || comparableLdapDn(dn) == comparableLdapDn(found.entry.dn) ? Result<bool>(false) : mayExist(dn));
        if (!isOtherEntry)
            found.user.removedSubjects.append(dn);
    }
    return found;
}

Result<bool> LdapClient::mayExist(const QString &dn)
{
    const Query read = [&](LdapConnection &connection, const LdapServer &server) -> LdapLookup {
        const auto entry = TRY(
            connection.read(dn, u"(|(objectClass=*)%1)"_s.arg(wildcardLdapFilter(ldapUserFilter(server))), {server.attributes.username}));
        return entry ? std::optional(LdapUser{.entry = *entry}) : std::nullopt;
    };
    for (const LdapServer &server : m_config.servers) {
        if (!isInSearchBases(dn, server))
            continue;
        if (server.bindsAsUser())
            return true;
        const auto found = TRY(onAnyHost(server, read));
        if (found)
            return true;
    }
    return false;
}

/// Returns the first user with access. Failing that, an error takes precedence, because that server might have granted access.
LdapLookup LdapClient::onAllServers(const std::function<LdapLookup(const LdapServer &)> &ask)
{
    LdapLookup result;
    for (const LdapServer &server : m_config.servers) {
        LdapLookup found = ask(server);
        if (found && *found && (*found)->mapping)
            return found;
        if (!found ? result || found.error().code == ErrorCode::BadGateway : result && !*result)
            result = std::move(found);
    }
    return result;
}

LdapLookup LdapClient::withoutPassword(const Query &query)
{
    return onAllServers([&](const LdapServer &server) -> LdapLookup {
        if (server.bindsAsUser())
            return fail(ErrorCode::InvalidInput,
                        userText("ldap.needsSearchAccount",
                                 u"%1 cannot be searched without the user's password. Set bind_dn and bind_password to a search account."_s,
                                 server.hosts.front()));
        return onAnyHost(server, query);
    });
}

LdapLookup LdapClient::onAnyHost(const LdapServer &server, const Query &query)
{
    auto &connection = m_connections[&server];
    LdapLookup found;
    if (connection && (found = query(*connection, server)))
        return found;
    for (const QString &host : server.hosts) {
        connection = std::make_unique<LdapConnection>(server, m_isCancelled);
        found = connection->open(host).and_then([&] { return query(*connection, server); });
        if (found)
            break;
        connection.reset();
        found.error().detail = withLabel(LdapHostStatus{host, server.port}.address(), found.error().detail);
        qCWarning(lcLdapClient).noquote() << "LDAP request failed:" << found.error().detail;
        if (found.error().code != ErrorCode::BadGateway)
            break;
    }
    return found;
}

LdapLookup LdapClient::searchByLogin(LdapConnection &connection, const LdapServer &server, const QString &login)
{
    for (const QString &base : server.searchBases) {
        const auto entries = TRY(connection.search(base, fillLdapFilter(ldapUserFilter(server), login), ldapUserAttributes(server)));
        if (entries.size() > 1)
            return fail(ErrorCode::Unprocessable,
                        userText("ldap.ambiguous", u"search_filter matches more than one entry: \"%1\" and \"%2\""_s, entries[0].dn,
                                 entries[1].dn));
        if (!entries.empty())
            return withGroups(connection, server, entries.front());
    }
    return std::nullopt;
}

LdapLookup LdapClient::withGroups(LdapConnection &connection, const LdapServer &server, const LdapEntry &entry)
{
    const QStringList groups = TRY(findLdapGroups(connection, server, entry));
    LdapUser found = mapLdapUser(m_config, server, entry, groups);
    if (found.user.login.isEmpty())
        return fail(ErrorCode::Unprocessable, userText("ldap.missingAttribute", u"the LDAP entry \"%1\" has no attribute \"%2\""_s,
                                                       entry.dn, server.attributes.username));
    return found;
}

std::vector<LdapHostStatus> LdapClient::status() const
{
    std::deque<LdapHostStatus> hosts;
    std::vector<std::jthread> checks;
    for (const LdapServer &server : m_config.servers) {
        for (const QString &host : server.hosts) {
            checks.emplace_back([this, &server, &result = hosts.emplace_back(LdapHostStatus{host, server.port})] {
                if (const auto opened = LdapConnection(server, m_isCancelled).open(result.host); !opened)
                    result.error = opened.error().detail;
            });
        }
    }
    checks.clear();
    return {hosts.begin(), hosts.end()};
}

} // namespace mdash
