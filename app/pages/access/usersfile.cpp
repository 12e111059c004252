#include "pages/access/usersfile.h"

#include "base/csvtext.h"
#include "pages/access/accesstexts.h"

#include <QHash>
#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

QString unexpectedUserCell(UserField field, const QString &cell, const QString &expected)
{
    return AccessTexts::tr("%1: expected one of %3, found “%2”.").arg(userFieldText(field), cell.left(80), expected);
}

void takeUserRole(ListedUser &user, const QString &cell)
{
    for (const QString &words :
         {u"Viewer betrachter 查看者"_s, u"Editor bearbeiter 编辑者"_s, u"Admin administrator 管理员"_s, u"None norole"_s}) {
        if (isAmongWords(cell, words))
            user.role = words.section(u' ', 0, 0);
    }
    if (user.role.isEmpty() && !cell.isEmpty())
        user.problem = unexpectedUserCell(UserField::Role, cell, organisationRoles().join(u", "_s));
}

void takeUserState(ListedUser &user, UserField field, const QString &cell)
{
    if (cell.isEmpty())
        return;
    if (isAmongWords(cell, u"disabled inactive suspended deaktiviert inaktiv gesperrt 已禁用"_s))
        user.isDisabled = true;
    else if (isAmongWords(cell, u"active enabled aktiv 启用"_s))
        user.isDisabled = false;
    else if (isAmongWords(cell, u"yes y true 1 x ja wahr 是"_s))
        user.isDisabled = field == UserField::Disabled;
    else if (isAmongWords(cell, u"no n false 0 nein falsch 否"_s))
        user.isDisabled = field != UserField::Disabled;
    else
        user.problem = unexpectedUserCell(field, cell, u"active, disabled, true, false"_s);
}

/// A Chinese name has the last name first, and no space.
QString joinedName(const QString &first, const QString &last)
{
    const QString chinese = last + first;
    const bool isChinese = std::ranges::all_of(chinese, [](QChar character) { return character.script() == QChar::Script_Han; });
    return isChinese ? chinese : u"%1 %2"_s.arg(first, last).trimmed();
}

ListedUser listedUserOf(const CsvLine &line, const UsersTable &table)
{
    static const QRegularExpression teamSeparator(u"\\s*[,;|\\n]\\s*"_s);
    const auto cell = [&](UserField field) { return line.cells.value(table.mapping.value(field, -1)); };
    ListedUser user{.line = line.number,
                    .login = cell(UserField::Login),
                    .name = cell(UserField::Name),
                    .email = cell(UserField::Email),
                    .password = cell(UserField::Password),
                    .teams = cell(UserField::Teams).split(teamSeparator, Qt::SkipEmptyParts)};
    if (user.name.isEmpty())
        user.name = joinedName(cell(UserField::FirstName), cell(UserField::LastName));
    takeUserRole(user, cell(UserField::Role));
    for (const UserField field : {UserField::State, UserField::Disabled})
        takeUserState(user, field, cell(field));
    const qsizetype columns = table.lines.front().cells.size();
    if (!line.cells.mid(columns).join(QString()).isEmpty() || (line.cells.size() == 1 && columns > 1))
        user.problem = AccessTexts::tr("Expected %2 columns, found %1.").arg(line.cells.size()).arg(columns);
    else if (user.login.isEmpty() && user.email.isEmpty())
        user.problem = AccessTexts::tr("Expected a login or an e-mail address.");
    return user;
}

} // namespace

std::vector<ListedUser> listedUsersOf(const UsersTable &table)
{
    std::vector<ListedUser> users;
    QHash<QString, int> firstLines; // by login and by address, because either signs a user in
    for (const CsvLine &line : table.lines) {
        if (table.hasHeader && line.cells == table.lines.front().cells)
            continue;
        ListedUser &user = users.emplace_back(listedUserOf(line, table));
        for (const QString &name : {user.email.toLower(), user.login.toLower()}) {
            const int first = firstLines.value(name, line.number);
            firstLines.insert(name, first);
            if (!name.isEmpty() && first != line.number)
                user.problem = AccessTexts::tr("%1 is already on line %2.").arg(name, QString::number(first));
        }
    }
    return users;
}

bool hasSignedIn(const UserRow &user)
{
    return lastSeenCell(user.lastSeenAt) != lastSeenCell({});
}

QByteArray usersCsvOf(const std::vector<UserRow> &people)
{
    QString text = u"\uFEFFlogin,name,email,role,state,serverAdmin,lastSeen\r\n"_s;
    for (const UserRow &user : people) {
        text += csvRowText({user.login, user.name, user.email, user.role, user.isDisabled ? u"disabled"_s : u"active"_s,
                            user.isServerAdmin ? u"true"_s : u"false"_s, hasSignedIn(user) ? user.lastSeenAt : QString()});
    }
    return text.toUtf8();
}

} // namespace mdash::console
