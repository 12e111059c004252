#include "features/users/resetpassword.h"

#include "features/users/usersservice.h"
#include "platform/crypto/passwordhasher.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

Result<User> wantedUser(UsersService &users, const QString &login)
{
    if (!login.isEmpty())
        return users.findByIdentifier(login);
    const auto all = users.list({});
    if (!all)
        return tl::unexpected(all.error());
    const auto admin = std::find_if(all->rows.begin(), all->rows.end(), [](const User &user) { return user.isAdmin; });
    if (admin == all->rows.end())
        return fail(ErrorCode::NotFound, u"there is no server administrator; name a user with --login"_s);
    return *admin;
}

} // namespace

Result<User> userOrAdministrator(Database &database, const QString &login)
{
    UsersStore usersStore(database);
    OrganisationsStore organisations(database);
    MembersStore members(database);
    UsersService users(usersStore, organisations, members, {});
    return wantedUser(users, login);
}

Result<QString> resetPassword(Database &database, const QString &login, const Secret &password)
{
    if (auto good = UsersService::checkPassword(password, u"the password is too short: expected at least 4 characters"_s); !good)
        return tl::unexpected(good.error());
    UsersStore usersStore(database);
    OrganisationsStore organisations(database);
    MembersStore members(database);
    UsersService users(usersStore, organisations, members, {});
    const auto user = wantedUser(users, login);
    if (!user)
        return tl::unexpected(user.error());
    PasswordHasher hasher(Argon2Cost::forMemory(0)); // the floor; the next login hashes anew at the cost of its node
    const auto hash = hasher.hash(password).result();
    if (!hash)
        return tl::unexpected(hash.error());
    return users.setPassword(user->id, *hash, {}).map([&] { return user->login; });
}

} // namespace mdash
