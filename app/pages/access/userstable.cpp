#include "pages/access/userstable.h"

#include "base/csvreader.h"
#include "base/csvtext.h"
#include "base/textfile.h"
#include "base/try.h"
#include "pages/access/accesschange.h"
#include "pages/access/accesstexts.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

constexpr std::size_t maxListedUsers = 50'000;
constexpr int maxLinesAboveHeader = 30, maxUserColumns = 1'000;

struct UserFieldNames
{
    UserField field;
    const char *title;
    const char *headings; // the best match first
};

constexpr UserFieldNames userFieldNames[] = {
    {UserField::Login, QT_TRANSLATE_NOOP("AccessTexts", "Login"),
     "login loginname username samaccountname user benutzer benutzername anmeldename 用户名 登录名 userprincipalname"},
    {UserField::Email, QT_TRANSLATE_NOOP("AccessTexts", "E-mail"), "email mail emailaddress workemail emailadresse 邮箱 电子邮件"},
    {UserField::Name, QT_TRANSLATE_NOOP("AccessTexts", "Full name"), "fullname displayname anzeigename name 姓名 名称"},
    {UserField::FirstName, QT_TRANSLATE_NOOP("AccessTexts", "First name"), "firstname givenname forename vorname 名 名字"},
    {UserField::LastName, QT_TRANSLATE_NOOP("AccessTexts", "Last name"), "lastname surname familyname sn nachname familienname 姓 姓氏"},
    {UserField::Role, QT_TRANSLATE_NOOP("AccessTexts", "Role"), "role orgrole rolle 角色"},
    {UserField::Teams, QT_TRANSLATE_NOOP("AccessTexts", "Teams"), "teams team 团队"},
    {UserField::Password, QT_TRANSLATE_NOOP("AccessTexts", "Password"), "password passwort kennwort 密码"},
    {UserField::State, QT_TRANSLATE_NOOP("AccessTexts", "Is active"), "active enabled accountenabled aktiv status state zustand 状态"},
    {UserField::Disabled, QT_TRANSLATE_NOOP("AccessTexts", "Is disabled"), "disabled isdisabled"}};

QString foldedWord(const QString &text)
{
    return text.toCaseFolded().removeIf([](QChar character) { return !character.isLetterOrNumber(); });
}

ColumnMapping mappingOfHeader(QStringList headings)
{
    for (QString &heading : headings)
        heading = foldedWord(heading.section(u'[', 0, 0)); // as in `First Name [Required]`
    ColumnMapping mapping;
    for (const UserFieldNames &names : userFieldNames) {
        const QStringList known = QString::fromUtf8(names.headings).split(u' ');
        if (const auto found = std::ranges::find_first_of(known, headings); found != known.end())
            mapping[names.field] = headings.indexOf(*found);
    }
    // In `Name;Vorname`, the name is the last name.
    if (mapping.contains(UserField::FirstName) && !mapping.contains(UserField::LastName) &&
        headings.value(mapping.value(UserField::Name, -1)) == "name"_L1)
        mapping.insert(UserField::LastName, mapping.take(UserField::Name));
    return mapping;
}

/// A single word such as `active` can also be a value, so it does not count.
qsizetype knownHeadingsIn(const QStringList &cells)
{
    const ColumnMapping mapping = mappingOfHeader(cells);
    return mapping.size() > 1 || mapping.contains(UserField::Login) || mapping.contains(UserField::Email) ? mapping.size() : 0;
}

Result<std::vector<CsvLine>> csvLinesOf(const std::string &text)
{
    CsvReader reader(text, {.candidates = ",;\t|"});
    std::vector<CsvLine> lines;
    while (true) {
        const CsvRecord record = TRY(reader.next());
        if (record.cells.empty())
            return lines;
        CsvLine line{record.line, {}};
        for (const std::string &cell : record.cells)
            line.cells.append(withFormulasAgain(QString::fromStdString(cell).remove(QChar::Null).trimmed()));
        if (!line.cells.join(QString()).isEmpty())
            lines.push_back(std::move(line));
    }
}

/// The number of the line with the most known headings. Without any, it is the widest line up to the first e-mail address.
int firstLineOfUsers(const std::vector<CsvLine> &lines)
{
    int best = 0;
    qsizetype mostHeadings = 0, mostCells = 0;
    bool isBelowUser = false;
    for (const CsvLine &line : std::span(lines).first(std::min<std::size_t>(lines.size(), maxLinesAboveHeader))) {
        const bool isUser = std::ranges::any_of(line.cells, isEmailAddress);
        const qsizetype headings = isUser ? 0 : knownHeadingsIn(line.cells), cells = line.cells.size() - line.cells.count(QString());
        const bool isBetter = headings > mostHeadings || (mostHeadings == 0 && cells > mostCells);
        if (isBetter && (!isBelowUser || headings > 1))
            std::tie(best, mostHeadings, mostCells) = std::tuple(line.number, headings, cells);
        isBelowUser |= isUser;
    }
    return best;
}

Result<UsersTable> usersTableOf(const std::string &text)
{
    UsersTable table;
    table.lines = TRY(csvLinesOf(text));
    std::erase_if(table.lines, [start = firstLineOfUsers(table.lines)](const CsvLine &line) {
        return line.number < start || (line.number > start && line.cells.front().startsWith(u'#'));
    });
    if (table.lines.empty())
        return fail(ErrorCode::InvalidInput, AccessTexts::tr("The file is empty."));
    const QStringList &first = table.lines.front().cells;
    if (first.size() > maxUserColumns)
        return fail(ErrorCode::TooLarge, AccessTexts::tr("Expected at most %1 columns.").arg(maxUserColumns));
    const auto address = std::ranges::find_if(first, isEmailAddress);
    table.hasHeader = address == first.end();
    table.mapping = table.hasHeader ? mappingOfHeader(first) : ColumnMapping{{UserField::Email, address - first.begin()}};
    if (table.lines.size() > maxListedUsers + table.hasHeader)
        return fail(ErrorCode::TooLarge, AccessTexts::tr("Expected at most %1 users.").arg(maxListedUsers));
    return table;
}

} // namespace

Result<UsersTable> readUsersTable(const QString &path, const QString &encoding)
{
    const std::string text = TRY(readTextFile(path, 8, encoding.toStdString()));
    return usersTableOf(text).map_error([&path](Error error) {
        error.detail = AccessTexts::tr("%1: %2").arg(path, error.detail);
        return error;
    });
}

QStringList columnNamesOf(const UsersTable &table)
{
    QStringList names;
    for (const QString &cell : table.lines.front().cells)
        names.append(table.hasHeader && !cell.isEmpty() ? cell.simplified().left(60) : AccessTexts::tr("Column %1").arg(names.size() + 1));
    return names;
}

std::vector<UserField> userFields()
{
    std::vector<UserField> fields;
    for (const UserFieldNames &names : userFieldNames)
        fields.push_back(names.field);
    return fields;
}

QString userFieldText(UserField field)
{
    return AccessTexts::tr(std::ranges::find(userFieldNames, field, &UserFieldNames::field)->title);
}

bool isAmongWords(const QString &text, const QString &words)
{
    return words.split(u' ').contains(foldedWord(text), Qt::CaseInsensitive);
}

} // namespace mdash::console
