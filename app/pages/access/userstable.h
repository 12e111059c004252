#pragma once

#include "base/error.h"

#include <QMap>
#include <QStringList>

namespace mdash::console {

enum class UserField { Login, Email, Name, FirstName, LastName, Role, Teams, Password, State, Disabled };

/// The zero-based column that each field is read from. Fields that are missing are not imported.
using ColumnMapping = QMap<UserField, qsizetype>;

struct CsvLine
{
    int number = 0; // 1-based line in the file where the record starts
    QStringList cells; // trimmed of surrounding whitespace
};

/// The cells of a user import file, before they are interpreted.
struct UsersTable
{
    std::vector<CsvLine> lines; // without titles and comments; never empty
    bool hasHeader = true; // the first line has the names of the columns
    ColumnMapping mapping;
};

/// Reads a CSV file written by hand or by a spreadsheet, and proposes a mapping. The error message names the file.
[[nodiscard]] Result<UsersTable> readUsersTable(const QString &path, const QString &encoding = {});
/// Columns without a heading are numbered.
[[nodiscard]] QStringList columnNamesOf(const UsersTable &table);
[[nodiscard]] std::vector<UserField> userFields();
[[nodiscard]] QString userFieldText(UserField field);
/// Whether @p text is one of the space-separated @p words, ignoring case, spaces and punctuation.
[[nodiscard]] bool isAmongWords(const QString &text, const QString &words);

} // namespace mdash::console
