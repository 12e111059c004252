#pragma once

#include "features/identity/people/user.h"
#include "platform/storage/database.h"

#include <map>

namespace mdash {

/// Who changes a login or an e-mail address.
enum class NameAuthor {
    Administrator, // confirms both, even if they stay the same
    Provider, // a sign-in method, which confirms those that it changes
    Self, // a new name is unconfirmed
};

/// Rows of user_identifier: the logins and e-mail addresses in lower case, which share one namespace.
///
/// An unconfirmed name serves its user for signing in, but proves nothing. It matches no invitation and no outside identity, and the user
/// loses it to anyone who gets it from an administrator or a provider. All writes belong in the caller's transaction.
class IdentifiersStore
{
public:
    explicit IdentifiersStore(Database &database) : m_database(database) {}

    /// Gives @p user the names of @p profile instead of their present ones. Fails with Conflict if one is another user's.
    Result<void> replace(const User &user, const UserProfile &profile, NameAuthor author);
    [[nodiscard]] Result<QStringList> unconfirmedOf(UserId id);

    /// Makes @p codeHash the only code that confirms the address.
    Result<void> setCode(const User &user, const QString &codeHash);
    /// False if no name of the user has that code.
    Result<bool> confirmByCode(UserId id, const QString &codeHash);
    Result<void> confirmAddress(const User &user);

private:
    /// For each name, the confirmed one that it replaced; nullopt if it is confirmed itself.
    using Names = std::map<QString, std::optional<QString>>;

    Result<Names> namesOf(UserId id);
    /// Takes an unconfirmed @p name from its user, who gets the previous one back unless that is taken or among @p wanted.
    Result<void> release(const QString &name, const Names &wanted, bool sparesLogin);
    Result<void> insert(UserId id, const QString &name, const std::optional<QString> &replaced);

    Database &m_database;
};

} // namespace mdash
