#include "features/identity/users/usersservice.h"

#include "base/badrequest.h"
#include "base/try.h"
#include "platform/net/mailmessage.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr qsizetype longestUserName = 190;
constexpr qsizetype shortestPassword = 4;
constexpr qsizetype longestPassword = 1'024;

tl::unexpected<Error> noSuchUser()
{
    return fail(ErrorCode::NotFound, userText("quotas.userNotFound", u"user not found"_s));
}

tl::unexpected<Error> nameTaken(const UserProfile &profile)
{
    return fail(ErrorCode::PreconditionFailed,
                userText("users.exists", u"User with email '%1' or username '%2' already exists"_s, profile.email, profile.login));
}

Result<User> foundUser(const std::optional<User> &user)
{
    if (!user)
        return noSuchUser();
    return *user;
}

Result<void> changedOrNot(bool found)
{
    if (!found)
        return noSuchUser();
    return {};
}

Result<void> outcome(UsersStore::Change change, const UserText &refusal)
{
    switch (change) {
    case UsersStore::Change::Done: return {};
    case UsersStore::Change::NoUser: return noSuchUser();
    case UsersStore::Change::LastAdministrator: return fail(ErrorCode::InvalidInput, refusal);
    }
    return {};
}

QString providersOfUser(const User &user)
{
    return authLabelsOf(user.external.methods).join(u", "_s);
}

/// Grafana's rule.
bool isStrongPassword(const QString &password)
{
    constexpr qsizetype shortest = 12;
    const QList<uint> characters = password.toUcs4();
    const auto has = [&](bool (*isOfKind)(char32_t)) { return std::ranges::any_of(characters, isOfKind); };
    return characters.size() >= shortest && has(QChar::isUpper) && has(QChar::isLower) && has(QChar::isNumber) &&
           has([](char32_t each) { return !QChar::isLetterOrNumber(each); });
}

} // namespace

Result<User> UsersService::find(UserId id)
{
    return m_users.find(id).and_then(foundUser);
}

Result<User> UsersService::findByIdentifier(const QString &loginOrEmail)
{
    return m_users.findByIdentifier(loginOrEmail).and_then(foundUser);
}

Result<QStringList> UsersService::unconfirmedFieldsOf(const User &user)
{
    const QStringList names = TRY(m_users.unconfirmedNamesOf(user.id));
    QStringList fields;
    if (names.contains(user.login.toLower()))
        fields.append(u"login"_s);
    if (names.contains(user.email.toLower()))
        fields.append(u"email"_s);
    return fields;
}

Result<UserProfile> UsersService::checkedProfile(UserProfile profile)
{
    profile.login = profile.login.trimmed();
    profile.email = profile.email.trimmed();
    if (profile.login.isEmpty() && profile.email.isEmpty())
        return fail(ErrorCode::InvalidInput,
                    userText("users.loginOrEmailRequired", u"Validation error, need to specify either username or email"_s));
    if (profile.login.isEmpty())
        profile.login = profile.email;
    const std::pair<QString, qsizetype> lengths[] = {
        {u"login"_s, profile.login.size()}, {u"email"_s, profile.email.size()}, {u"name"_s, profile.name.size()}};
    for (const auto &[field, length] : lengths) {
        if (length > longestUserName)
            return fail(ErrorCode::InvalidInput,
                        userText("orgs.fieldTooLong", u"%1 must have at most %2 characters"_s, field, longestUserName));
    }
    static const QStringList themes{u""_s, u"light"_s, u"dark"_s, u"system"_s, u"contrast"_s};
    if (!themes.contains(profile.theme))
        return fail(ErrorCode::InvalidInput, userText("preferences.invalidTheme", u"Invalid theme"_s));
    return profile;
}

Result<void> UsersService::checkPassword(const Secret &password, const UserText &refusal) const
{
    const QByteArray &bytes = password.reveal();
    if (bytes.size() > longestPassword)
        return fail(ErrorCode::InvalidInput, userText("users.passwordTooLong", u"the password has %1 bytes: at most %2 are accepted"_s,
                                                      bytes.size(), longestPassword));
    if (m_policy.requiresStrongPasswords && !isStrongPassword(QString::fromUtf8(bytes)))
        return fail(
            ErrorCode::InvalidInput,
            userText(
                "users.passwordPolicy",
                u"The password policy requires at least 12 characters, with an upper-case letter, a lower-case letter, a digit and a symbol"_s),
            u"password.password-policy-infringe"_s);
    if (QString::fromUtf8(bytes).size() < shortestPassword)
        return refuse(refusal, userText("validation.tooShort", u"expected at least %1 characters"_s, shortestPassword));
    return {};
}

