#include "features/signin/ldap/ldapusersearch.h"

#include "base/try.h"
#include "features/signin/ldap/ldapaccountstate.h"
#include "features/signin/ldap/ldapgroups.h"
#include "features/signin/ldap/ldapidentifiers.h"

#include <QLoggingCategory>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

Q_LOGGING_CATEGORY(lcLdapSearch, "mdash.ldap")

QStringList ldapUserAttributes(const LdapServer &server)
{
    const LdapAttributes &wanted = server.attributes;
    const QStringList configured{wanted.username, wanted.name, wanted.surname, wanted.email,
                                 server.groupFilter.isEmpty() ? wanted.memberOf : server.groupFilterAttribute};
    return configured + ldapIdentifierAttributes() + ldapAccountStateAttributes();
}

/// Grafana accepts several filters in a row as alternatives.
QString ldapUserFilter(const LdapServer &server)
{
    return u"(|%1)"_s.arg(server.searchFilter);
}

} // namespace

LdapLookup LdapUserSearch::byLogin(const QString &login, const std::vector<LdapLink> &known) const
{
    QStringList searched;
    std::optional<Error> missingBase;
    for (const QString &base : server.searchBases) {
        auto result = connection.search(base, fillLdapFilter(ldapUserFilter(server), login), ldapUserAttributes(server));
        if (!result && isMissingLdapBase(result.error())) {
            qCWarning(lcLdapSearch).noquote() << "an entry of search_base_dns does not exist:" << base;
            missingBase = result.error();
            continue;
        }
        const auto entries = TRY(std::move(result));
        if (entries.size() > 1)
            return fail(ErrorCode::Unprocessable,
                        userText("ldap.ambiguous", u"search_filter matches more than one entry: \"%1\" and \"%2\""_s, entries[0].dn,
                                 entries[1].dn));
        if (!entries.empty()) {
            auto found = TRY(userOf(entries.front()));
            if (missingBase)
                found->user.steps.insert(found->user.steps.begin(), {u"search_base_dns"_s, missingBase->detail});
            return found;
        }
        searched.append(base);
    }
    const auto wasSearched = [&](const LdapLink &link) { return isInLdapSubtrees(link.dn, searched); };
    if (missingBase && (searched.isEmpty() || !std::ranges::all_of(known, wasSearched)))
        return tl::unexpected(*missingBase);
    return std::nullopt;
}

LdapLookup LdapUserSearch::byDn(const LdapLink &link) const
{
    if (!isInLdapSubtrees(link.dn, server.searchBases))
        return std::nullopt;
    const auto entry = TRY(connection.read(link.dn, wildcardLdapFilter(ldapUserFilter(server)), ldapUserAttributes(server)));
    return entry && link.refersTo(*entry) ? userOf(*entry) : std::nullopt;
}

LdapLookup LdapUserSearch::anywhere(const LdapLink &link) const
{
    const auto located = TRY(locate(link));
    if (!located)
        return std::nullopt;
    const auto disabled = disabledLdapUser(config, server, located->entry);
    return disabled ? disabled : byDn({located->entry.dn, link.stableId});
}

LdapLookup LdapUserSearch::locate(const LdapLink &link) const
{
    const QStringList attributes = ldapUserAttributes(server);
    if (isInLdapSubtrees(link.dn, server.searchBases)) {
        const auto entry =
            TRY(connection.read(link.dn, u"(|(objectClass=*)%1)"_s.arg(wildcardLdapFilter(ldapUserFilter(server))), attributes));
        if (entry && link.refersTo(*entry))
            return LdapUser{.entry = *entry};
    }
    if (link.stableId.isEmpty())
        return std::nullopt;
    QStringList bases = server.searchBases;
    std::ranges::transform(server.searchBases, std::back_inserter(bases), ldapDomainOf);
    bases.removeDuplicates();
    for (const QString &base : std::as_const(bases)) {
        // A server may refuse this search, for lack of an index or of rights. That must not keep a deleted user signed in.
        const auto entries = connection.search(base, stableLdapIdFilter(link.stableId), attributes);
        if (!entries && entries.error().code == ErrorCode::BadGateway)
            return tl::unexpected(entries.error());
        if (entries && entries->size() == 1 && link.refersTo(entries->front()))
            return LdapUser{.entry = entries->front()};
    }
    return std::nullopt;
}

LdapLookup LdapUserSearch::userOf(const LdapEntry &entry) const
{
    if (auto disabled = disabledLdapUser(config, server, entry))
        return disabled;
    const QStringList groups = TRY(findLdapGroups(connection, server, entry));
    LdapUser found = mapLdapUser(config, server, entry, groups);
    if (found.user.login.isEmpty())
        return fail(ErrorCode::Unprocessable, userText("ldap.missingAttribute", u"the LDAP entry \"%1\" has no attribute \"%2\""_s,
                                                       entry.dn, server.attributes.username));
    return found;
}

} // namespace mdash
