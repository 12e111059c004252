#include "pages/access/userchanges.h"

#include "base/usertextjson.h"
#include "languages/servertexts.h"
#include "pages/access/accessrows.h"
#include "pages/access/accesstexts.h"
#include "pages/access/teamchanges.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

QString adminPathOf(qint64 userId, const QString &suffix = {})
{
    return u"/api/admin/users/"_s + QString::number(userId) + suffix;
}

QString membershipPath(qint64 orgId, qint64 userId)
{
    return u"/api/orgs/%1/users/%2"_s.arg(orgId).arg(userId);
}

AccessChange switchOfUser(const UserRow &user, bool isDisabled)
{
    return {adminPathOf(user.id, u" state"_s),
            user.login,
            isDisabled ? AccessTexts::tr("Disable") : AccessTexts::tr("Enable"),
            {stepOf(updateRequest("POST", adminPathOf(user.id, isDisabled ? u"/disable"_s : u"/enable"_s)))}};
}

QString memberSearchPath(const UserRow &user, qint64 orgId)
{
    return u"/api/orgs/%1/users?query="_s.arg(orgId) + queryValueOf(user.login);
}

AccessChange::Step comparingRole(const UserRow &user, const MembershipReport &shown, const QString &role)
{
    using Found = std::vector<OrgUserReport>;
    return lookupStep<Found>(memberSearchPath(user, shown.orgId), [id = user.id, shown, role, conflicts = Conflicts()](const Found &found) {
        const auto stored = std::ranges::find(found, id, &OrgUserReport::userId);
        return stored == found.end()
                   ? Result<void>()
                   : conflicts.check({{AccessTexts::tr("Role"), roleText(shown.role), roleText(role), roleText(stored->role)}});
    });
}

WriteRequest joinRequest(const UserRow &user, qint64 orgId, const QString &role)
{
    const QString path = u"/api/orgs/%1/users"_s.arg(orgId);
    const auto hasUser = [login = user.login.toLower()](const std::vector<OrgUserReport> &found) {
        return std::ranges::any_of(found, [&](const auto &each) { return each.login.toLower() == login || each.email.toLower() == login; });
    };
    return creationRequest(path, {{u"loginOrEmail"_s, user.login}, {u"role"_s, role}},
                           existenceCheckBy<std::vector<OrgUserReport>>(memberSearchPath(user, orgId), hasUser));
}

/// @p change with @p request as its only step.
AccessChange withWarningsOf(WriteRequest request, AccessChange change)
{
    change.warning = std::make_shared<QString>();
    request.onResponse = [warning = change.warning](const ApiResponse &response) {
        if (const auto body = JsonDocument::parse(response.body.toStdString()))
            *warning = serverText(readUserTexts(body->root(), "warnings").value(0));
        return Result<void>();
    };
    change.steps = {stepOf(std::move(request))};
    return change;
}

AccessChange changeOfMembership(const UserRow &user, const MembershipReport &now, const QString &role)
{
    const QString path = membershipPath(now.orgId, user.id);
    if (role.isEmpty()) {
        return {path,
                user.login,
                AccessTexts::tr("Remove from %1").arg(now.name),
                {stepOf(removalRequest("DELETE", path))},
                AccessTexts::tr("The account is kept, but loses its teams and permissions in this organisation."),
                path + u"/usage"_s,
                true};
    }
    if (now.role.isEmpty())
        return withWarningsOf(joinRequest(user, now.orgId, role),
                              {path, user.login, AccessTexts::tr("Add to %1 as %2").arg(now.name, roleText(role)), {}});
    return {path,
            user.login,
            AccessTexts::tr("Role in %1: %2 → %3").arg(now.name, roleText(now.role), roleText(role)),
            {comparingRole(user, now, role), stepOf(updateRequest("PATCH", path, {{u"role"_s, role}}))}};
}

AccessChange changeOfProfile(const UserRow &before, const UserRow &wanted, const Conflicts &conflicts)
{
    const QString path = u"/api/users/%1"_s.arg(before.id);
    QStringList names{wanted.login, wanted.name, wanted.email};
    names.removeAll(QString());
    AccessChange change{path, before.login, AccessTexts::tr("Change the profile: %1").arg(names.join(u", "_s)), {}};
    if (std::tie(before.login, before.name, before.email) != std::tie(wanted.login, wanted.name, wanted.email)) {
        const auto body = std::make_shared<QJsonObject>();
        change.steps.push_back(lookupStep<ProfileReport>(path, [=](const ProfileReport &stored) {
            const Conflicts::Field login{AccessTexts::tr("Login"), before.login, wanted.login, stored.login};
            const Conflicts::Field name{AccessTexts::tr("Name"), before.name, wanted.name, stored.name};
            const Conflicts::Field email{AccessTexts::tr("E-mail"), before.email, wanted.email, stored.email};
            *body = {{u"login"_s, login.toSend()}, {u"name"_s, name.toSend()}, {u"email"_s, email.toSend()}, {u"theme"_s, stored.theme}};
            return conflicts.check({login, name, email});
        }));
        change.steps.push_back([path, body] { return updateRequest("PUT", path, *body); });
    }
    if (before.isServerAdmin != wanted.isServerAdmin)
        change.steps.push_back(
            stepOf(updateRequest("PUT", adminPathOf(before.id, u"/permissions"_s), {{u"isGrafanaAdmin"_s, wanted.isServerAdmin}})));
    return change;
}

} // namespace

