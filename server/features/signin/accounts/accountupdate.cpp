#include "features/signin/accounts/accountupdate.h"

#include "base/try.h"
#include "features/identity/quotas/quotasservice.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

Result<UserProfile> profileOfExternal(const ExternalUser &user)
{
    if (user.subject.isEmpty() || (user.subject + user.login + user.email + user.name).contains(QChar::Null))
        return refuseSignIn(userText("signIn.invalidUser", u"The provider sent no user id, or a name with invalid characters."_s));
    constexpr qsizetype maxNameLength = 190;
    const auto profile = UsersService::checkedProfile({user.login, user.email, user.name.left(maxNameLength)});
    return profile ? profile : refuseSignIn(profile.error().detail);
}

tl::unexpected<Error> belongsToAnotherUser(const QString &name)
{
    return refuseSignIn(userText(
        "signIn.userExists",
        u"Another user with the login or e-mail address %1 already exists. Ask your administrator to link or rename that user."_s, name));
}

} // namespace

Result<void> AccountUpdate::signIn()
{
    const UserProfile profile = TRY(profileOfExternal(m_external));
    TRY(findAccount(profile));
    TRY(write(profile));
    TRY(m_sync.setMarkedDisabled(m_outcome.after.id, m_external.method, false));
    return {};
}

Result<void> AccountUpdate::resync(UserId userId)
{
    m_outcome.before = TRY(m_users.find(userId));
    if (!m_outcome.before)
        return refuseDisabledUser();
    m_linked = TRY(m_link.find());
    const bool isTheirs = TRY(m_linked ? Result<bool>(m_linked->userId == userId) : mayLink(*m_outcome.before));
    if (!isTheirs)
        return belongsToAnotherUser(m_outcome.before->login);
    UserProfile profile = profileOfExternal(m_external).value_or(UserProfile());
    for (QString *name : {&profile.login, &profile.email}) {
        const auto owner = TRY(m_users.findByConfirmedName(*name));
        if (!owner || owner->id == userId)
            continue;
        qWarning().noquote() << u"The user %1 cannot take the name %2, which another user has"_s.arg(m_outcome.before->login, *name);
        name->clear();
    }
    return write(profile);
}

Result<void> AccountUpdate::withdraw(const User &account)
{
    m_outcome.before = account;
    const auto found = m_policy->methods.find(m_external.method);
    const SignInPolicy::Method method = found == m_policy->methods.end() ? SignInPolicy::Method() : found->second;
    if (method.syncsServerAdmin && account.isAdmin)
        TRY(m_users.setAdmin(m_transaction, account.id, false));
    const auto memberships = TRY(m_members.membershipsOf(account.id));
    for (const Membership &each : memberships) {
        if (method.syncsRoles && each.role != OrgRole::None)
            TRY(m_members.setRole(m_transaction, each.orgId, account.id, OrgRole::None));
    }
    TRY(syncTeams(account.id));
    return describe(account.id, memberships);
}

Result<void> AccountUpdate::write(const UserProfile &profile)
{
    m_outcome.isNewLink = !m_linked;
    const UserId id = TRY(m_outcome.before ? updateAccount(*m_outcome.before, profile) : createAccount(profile));
    TRY(m_linked ? m_link.update(*m_linked) : link(id));
    TRY(m_sync.setSignInMethod(id, m_external.method));
    const auto memberships = TRY(m_members.membershipsOf(id));
    if (m_external.roles) {
        TRY(syncRoles(id, memberships));
        TRY(m_sync.setMethodOfRoles(id, m_external.method, *m_external.roles));
    }
    TRY(syncTeams(id));
    return describe(id, m_outcome.before ? memberships : std::vector<Membership>());
}

