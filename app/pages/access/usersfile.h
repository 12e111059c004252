#pragma once

#include "models/peoplerows.h"
#include "pages/access/userstable.h"

#include <optional>

namespace mdash::console {

/// One line of a user import file. Empty fields are unspecified.
struct ListedUser
{
    int line = 0;
    QString login, name, email, role, password;
    QStringList teams;
    std::optional<bool> isDisabled;
    QString problem; // why the line cannot be imported
};

/// Interprets each line of @p table with its mapping.
[[nodiscard]] std::vector<ListedUser> listedUsersOf(const UsersTable &table);
[[nodiscard]] bool hasSignedIn(const UserRow &user);
/// Returns UTF-8 with a byte order mark. The text is English regardless of the UI language.
[[nodiscard]] QByteArray usersCsvOf(const std::vector<UserRow> &people);

} // namespace mdash::console
