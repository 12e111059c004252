#include "features/identity/users/resetpassword.h"

#include "base/try.h"
#include "platform/crypto/passwordhasher.h"
#include "platform/storage/dialect.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

Result<User> wantedUser(UsersService &users, const QString &login)
{
    if (!login.isEmpty())
        return users.findByIdentifier(login);
    const auto all = TRY(users.list({}));
    const auto admin = std::find_if(all.rows.begin(), all.rows.end(), [](const User &user) { return user.isAdmin; });
    if (admin == all.rows.end())
        return fail(ErrorCode::NotFound, u"there is no server administrator; name a user with --login"_s);
    return *admin;
}

} // namespace

Result<QString> resetPassword(Database &database, const SignInPolicy &policy, const NewUserPolicy &passwords, const QString &login,
                              const Secret &password)
{
    CurrentSignInPolicy current;
    current.set(policy);
    const auto linksTable =
        TRY(database.selectOne(database.dialect().tableExists(), {u"user_identity"_s}, [](const Row &) { return true; }));
    UsersStore usersStore(database, nullptr, linksTable ? &current : nullptr);
    OrganisationsStore organisations(database);
    MembersStore members(database);
    UsersService users(usersStore, organisations, members, passwords);
    TRY(users.checkPassword(password, u"the password is too short: expected at least 4 characters"_s));
    const auto user = TRY(wantedUser(users, login));
    PasswordHasher hasher(Argon2Cost::forMemory(0)); // minimum cost; the next login rehashes at its node's cost
    const auto hash = TRY(hasher.hash(password).result());
    return users.setPassword(user.id, hash, {}).map([&] { return user.login; });
}

} // namespace mdash