/// An organisation of the user's own. Who cannot be made is refused before it is, for it would stay.
Result<UsersService::Place> UsersService::ownPlace(const UserProfile &profile)
{
    for (const QString &name : {profile.login, profile.email}) {
        const auto other = name.isEmpty() ? Result<std::optional<User>>() : m_users.findByConfirmedName(name);
        if (!other)
            return tl::unexpected(other.error());
        if (*other)
            return nameTaken(profile);
    }
    const auto id = m_organisations.insert(profile.login, UserId{});
    if (!id && id.error().code == ErrorCode::Conflict)
        return fail(ErrorCode::Conflict,
                    userText("users.personalOrgExists",
                             u"an organization named \"%1\" already exists, so one cannot be created for the user"_s, profile.login));
    return id.map([](OrgId made) { return Place{made, OrgRole::Admin}; });
}

Result<UsersService::Place> UsersService::placeFor(OrgId wanted, const UserProfile &profile)
{
    if (!wanted.isSet() && !m_policy.autoAssignOrg)
        return ownPlace(profile);
    const OrgId orgId = wanted.isSet() ? wanted : m_policy.autoAssignOrgId;
    return m_organisations.find(orgId).and_then([&](const std::optional<Organisation> &found) -> Result<Place> {
        if (!found)
            return fail(ErrorCode::InvalidInput, userText("users.orgNotFound", u"organization not found"_s));
        return Place{orgId, m_policy.autoAssignRole};
    });
}

Result<User> UsersService::create(const UserProfile &profile, const QString &passwordHash, OrgId orgId, std::optional<OrgRole> role,
                                  const std::function<Result<void>()> &takeInvitation)
{
    const auto place = placeFor(orgId, profile);
    if (!place)
        return tl::unexpected(place.error());
    const auto id =
        m_users.insert({profile, passwordHash, place->orgId, role.value_or(place->role), false, bool(takeInvitation), takeInvitation});
    if (!id && id.error().code == ErrorCode::Conflict)
        return nameTaken(profile);
    return id.and_then([this](UserId made) { return find(made); });
}

Result<void> UsersService::requireLocalPassword(UserId id)
{
    const User user = TRY(find(id));
    if (user.external.isExternal)
        return fail(ErrorCode::Forbidden,
                    userText("users.externalPassword", u"%1 signs in with %2 and cannot have a local password"_s, user.login,
                             providersOfUser(user)),
                    u"user.external"_s);
    return {};
}

Result<void> UsersService::setProfile(UserId id, const UserProfile &profile, NameAuthor author)
{
    const User user = TRY(find(id));
    if (user.external.isExternal && (profile.login != user.login || profile.email != user.email))
        return fail(ErrorCode::Forbidden,
                    userText("users.externalProfile", u"The login and e-mail address of %1 come from %2: change them there"_s, user.login,
                             providersOfUser(user)),
                    u"user.external"_s);
    if (author == NameAuthor::Self && !profile.email.isEmpty() && profile.email != user.email && !mailAddressOf(profile.email))
        return fail(ErrorCode::InvalidInput,
                    userText("users.invalidEmail", u"Expected an e-mail address such as ana@example.org, got \"%1\""_s, profile.email));
    const auto changed = m_users.setProfile(id, profile, author);
    if (!changed && changed.error().code == ErrorCode::Conflict)
        return fail(ErrorCode::Conflict, userText("users.loginConflict", u"Update would result in user login conflict"_s));
    return changed.and_then(changedOrNot);
}

Result<void> UsersService::setPassword(UserId id, const QString &hash, SessionId kept)
{
    TRY(requireLocalPassword(id));
    return m_users.setPassword(id, hash, kept).and_then(changedOrNot);
}

Result<void> UsersService::setHelpFlags(UserId id, qint64 flags)
{
    return m_users.setHelpFlags(id, flags).and_then(changedOrNot);
}

Result<void> UsersService::setActiveOrg(UserId id, OrgId orgId)
{
    const auto role = m_members.roleOf(orgId, id);
    if (!role)
        return tl::unexpected(role.error());
    if (!*role)
        return fail(ErrorCode::Unauthenticated, userText("users.invalidOrg", u"Not a valid organization"_s));
    return m_users.setActiveOrg(id, orgId).and_then(changedOrNot);
}

Result<void> UsersService::setAdmin(UserId id, bool isAdmin)
{
    const User user = TRY(find(id));
    if (user.external.syncsServerAdmin && isAdmin != user.isAdmin)
        return fail(ErrorCode::Forbidden,
                    userText("users.externalAdmin", u"The server administrator role of %1 is synchronised from %2: change it there"_s,
                             user.login, providersOfUser(user)),
                    u"user.adminExternallySynced"_s);
    return m_users.setAdmin(id, isAdmin).and_then([](UsersStore::Change change) {
        return outcome(change, userText("users.lastAdminDemotion", u"cannot remove last grafana admin"_s));
    });
}

Result<void> UsersService::setDisabled(UserId id, bool isDisabled)
{
    return m_users.setDisabled(id, isDisabled).and_then([](UsersStore::Change change) {
        return outcome(change, userText("users.lastAdminDisable", u"cannot disable last server administrator"_s));
    });
}

Result<void> UsersService::remove(UserId id)
{
    return m_users.remove(id).and_then([](UsersStore::Change change) {
        return outcome(change, userText("users.lastAdminDelete", u"cannot delete last server administrator"_s));
    });
}

} // namespace mdash
