#include "features/signin/ldap/ldapclient.h"

#include "base/commontexts.h"
#include "base/try.h"

#include <QLoggingCategory>

#include <deque>
#include <thread>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

Q_LOGGING_CATEGORY(lcLdapClient, "mdash.ldap")

/// In ascending precedence. An error outranks an entry without access, because the failed server might have granted access.
enum class LdapOutcome { Missing, Unmapped, Failed, Unreachable, Disabled, Admitted };

LdapOutcome outcomeOfLookup(const LdapLookup &lookup)
{
    using enum LdapOutcome;
    if (!lookup)
        return lookup.error().code == ErrorCode::BadGateway ? Unreachable : Failed;
    if (!*lookup)
        return Missing;
    if ((*lookup)->mapping)
        return Admitted;
    return (*lookup)->isMarkedDisabled ? Disabled : Unmapped;
}

/// Asks for each of @p candidates until one has access.
template<class Range, class Ask>
LdapLookup bestLdapLookup(const Range &candidates, const Ask &ask)
{
    LdapLookup best;
    for (const auto &candidate : candidates) {
        if (LdapLookup found = ask(candidate); outcomeOfLookup(found) > outcomeOfLookup(best))
            best = std::move(found);
        if (outcomeOfLookup(best) == LdapOutcome::Admitted)
            break;
    }
    return best;
}

} // namespace

QString LdapHostStatus::address() const
{
    return (host.contains(u':') ? u"[%1]:%2"_s : u"%1:%2"_s).arg(host, QString::number(port));
}

LdapAuthentication LdapClient::authenticate(const QString &login, const Secret &password)
{
    LdapAuthentication result;
    const Query query = [&](const LdapUserSearch &search) -> LdapLookup {
        const LdapServer &server = search.server;
        std::optional<LdapUser> found;
        if (!server.bindsAsUser()) {
            found = TRY(search.byLogin(login));
            if (!found)
                return std::nullopt;
            result.hasDisabledEntry |= found->isMarkedDisabled;
        }
        result.wasPasswordSent = true;
        const bool isAccepted = TRY(search.connection.bind(found ? found->entry.dn : fillLdapDn(server.bindDn, login), password));
        if (isAccepted)
            return found ? found : search.byLogin(login);
        result.wasPasswordRejected = true;
        return std::nullopt;
    };
    result.user = bestLdapLookup(m_config.servers, [&](const LdapServer &server) { return onAnyHost(server, query); });
    m_connections.clear(); // they may no longer be bound as the search account
    return result;
}

LdapLookup LdapClient::find(const QString &login)
{
    return withoutPassword([&](const LdapUserSearch &search) { return search.byLogin(login); });
}

LdapLookup LdapClient::find(const LinkedLdapUser &linked)
{
    // All servers are asked for the DN first, because a search for an id may have to read the whole directory.
    const auto findLinks = [&](auto how) {
        return bestLdapLookup(linked.links, [&](const LdapLink &link) {
            return withoutPassword([&](const LdapUserSearch &search) { return (search.*how)(link); });
        });
    };
    auto found = TRY(bestLdapLookup(std::array{&LdapUserSearch::byDn, &LdapUserSearch::anywhere}, findLinks));
    if (!found)
        found = TRY(withoutPassword([&](const LdapUserSearch &search) { return search.byLogin(linked.login, linked.links); }));
    return found && found->mapping && !linked.hasExactLinkTo(found->user) ? withRemovedLinks(*found, linked) : found;
}

LdapLookup LdapClient::withRemovedLinks(LdapUser found, const LinkedLdapUser &holder)
{
    // Such a server cannot be searched, but there a login binds as exactly one entry.
    const bool isSameBind = m_config.servers.size() == 1 && m_config.servers.front().bindsAsUser() &&
                            holder.login.compare(found.user.login, Qt::CaseInsensitive) == 0;
    for (const LdapLink &link : holder.links) {
        const bool isOtherEntry = TRY(isSameBind || link.refersTo(found.entry) ? Result<bool>(false) : mayExist(link));
        if (!isOtherEntry)
            found.user.removedSubjects.append(link.stableId.isEmpty() ? link.dn : link.stableId);
    }
    return found;
}

Result<bool> LdapClient::mayExist(const LdapLink &link)
{
    for (const LdapServer &server : m_config.servers) {
        if (!isInLdapSubtrees(link.dn, server.searchBases) && (server.bindsAsUser() || link.stableId.isEmpty()))
            continue;
        if (server.bindsAsUser())
            return true;
        const auto found = TRY(onAnyHost(server, [&](const LdapUserSearch &search) { return search.locate(link); }));
        if (found)
            return true;
    }
    return false;
}

LdapLookup LdapClient::withoutPassword(const Query &query)
{
    return bestLdapLookup(m_config.servers, [&](const LdapServer &server) -> LdapLookup {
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
    if (m_unreachable.contains(&server))
        return tl::unexpected(m_unreachable.at(&server));
    auto &connection = m_connections[&server];
    LdapLookup found;
    if (connection && (found = query({m_config, server, *connection})))
        return found;
    for (const QString &host : server.hosts) {
        connection = std::make_unique<LdapConnection>(server, m_isCancelled);
        found = connection->open(host).and_then([&] { return query({m_config, server, *connection}); });
        if (found)
            break;
        connection.reset();
        found.error().detail = withLabel(LdapHostStatus{host, server.port}.address(), found.error().detail);
        qCWarning(lcLdapClient).noquote() << "LDAP request failed:" << found.error().detail;
        if (found.error().code != ErrorCode::BadGateway)
            break;
    }
    if (outcomeOfLookup(found) == LdapOutcome::Unreachable)
        m_unreachable.emplace(&server, found.error());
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
