#include "features/identity/sessions/createsignincode.h"

#include "base/try.h"
#include "features/identity/sessions/administratorsstore.h"
#include "features/identity/sessions/signincodesstore.h"
#include "features/identity/users/usersservice.h"
#include "platform/storage/migrator.h"
#include "platform/storage/schemastore.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// Adds a number to a login that is taken. Its owner is not promoted, because users can choose their login at some providers.
Result<OperatorSignInCode> codeOfNewAdministrator(Database &database, const QString &login)
{
    constexpr int maxAttempts = 100;
    const auto organisations = TRY(OrganisationsStore(database).list({.limit = 1}));
    if (organisations.empty())
        return fail(ErrorCode::NotFound, u"the database has no organisation yet: start a node on it first"_s);
    for (int attempt = 1;; ++attempt) {
        const QString name = attempt == 1 ? login : u"%1-%2"_s.arg(login, QString::number(attempt));
        const UserProfile profile = TRY(UsersService::checkedProfile({.login = name, .name = name}));
        const auto id = UsersStore(database).insert({profile, {}, organisations.front().id, OrgRole::Admin, true});
        if (id)
            return SignInCodesStore(database).create(*id).map([&](const Secret &code) { return OperatorSignInCode{code, profile.login}; });
        if (id.error().code != ErrorCode::Conflict || attempt == maxAttempts)
            return tl::unexpected(id.error());
    }
}

} // namespace

Result<User> userForSignInCode(Database &database, const QString &login)
{
    const UserId administrator = TRY(AdministratorsStore(database).first());
    UsersStore users(database);
    const auto user = TRY(login.isEmpty() ? users.find(administrator) : users.findByIdentifier(login));
    if (!user)
        return fail(ErrorCode::NotFound, u"user not found"_s);
    if (user->isDisabled)
        return fail(ErrorCode::Conflict, u"%1 is disabled and cannot sign in"_s.arg(user->login));
    return *user;
}

Result<OperatorSignInCode> createSignInCode(Database &database, const QString &login, const QString &defaultLogin)
{
    const auto schema = TRY(SchemaStore(database).state());
    if (schema.expanded < schemaRelease)
        return fail(ErrorCode::Conflict,
                    u"the database schema is from release %1, but this program is release %2: start a node of this release first"_s
                        .arg(schema.expanded)
                        .arg(schemaRelease));
    const UserId administrator = TRY(AdministratorsStore(database).first());
    const auto user = userForSignInCode(database, login);
    if (!user && user.error().code == ErrorCode::NotFound && !administrator.isSet())
        return codeOfNewAdministrator(database, login.isEmpty() ? defaultLogin : login);
    if (!user)
        return tl::unexpected(user.error());
    return SignInCodesStore(database).create(user->id).map([](const Secret &code) { return OperatorSignInCode{code}; });
}

} // namespace mdash