Result<void> AccountUpdate::findAccount(const UserProfile &profile)
{
    // The names are read before the link. If another node creates this user in between, the link is found.
    std::vector<std::pair<QString, User>> owners;
    for (const QString &name : {profile.email, profile.login}) {
        const auto owner = TRY(m_users.findByConfirmedName(name));
        if (owner)
            owners.emplace_back(name, *owner);
    }
    m_linked = TRY(m_link.find());
    if (!m_linked && owners.empty())
        return {};
    const UserId id = m_linked ? m_linked->userId : owners.front().second.id;
    for (const auto &[name, owner] : owners) {
        if (owner.id != id)
            return belongsToAnotherUser(name);
    }
    const bool isTheirs = TRY(m_linked ? Result<bool>(true) : mayLink(owners.front().second));
    if (!isTheirs) {
        m_outcome.conflictsWith = id;
        return belongsToAnotherUser(owners.front().first);
    }
    TRY(m_sync.lockUser(id));
    m_outcome.before = TRY(m_users.find(id));
    if (!m_outcome.before)
        return fail(ErrorCode::Conflict, u"the user was deleted during the sign-in"_s);
    note(m_linked ? userText("signIn.step.linked", u"The subject is linked to the user %1."_s, m_outcome.before->login)
                  : userText("signIn.step.matched", u"The user %1 is matched by login or e-mail address."_s, m_outcome.before->login));
    return {};
}

Result<bool> AccountUpdate::mayLink(const User &candidate)
{
    if (m_policy->isAdministratorLogin(candidate.login))
        return false;
    TRY(m_sync.lockUser(candidate.id)); // of two subjects that sign in together, only one may get the account
    const QStringList unconfirmed = TRY(m_users.unconfirmedNamesOf(candidate.id));
    User confirmed = candidate;
    for (QString *name : {&confirmed.login, &confirmed.email}) {
        if (unconfirmed.contains(name->toLower()))
            name->clear();
    }
    return m_link.mayTake(confirmed);
}

Result<UserId> AccountUpdate::createAccount(const UserProfile &profile)
{
    if (!m_external.allowsSignUp)
        return refuseSignIn(
            userText("signIn.signUpDisabled", u"You have no account here, and sign-up is disabled. Ask your administrator for access."_s));
    QuotasStore quotas(m_database);
    if (const auto room = QuotasService(quotas, m_options.quotas).requireRoom({}, u"user"_s); !room)
        return room.error().code == ErrorCode::Forbidden ? refuseSignIn(room.error().detail) : tl::unexpected(room.error());
    UsersStore::NewUser user{
        .profile = profile, .role = m_options.newUsers.autoAssignRole, .isAdmin = m_external.isServerAdmin.value_or(false)};
    if (!m_external.roles && (m_options.newUsers.autoAssignOrg || m_external.areRolesUnknown)) {
        user.orgId = m_options.defaultOrg();
        const auto organisation = TRY(m_organisations.find(user.orgId));
        if (!organisation)
            return refuseSignIn(userText("signIn.noOrganisation", u"The organisation %1 does not exist."_s, user.orgId.value));
    } else if (!m_external.roles) {
        user.orgId = TRY(m_organisations.insertRow(profile.login));
        user.role = OrgRole::Admin;
    }
    note(userText("signIn.step.newUser", u"No user matches, so signing in creates one."_s));
    return m_users.insertRows(user);
}

