#include "features/signin/ldap/ldapgroups.h"

#include "base/duration.h"
#include "base/try.h"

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
        // Active Directory renames an attribute of which it returns only the first values.
        if (!entry.attributes.keys().filter(u";range="_s, Qt::CaseInsensitive).isEmpty())
            return fail(
                ErrorCode::Unprocessable,
                userText("ldap.partialGroups", u"the server returned only some groups of \"%1\". Set group_search_filter"_s, entry.dn));
        for (const QString &group : entry.values(m_server.attributes.memberOf))
            add(group, group);
        return {};
    }

    Result<void> addSearchResults(const QString &memberValue)
    {
        const QString &configured = m_server.attributes.memberOf;
        const QString name = configured.isEmpty() || configured.compare("memberOf"_L1, Qt::CaseInsensitive) == 0 ? u"dn"_s : configured;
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
