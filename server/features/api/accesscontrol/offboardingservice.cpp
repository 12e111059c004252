#include "features/api/accesscontrol/offboardingservice.h"

#include "base/try.h"
#include "features/identity/sessions/administratorsstore.h"
#include "features/operations/audit/accounthistorystore.h"
#include "features/operations/audit/auditnamesstore.h"
#include "model/accessdenied.h"
#include "platform/storage/affectedobjects.h"

#include <limits>

using namespace Qt::StringLiterals;

namespace mdash {
namespace {

Principal accountInOrganisation(const User &user, OrgId orgId)
{
    return {.userId = user.id, .orgId = orgId, .isServerAdmin = user.isAdmin, .login = user.login, .name = user.name, .email = user.email};
}

tl::unexpected<Error> leaverNotFound()
{
    return fail(ErrorCode::NotFound, userText("users.notFound", u"User not found"_s));
}

Result<const OwnedKind *> ownedKindNamed(const References &references, const QString &name)
{
    QStringList known;
    for (const OwnedKind &kind : references.owned()) {
        if (kind.kind == name)
            return &kind;
        known.append(kind.kind);
    }
    return fail(ErrorCode::InvalidInput,
                userText("offboarding.unknownKind", u"kind is \"%1\": expected one of %2"_s, name.left(80), known.join(u", "_s)));
}

} // namespace

Result<Leaver> OffboardingService::leaverOf(const User &user, OrgId orgId)
{
    QStringList former = TRY(AccountHistoryStore(m_references.database()).formerAddressesOf(user.id));
    return Leaver{accountInOrganisation(user, orgId), std::move(former)};
}

Result<User> OffboardingService::userOf(UserId id)
{
    const auto user = TRY(m_people.users.find(id));
    return user ? Result<User>(*user) : leaverNotFound();
}

Result<std::vector<Organisation>> OffboardingService::organisations(OrgId only)
{
    if (!only.isSet())
        return m_people.organisations.list({.limit = std::numeric_limits<int>::max()});
    const auto found = TRY(m_people.organisations.find(only));
    return found ? std::vector{*found} : std::vector<Organisation>();
}

Result<bool> OffboardingService::addGroups(Offboarding &view, const User &user, const Organisation &org)
{
    const auto role = TRY(m_people.members.roleOf(org.id, user.id));
    bool isConnected = role.has_value();
    const Leaver leaver = TRY(leaverOf(user, org.id));
    std::vector<OffboardingGroup> groups;
    for (const OwnedKind &kind : m_references.owned()) {
        if (kind.isServerWide == org.id.isSet())
            continue;
        OwnedKind::Items items = TRY(kind.list(leaver));
        if (items.empty())
            continue;
        std::ranges::stable_sort(items, {}, &OffboardingItem::isCreatorUnknown);
        isConnected = isConnected || !items.front().isCreatorUnknown;
        groups.push_back({org.id.value, org.name, kind.kind, kind.label, kind.revocation, std::move(items)});
    }
    if (isConnected)
        std::ranges::move(groups, std::back_inserter(view.groups));
    return isConnected;
}

Result<Offboarding> OffboardingService::of(const Principal &caller, UserId userId)
{
    const User user = TRY(userOf(userId));
    Offboarding view{.login = user.login};
    if (caller.isServerAdmin)
        TRY(addGroups(view, user, {}));
    else
        view.notes.append(userText("offboarding.ownOrgOnly", u"Only a server administrator can list sessions and other organisations."_s));
    const auto orgs = TRY(organisations(caller.isServerAdmin ? OrgId{} : caller.orgId));
    for (const Organisation &org : orgs) {
        const bool isConnected = TRY(addGroups(view, user, org));
        if (!isConnected && !caller.isServerAdmin)
            return leaverNotFound();
    }
    return view;
}

Result<DependantsReport> OffboardingService::dependantsOf(UserId userId, OrgId orgId)
{
    const auto user = TRY(m_people.users.find(userId));
    if (!user)
        return DependantsReport();
    const auto orgs = TRY(organisations(orgId));
    std::vector<Leaver> memberships;
    for (const Organisation &org : orgs) {
        Leaver leaver = TRY(leaverOf(*user, org.id));
        memberships.push_back(std::move(leaver));
    }
    DependantsReport report = TRY(m_references.dependantsOfUser(memberships));
    // The only Admin cannot be removed from an organisation, but their account can be deleted.
    if (const auto only = std::ranges::find(report.uses, u"onlyAdmin"_s, &Dependants::kind); only != report.uses.end())
        only->blocksDeletion = orgId.isSet();
    if (!orgId.isSet() && user->isAdmin) {
        const UserId other = TRY(AdministratorsStore(m_references.database()).firstOtherThan(userId));
        if (!other.isSet())
            report.uses.push_back(
                {u"onlyServerAdmin"_s, 1, {user->login}, userText("references.onlyServerAdmin", u"The only server administrator"_s), true});
    }
    return report;
}

Result<Principal> OffboardingService::successorOf(const Principal &leaver, UserId id)
{
    const auto user = TRY(m_people.users.find(id));
    const auto role = TRY(m_people.members.roleOf(leaver.orgId, id));
    if (!user || !role || user->isDisabled || id == leaver.userId)
        return fail(ErrorCode::InvalidInput, userText("offboarding.invalidSuccessor",
                                                      u"toUserId is %1: expected another enabled member of the organisation"_s, id.value));
    return accountInOrganisation(*user, leaver.orgId);
}

Result<void> OffboardingService::change(const Principal &caller, UserId userId, const OffboardingRequest &request, Action action)
{
    const OwnedKind *kind = TRY(ownedKindNamed(m_references, request.kind));
    const OrgId orgId = request.orgId == 0 ? caller.orgId : OrgId{request.orgId};
    if ((kind->isServerWide || orgId != caller.orgId) && !caller.isServerAdmin)
        return tl::unexpected(accessDenied(userText("access.serverAdmin", u"server administrator"_s)));
    const User user = TRY(userOf(userId));

    const Leaver leaver = TRY(leaverOf(user, orgId));
    OffboardingChange change{.caller = caller, .leaver = leaver, .id = request.id, .mayWidenAccess = request.confirmWiderAccess};
    change.caller.orgId = orgId;
    change.caller.role = OrgRole::Admin; // a server administrator need not be a member
    if (action == Action::Transfer)
        change.successor = TRY(successorOf(change.leaver, UserId{request.toUserId}));
    const OwnedKind::Items items = TRY(kind->list(change.leaver));
    const auto item = std::ranges::find(items, request.id, &OffboardingItem::id);
    TRY(change.check(item == items.end() ? std::nullopt : std::optional(*item)));
    TRY(kind->change(change));

    Database &database = m_references.database();
    const auto outcome = action == Action::Revoke && kind->revokingDeletes ? ObjectChange::Deleted : ObjectChange::Changed;
    const QString uid = AuditNamesStore(database).uidOf(QString::fromLatin1(kind->auditKind), orgId.value, item->id);
    const QString key = uid.isEmpty() ? item->id : uid;
    return database.transact([&](Transaction &) { return noteAffectedObject(database, kind->auditKind, outcome, key, item->name); });
}

} // namespace mdash
