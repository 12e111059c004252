#include "features/signin/ldap/ldapgroups.h"

#include "base/duration.h"
#include "base/try.h"
#include "features/signin/ldap/ldapidentifiers.h"

#include <QSet>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

class LdapGroupWalk
{
public:
    LdapGroupWalk(LdapConnection &connection, const LdapServer &server) : m_connection(connection), m_server(server) {}

    Result<QStringList> from(const LdapEntry &user)
    {
        const QString &key = m_server.groupFilterAttribute.isEmpty() ? m_server.attributes.username : m_server.groupFilterAttribute;
        if (!m_server.groupFilter.isEmpty() && user.value(key).isEmpty())
            return fail(ErrorCode::Unprocessable,
                        userText("ldap.missingAttribute", u"the LDAP entry \"%1\" has no attribute \"%2\""_s, user.dn, key));
        TRY(m_server.groupFilter.isEmpty() ? addListedIn(user) : addSearchResults(user.value(key)));
        TRY(addPrimaryGroup(user));
        const QDeadlineTimer deadline(m_server.timeout);
        while (m_server.hasNestedGroups && !m_unvisited.isEmpty()) {
            if (deadline.hasExpired())
                return fail(ErrorCode::Unprocessable,
                            userText("ldap.nestedTimeout", u"reading the nested groups took longer than the timeout of %1"_s,
                                     formatDuration(m_server.timeout)));
            TRY(addParentsOf(m_unvisited.takeFirst()));
        }
        return m_names;
    }

private:
    void add(const QString &dn, const QString &name)
    {
        if (m_seen.contains(dn))
            return;
        m_seen.insert(dn);
        m_unvisited.append(dn);
        if (!name.isEmpty())
            m_names.append(name);
    }

    Result<void> addParentsOf(const QString &dn)
    {
        if (!m_server.groupFilter.isEmpty())
            return addSearchResults(dn);
        const auto group = TRY(m_connection.read(dn, u"(objectClass=*)"_s, {m_server.attributes.memberOf}));
        return group ? addListedIn(*group) : Result<void>();
    }

    Result<void> addListedIn(const LdapEntry &entry)
    {
        for (const QString &group : entry.values(m_server.attributes.memberOf))
            add(group, group);
        return {};
    }

    Result<void> addPrimaryGroup(const LdapEntry &user)
    {
        const QString filter = primaryLdapGroupFilter(user);
        const bool searchesGroups = !m_server.groupFilter.isEmpty();
        if (filter.isEmpty() || (!searchesGroups && m_server.attributes.memberOf.isEmpty()))
            return {};
        const QString name = searchesGroups ? nameAttribute() : u"dn"_s;
        auto found = m_connection.search(ldapDomainOf(user.dn), filter, {name});
        if (!found && isMissingLdapBase(found.error())) // the search account may not see the whole domain
            return {};
        const auto groups = TRY(std::move(found));
        for (const LdapEntry &group : groups) {
            add(group.dn, !searchesGroups || isInLdapSubtrees(group.dn, m_server.groupBases) ? group.value(name) : QString());
            if (m_server.groupFilter.contains(":1.2.840.113556.1.4.1941:"_L1)) // the matching rule for nested groups
                TRY(addSearchResults(group.dn));
        }
        return {};
    }

    /// The attribute that names a group in the results of group_search_filter.
    [[nodiscard]] QString nameAttribute() const
    {
        const QString &configured = m_server.attributes.memberOf;
        return configured.isEmpty() || configured.compare("memberOf"_L1, Qt::CaseInsensitive) == 0 ? u"dn"_s : configured;
    }

    Result<void> addSearchResults(const QString &memberValue)
    {
        const QString name = nameAttribute();
        for (const QString &base : m_server.groupBases) {
            const auto groups = TRY(m_connection.search(base, fillLdapFilter(m_server.groupFilter, memberValue), {name}));
            for (const LdapEntry &group : groups)
                add(group.dn, group.value(name));
        }
        return {};
    }

    LdapConnection &m_connection;
    const LdapServer &m_server;
    QSet<QString> m_seen;
    QStringList m_unvisited, m_names;
};

} // namespace

Result<QStringList> findLdapGroups(LdapConnection &connection, const LdapServer &server, const LdapEntry &user)
{
    return LdapGroupWalk(connection, server).from(user);
}

} // namespace mdash
