#include "features/api/transfer/grantmapping.h"

#include "base/commontexts.h"
#include "base/try.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr Grantee everyViewer{{}, {}, OrgRole::Viewer}, everyEditor{{}, {}, OrgRole::Editor};

UserText exportedGranteeText(const ExportedGrant &grant)
{
    if (grant.kind == "team"_L1)
        return userText("transfer.team", u"team \"%1\""_s, grant.name);
    if (grant.kind == "serviceAccount"_L1)
        return userText("transfer.serviceAccount", u"service account \"%1\""_s, grant.name);
    if (grant.kind == "role"_L1)
        return userText("transfer.role", u"role \"%1\""_s, grant.name);
    const bool hasAddress = !grant.email.isEmpty() && grant.email != grant.name;
    return userText("transfer.user", u"user \"%1\""_s, hasAddress ? u"%1 <%2>"_s.arg(grant.name, grant.email) : grant.name);
}

std::map<Grantee, Right> closeImportedItem(ImportedItem &item, bool isTopLevel)
{
    item.isClosed = true;
    item.notes.append(isTopLevel ? userText("transfer.closed", u"Closed: only Admins and you have access."_s)
                                 : userText("transfer.closedInFolder", u"It has only the permissions of the folder above it."_s));
    return {};
}

} // namespace

Result<PlaceAccess> GrantMapping::accessTo(const SecuredObject &object)
{
    PlaceAccess access;
    access.callerPermission = TRY(m_deps.permissions.rightOn(m_caller, object));
    const auto grants = TRY(m_deps.permissions.grantsOn(m_caller.orgId, object));
    for (const ObjectGrant &grant : grants)
        access.readers.insert(grant.grantee);
    return access;
}

Result<std::optional<Grantee>> GrantMapping::granteeOf(const ExportedGrant &grant)
{
    const QStringList key{grant.kind, grant.name, grant.email};
    if (const auto known = m_known.find(key); known != m_known.end())
        return known->second;
    const auto found = TRY(m_deps.grantees.find(m_caller.orgId, grant));
    return m_known[key] = found;
}

Result<void> GrantMapping::requireNoWiderAccess(const ExportedAccess &exported, const PlaceAccess &place)
{
    if (usesDefaults(exported) || m_options.allowsWiderAccess)
        return {};
    std::set<Grantee> allowed{{m_caller.userId, {}}};
    for (const ExportedGrant &grant : exported.permissions.value_or(std::vector<ExportedGrant>())) {
        const auto grantee = TRY(granteeOf(grant));
        if (grantee)
            allowed.insert(*grantee);
    }
    if (allowed.contains(everyViewer) || std::ranges::includes(allowed, place.readers))
        return {};
    return fail(ErrorCode::Conflict,
                exported.permissions
                    ? userText("transfer.widerAccess",
                               u"More people could read it here than at its origin. Choose another folder, or allow wider access."_s)
                    : userText("transfer.unknownAccess",
                               u"The export does not say who may read it. Import it at the top level, or allow wider access."_s));
}

Result<std::map<Grantee, Right>> GrantMapping::mappedGrants(const ExportedAccess &exported, bool isTopLevel, ImportedItem &item)
{
    if (!exported.permissions) {
        item.notes.append(userText("transfer.noPermissions", u"The export has no permissions for it."_s));
        return closeImportedItem(item, isTopLevel);
    }
    if (exported.hasRolesOnly)
        item.notes.append(userText("transfer.rolesOnly", u"The export has the permissions of roles only, not of users and teams."_s));
    std::map<Grantee, Right> grants;
    UserTextList missing;
    for (const ExportedGrant &grant : *exported.permissions) {
        if (grant.isInherited && !isTopLevel)
            continue;
        const auto grantee = TRY(granteeOf(grant));
        if (!grantee)
            missing.append(exportedGranteeText(grant));
        else if (grantee->role != OrgRole::Admin)
            grants[*grantee] = std::max(grants[*grantee], parseRight(grant.permission).value_or(Right::None));
    }
    if (missing.isEmpty())
        return grants;
    item.notes.append(
        userText("transfer.granteesMissing", u"Not in this organisation: %1."_s, joinTexts(withoutDuplicates(missing), u", "_s)));
    return m_options.skipsMissingGrantees ? grants : closeImportedItem(item, isTopLevel);
}

Result<GrantPlan> GrantMapping::plan(const ExportedAccess &exported, const PlaceAccess *parent, ImportedItem &item)
{
    if (usesDefaults(exported))
        return GrantPlan{{}, parent ? *parent : PlaceAccess{{everyViewer, everyEditor}, Right::Admin}};
    GrantPlan plan{{}, parent ? *parent : PlaceAccess{{}, Right::Admin}};
    TRY(requireNoWiderAccess(exported, plan.access));
    plan.grants = TRY(mappedGrants(exported, !parent, item));
    if (!plan.grants.empty() && plan.access.callerPermission < Right::Admin) {
        item.notes.append(userText("transfer.needsAdmin", u"To import its permissions, you need the Admin permission on the folder."_s));
        plan.grants = closeImportedItem(item, false);
    }
    for (const auto &[grantee, permission] : plan.grants)
        plan.access.readers.insert(grantee);
    if (parent)
        return plan;
    for (const Grantee &role : {everyViewer, everyEditor}) {
        const auto grant = plan.grants.try_emplace(role, Right::None).first;
        if (grant->second == CallerRights(role.role, {}).uniform()) // the default needs no row
            plan.grants.erase(grant);
    }
    if (m_caller.role != OrgRole::Admin) // the creator stays Admin
        plan.grants.erase({m_caller.userId, {}});
    return plan;
}

Result<void> GrantMapping::write(const GrantPlan &plan, SecuredObject::Kind kind, qint64 id)
{
    for (const auto &[grantee, permission] : plan.grants)
        TRY(m_deps.permissionsStore.changeOne(m_caller.orgId, kind, id, grantee, permission));
    return {};
}

} // namespace mdash
