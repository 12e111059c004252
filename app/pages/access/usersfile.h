#pragma once

#include "base/error.h"
#include "models/peoplerows.h"

#include <optional>

namespace mdash::console {

/// One line of a user import file. Empty fields are unspecified.
struct ListedUser
{
    int line = 0;
    QString login, name, email, role, password;
    QStringList teams;
    std::optional<bool> isDisabled;
};

struct UsersFile
{
    std::vector<ListedUser> users;
    QStringList ignoredColumns;
};

/// Reads a CSV file written by hand or by a spreadsheet. The error message names the file, the line and the value.
[[nodiscard]] Result<UsersFile> readUsersFile(const QString &path);
/// Returns UTF-8 with a byte order mark. The text is English regardless of the UI language.
[[nodiscard]] QByteArray usersCsvOf(const std::vector<UserRow> &people);

} // namespace mdash::console
