#include "features/signin/accounts/orgmapping.h"

#include "base/try.h"

#include <QRegularExpression>

#include <limits>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// One `group:organisation[:role]` of `org_mapping`.
struct OrgMappingEntry
{
    QString group;
    std::vector<OrgId> organisations;
    OrgRole role = OrgRole::Viewer;
};

/// Empty if the entry is malformed or names an unknown organisation. An unknown id is reported when the roles are applied.
std::optional<OrgMappingEntry> parseOrgMapping(const QString &text, bool isStrict, const std::vector<Organisation> &organisations)
{
    static const QRegularExpression separator(uR"((?<!\\):)"_s);
    const QStringList parts = text.split(separator).replaceInStrings(u"\\:"_s, u":"_s);
    const auto role = parseRole(parts.value(2));
    if (parts.size() < 2 || parts.size() > 3 || (isStrict && !role))
        return std::nullopt;
    OrgMappingEntry entry{parts[0], {}, role.value_or(OrgRole::Viewer)};
    if (const OrgId id{parts[1].toLongLong()}; id.isSet()) {
        entry.organisations = {id};
        return entry;
    }
    for (const Organisation &organisation : organisations) {
        if (parts[1] == "*"_L1 || parts[1] == organisation.name)
            entry.organisations.push_back(organisation.id);
    }
    return entry.organisations.empty() ? std::nullopt : std::optional(entry);
}

Result<OrgRoles> rolesFromOrgMapping(Database &database, const MethodSettings &settings, ClaimedUser &user)
{
    OrgRoles roles;
    const QStringList entries = settings.list("org_mapping");
    if (entries.isEmpty())
        return roles;
    const auto note = [&](const UserText &result) { user.steps.push_back({u"org_mapping"_s, result}); };
    const bool isStrict = settings.boolean("role_attribute_strict");
    const auto organisations = TRY(OrganisationsStore(database).list({.limit = std::numeric_limits<int>::max()}));
    for (const QString &text : entries) {
        const auto entry = parseOrgMapping(text, isStrict, organisations);
        if (!entry) {
            note(userText("signIn.step.badMapping", u"%1 is ignored: expected group:organisation:role with an existing organisation."_s,
                          text));
            qWarning().noquote() << u"[auth.%1] org_mapping:"_s.arg(settings.provider) << user.steps.back().result;
            if (!isStrict)
                continue;
            note(userText("signIn.step.mappingDropped", u"All entries are ignored, because role_attribute_strict is set."_s));
            return OrgRoles();
        }
        if (entry->group != "*"_L1 && !user.orgGroups.contains(entry->group))
            continue;
        note(userText("signIn.step.allowed", u"%1 matches."_s, text));
        for (const OrgId id : entry->organisations)
            roles[id] = std::max({roles[id], entry->role, user.role.value_or(ClaimedRole()).role});
    }
    if (roles.empty())
        note(userText("signIn.step.noMapping", u"No entry matches."_s));
    return roles;
}

} // namespace

Result<void> mapOrgRoles(Database &database, const AccountOptions &options, const MethodSettings &settings, ClaimedUser &user)
{
    if (settings.boolean("skip_org_role_sync")) {
        user.steps.push_back({u"skip_org_role_sync"_s, userText("signIn.step.noSync", u"Roles are not synchronised."_s)});
        return {};
    }
    if (user.areRolesUnknown) {
        const UserText unknown = userText("signIn.unknownRole", u"The claims that decide the role could not be read."_s);
        user.steps.push_back({u"role_attribute_path"_s, unknown});
        return settings.boolean("role_attribute_strict") ? refuseSignIn(unknown) : Result<void>();
    }
    if (settings.boolean("allow_assign_grafana_admin"))
        user.isServerAdmin = user.role && user.role->isServerAdmin;
    user.roles = TRY(rolesFromOrgMapping(database, settings, user));
    if (!user.roles->empty())
        return {};
    if (!user.role && settings.boolean("role_attribute_strict"))
        return refuseByPolicy(user,
                              userText("signIn.noRole", u"The provider has not given you a role. Ask your administrator for access."_s));
    const OrgRole role = user.role ? user.role->role : options.newUsers.autoAssignRole;
    user.roles = OrgRoles{{options.defaultOrg(), role}};
    user.steps.push_back({user.role ? QString() : u"auto_assign_org_role"_s,
                          userText("signIn.step.defaultOrg", u"The role in the default organisation is %1."_s, roleName(role))});
    return {};
}

} // namespace mdash
