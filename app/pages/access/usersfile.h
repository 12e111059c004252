#pragma once

#include "base/error.h"
#include "models/peoplerows.h"

#include <optional>

namespace mdash::console {

/// A line of a file of users; what is empty is not said.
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

/// Reads CSV as people and spreadsheets save it. Fails with a sentence that names the file, the line and the value.
[[nodiscard]] Result<UsersFile> readUsersFile(const QString &path);
/// UTF-8 with a byte order mark, in English whatever the language.
[[nodiscard]] QByteArray usersCsvOf(const std::vector<Person> &people);

} // namespace mdash::console
