#include "features/signin/ldap/ldapuser.h"

#include "base/json.h"
#include "features/signin/accounts/accountsync.h"
#include "features/signin/ldap/ldapaccountstate.h"
#include "features/signin/ldap/ldapidentifiers.h"

#include <QSet>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

RawJson ldapEntryToJson(const LdapEntry &entry)
{
    std::string text;
    JsonWriter json(text);
    json.beginObject().member("dn", entry.dn);
    for (auto attribute = entry.attributes.begin(); attribute != entry.attributes.end(); ++attribute) {
        json.key(attribute.key().toStdString()).beginArray();
        for (const QString &value : attribute.value())
            json.value(value);
        json.endArray();
    }
    json.endObject();
    return {text};
}

/// As in Grafana, a mapping has no effect at all once its organisation has a role.
Result<void> applyLdapMappings(const std::vector<LdapGroupMapping> &mappings, LdapUser &found)
{
    ExternalUser &user = found.user;
    QSet<QString> groups{u"*"_s};
    for (const QString &group : std::as_const(*user.groups))
        groups.insert(comparableLdapDn(group));
    OrgRoles roles;
    user.isServerAdmin = false;
    for (const LdapGroupMapping &mapping : mappings) {
        if (roles.contains(mapping.orgId) || !groups.contains(comparableLdapDn(mapping.group)))
            continue;
        found.matches.push_back(mapping);
        if (mapping.role) {
            roles[mapping.orgId] = *mapping.role;
            user.steps.push_back({u"group_mappings"_s, userText("ldap.stepRole", u"\"%1\" grants the role %2 in organisation %3"_s,
                                                                mapping.group, roleName(*mapping.role), mapping.orgId.value)});
        }
        if (mapping.grantsServerAdmin) {
            user.isServerAdmin = true;
            user.steps.push_back(
                {u"grafana_admin"_s, userText("ldap.stepAdmin", u"\"%1\" makes the user a server administrator"_s, mapping.group)});
        }
    }
    if (!roles.empty())
        user.roles = roles;
    else if (!*user.isServerAdmin)
        return refuseByPolicy(
            user, userText("ldap.noMappedGroup", u"You are not in an LDAP group that has access. Contact your administrator."_s));
    return {};
}

LdapUser unmappedLdapUser(const LdapConfig &config, const LdapServer &server, const LdapEntry &entry)
{
    const LdapAttributes &attributes = server.attributes;
    LdapUser found{.entry = entry, .attributes = attributes};
    ExternalUser &user = found.user;
    user.method = ldapMethod;
    user.subject = entry.dn;
    user.stableId = stableLdapId(entry);
    user.email = entry.value(attributes.email);
    user.login = entry.values(attributes.username).value(0, user.email);
    user.name = u"%1 %2"_s.arg(entry.value(attributes.name), entry.value(attributes.surname)).trimmed();
    user.isEmailVerified = true;
    user.lookup = ExternalUser::Lookup::EmailOrLogin;
    user.allowsSignUp = config.allowsSignUp;
    user.sources = {{userText("ldap.entry", u"LDAP entry"_s), ldapEntryToJson(entry)}};
    user.steps = {{u"search_filter"_s, userText("ldap.stepEntry", u"Found \"%1\" on %2"_s, entry.dn, server.hosts.join(u' '))}};
    return found;
}

} // namespace

bool LdapLink::refersTo(const LdapEntry &entry) const
{
    const QString id = stableLdapId(entry);
    return id.isEmpty() || stableId.isEmpty() ? comparableLdapDn(dn) == comparableLdapDn(entry.dn) : id == stableId;
}

bool LinkedLdapUser::isLinkedTo(const LdapEntry &entry) const
{
    return std::ranges::any_of(links, [&](const LdapLink &link) { return link.refersTo(entry); });
}

bool LinkedLdapUser::hasExactLinkTo(const ExternalUser &user) const
{
    return std::ranges::any_of(links, [&](const LdapLink &link) {
        return link.dn == user.subject && (link.stableId.isEmpty() || link.stableId == user.stableId);
    });
}

std::optional<LdapUser> disabledLdapUser(const LdapConfig &config, const LdapServer &server, const LdapEntry &entry)
{
    const QString attribute = disablingLdapAttribute(entry, std::chrono::floor<Millis>(std::chrono::system_clock::now()));
    if (attribute.isEmpty())
        return std::nullopt;
    LdapUser found = unmappedLdapUser(config, server, entry);
    found.isMarkedDisabled = true;
    found.user.steps.push_back({attribute, userText("ldap.stepDisabled", u"The account is disabled or has expired"_s)});
    found.mapping = refuseByPolicy(
        found.user, userText("ldap.accountDisabled", u"Your LDAP account is disabled or has expired. Contact your administrator."_s));
    return found;
}

LdapUser mapLdapUser(const LdapConfig &config, const LdapServer &server, const LdapEntry &entry, const QStringList &groups)
{
    LdapUser found = unmappedLdapUser(config, server, entry);
    ExternalUser &user = found.user;
    user.groups = groups;
    user.steps.push_back({server.groupFilter.isEmpty() ? u"member_of"_s : u"group_search_filter"_s,
                          userText("ldap.stepGroups", u"Groups found: %1"_s, groups.size())});
    if (config.skipsRoleSync || server.mappings.empty())
        user.steps.push_back({config.skipsRoleSync ? u"skip_org_role_sync"_s : u"group_mappings"_s,
                              userText("ldap.stepNoRoles", u"Roles are not taken from LDAP"_s)});
    else
        found.mapping = applyLdapMappings(server.mappings, found);
    return found;
}

} // namespace mdash