Result<UserId> AccountUpdate::updateAccount(const User &account, UserProfile profile)
{
    if (account.isDisabled) {
        const auto links = TRY(m_identities.ofUser(account.id));
        if (std::ranges::none_of(links,
                                 [this](const LinkedIdentity &each) { return each.method == m_external.method && each.isDisabledBySync; }))
            return refuseDisabledUser();
        TRY(m_users.setDisabled(m_transaction, account.id, false));
    }
    // The login decides who keeps a local password, so no provider can take it from `admin_user` or give it to another account.
    if (profile.login.isEmpty() || m_policy->isAdministratorLogin(account.login) || m_policy->isAdministratorLogin(profile.login))
        profile.login = account.login;
    // Grafana stores both in lower case, and queries may compare ${__user.login} exactly, so another letter case is not a change.
    if (m_external.login.isEmpty() || profile.login.toLower() == account.login.toLower())
        profile.login = account.login;
    if (profile.email.isEmpty() || profile.email.toLower() == account.email.toLower())
        profile.email = account.email;
    profile.name = profile.name.isEmpty() ? account.name : profile.name;
    profile.theme = account.theme;
    if (profile.login != account.login || profile.email != account.email || profile.name != account.name)
        TRY(m_users.setProfile(m_transaction, account.id, profile, NameAuthor::Provider));
    if (m_external.isServerAdmin.value_or(account.isAdmin) != account.isAdmin) {
        const auto change = TRY(m_users.setAdmin(m_transaction, account.id, !account.isAdmin));
        if (change == UsersStore::Change::LastAdministrator)
            note(userText("signIn.step.lastServerAdmin", u"The user stays a server administrator, because there is no other."_s));
    }
    return account.id;
}

/// Ends the sessions that may be another person's.
Result<void> AccountUpdate::link(UserId userId)
{
    const bool keepsSessions = TRY(m_outcome.before ? m_link.isAlreadyTheirs(*m_outcome.before) : Result<bool>(true));
    if (!keepsSessions)
        TRY(m_users.signOut(m_transaction, userId, u"linked"_s, {}));
    const bool isNew = TRY(m_link.create(userId));
    if (!isNew)
        return fail(ErrorCode::Conflict, u"the user was linked during the sign-in"_s);
    return {};
}

Result<void> AccountUpdate::syncRoles(UserId userId, const std::vector<Membership> &current)
{
    const OrgRoles &wanted = *m_external.roles;
    std::size_t missing = 0;
    for (const auto &[orgId, role] : wanted) {
        if (std::ranges::count(current, orgId, &Membership::orgId) > 0)
            continue;
        const auto organisation = TRY(m_organisations.find(orgId));
        if (organisation) {
            TRY(m_members.add(m_transaction, orgId, userId, role));
            continue;
        }
        note(userText("signIn.noOrganisation", u"The organisation %1 does not exist."_s, orgId.value));
        if (++missing == wanted.size()) // a mistake in the mapping must not remove all memberships
            return refuseSignIn(m_outcome.steps.back().result);
    }
    for (const Membership &membership : current) {
        const auto role = wanted.find(membership.orgId);
        if (role == wanted.end() ? m_external.keepsOtherOrgs : role->second == membership.role)
            continue;
        const auto change = TRY(role == wanted.end() ? m_members.remove(m_transaction, membership.orgId, userId)
                                                     : m_members.setRole(m_transaction, membership.orgId, userId, role->second));
        if (change == MembersStore::Change::LastAdministrator)
            note(userText("signIn.step.lastOrgAdmin", u"The user stays an Admin of %1, because it has no other Admin."_s,
                          membership.orgName));
    }
    return {};
}

Result<void> AccountUpdate::syncTeams(UserId userId)
{
    if (m_external.groups)
        m_outcome.teams = TRY(TeamSyncStore(m_database, m_transaction).syncUser(userId, m_external.method, *m_external.groups));
    return {};
}

Result<void> AccountUpdate::describe(UserId userId, const std::vector<Membership> &previous)
{
    const auto account = TRY(m_users.find(userId));
    m_outcome.after = account.value();
    std::map<OrgId, SignInRole> roles;
    for (const Membership &each : previous)
        roles[each.orgId] = {each.orgId.value, each.orgName, {}, roleName(each.role)};
    const auto memberships = TRY(m_members.membershipsOf(userId));
    for (const Membership &each : memberships)
        roles[each.orgId] = {each.orgId.value, each.orgName, roleName(each.role), roles[each.orgId].currentRole};
    for (const auto &[id, role] : roles)
        m_outcome.roles.push_back(role);
    return {};
}

} // namespace mdash