AccessChange userCreation(const UserRow &wanted, const QString &password, qint64 orgId, const std::vector<TeamReport> &teams,
                          const FoundId &id)
{
    const QString login = wanted.login.isEmpty() ? wanted.email : wanted.login;
    const QString lookup = u"/api/users/lookup?loginOrEmail="_s + queryValueOf(login);
    QJsonObject body{{u"login"_s, login}, {u"name"_s, wanted.name}, {u"email"_s, wanted.email}, {u"orgId"_s, orgId}};
    password.isEmpty() ? body.insert(u"withoutPassword", true) : body.insert(u"password", password);
    AccessChange change{lookup,
                        login,
                        AccessTexts::tr("Add user"),
                        {stepOf(creationRequest(u"/api/admin/users"_s, body, {lookup, [](const ApiResponse &) { return true; }})),
                         lookupStep<ProfileReport>(lookup, [id](const ProfileReport &created) {
                             *id = created.id;
                             return Result<void>();
                         })}};
    if (!wanted.role.isEmpty()) {
        change.what = AccessTexts::tr("Add user as %1").arg(roleText(wanted.role));
        change.steps.push_back(
            [id, orgId, role = wanted.role] { return updateRequest("PATCH", membershipPath(orgId, *id), {{u"role"_s, role}}); });
    }
    if (wanted.isDisabled) {
        change.what += u"; "_s + AccessTexts::tr("Disable");
        change.steps.push_back([id] { return updateRequest("POST", adminPathOf(*id, u"/disable"_s)); });
    }
    for (const TeamReport &team : teams) {
        const AccessChange joining = teamJoining(team, login, id);
        change.what += u"; "_s + joining.what;
        change.steps.insert(change.steps.end(), joining.steps.begin(), joining.steps.end());
    }
    change.inverse = [id, login] { return userDeletion({.id = *id, .login = login}); };
    return change;
}

AccessChange userEdit(const UserRow &before, const UserRow &wanted, const Conflicts &conflicts)
{
    const AccessChange change = changeOfProfile(before, wanted, conflicts);
    return change.steps.empty() ? change : change.undoneBy(changeOfProfile(wanted, before, {}));
}

AccessChange userPasswordChange(const UserRow &user, const QString &password)
{
    const QString path = adminPathOf(user.id, u"/password"_s);
    return {path, user.login, AccessTexts::tr("Set password"), {stepOf(updateRequest("PUT", path, {{u"password"_s, password}}))}};
}

MaybeChange userSwitch(const UserRow &user, bool isDisabled)
{
    if (user.isDisabled == isDisabled)
        return {};
    return switchOfUser(user, isDisabled).urgent().undoneBy(switchOfUser(user, !isDisabled).urgent());
}

AccessChange userSignOut(qint64 userId, const QString &login)
{
    const QString path = adminPathOf(userId, u"/logout"_s);
    return AccessChange{path, login, AccessTexts::tr("Sign out everywhere"), {stepOf(updateRequest("POST", path))}}.urgent();
}

AccessChange userDeletion(const UserRow &user)
{
    const QString path = adminPathOf(user.id);
    return {path,
            user.login,
            AccessTexts::tr("Delete user"),
            {stepOf(removalRequest("DELETE", path))},
            AccessTexts::tr("This cannot be undone."),
            u"/api/users/%1/usage"_s.arg(user.id),
            true};
}

MaybeChange membershipChange(const UserRow &user, const MembershipReport &now, const QString &role)
{
    if (now.role == role)
        return {};
    const AccessChange change = changeOfMembership(user, now, role);
    return role.isEmpty() || user.id == 0 ? change : change.undoneBy(changeOfMembership(user, {now.orgId, now.name, role}, now.role));
}

MaybeChange sessionRevocation(const SessionReport &session)
{
    if (session.isActive)
        return {};
    return AccessChange{
        u"session %1"_s.arg(session.id),
        session.login,
        AccessTexts::tr("Revoke the session of %1 at %2").arg(sessionClientText(session), session.clientIp),
        {stepOf(removalRequest("POST", adminPathOf(session.userId, u"/revoke-auth-token"_s), {{u"authTokenId"_s, session.id}}))}}
        .urgent();
}

AccessChange userInvitation(const QString &address, const QString &name, const QString &role, bool sendsMail)
{
    const QString path = u"/api/org/invites"_s, found = path + u"?query="_s + queryValueOf(address);
    const auto hasIt = [address](const std::vector<InvitationReport> &waiting) {
        return std::ranges::find(waiting, address, &InvitationReport::email) != waiting.end();
    };
    const QJsonObject body{{u"loginOrEmail"_s, address}, {u"name"_s, name}, {u"role"_s, role}, {u"sendEmail"_s, sendsMail}};
    return withWarningsOf(creationRequest(path, body, existenceCheckBy<std::vector<InvitationReport>>(found, hasIt)),
                          {found, address, AccessTexts::tr("Invite as %1").arg(roleText(role)), {}});
}

AccessChange invitationRevocation(const InvitationReport &invitation)
{
    const QString path = u"/api/org/invites/%1/revoke"_s.arg(queryValueOf(invitation.code));
    return AccessChange{path, invitation.email, AccessTexts::tr("Revoke invitation"), {stepOf(removalRequest("DELETE", path))}}.urgent();
}

} // namespace mdash::console
