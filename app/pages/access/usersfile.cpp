#include "pages/access/usersfile.h"

#include "base/csvtext.h"
#include "base/textfile.h"
#include "base/try.h"
#include "pages/access/accesstexts.h"
#include "pages/access/csvtable.h"

#include <QHash>
#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

constexpr std::size_t maxListedUsers = 50'000;
constexpr int maxLinesAboveHeader = 30, maxHeaderLength = 10'000;

/// Case-folds @p text and removes spaces and punctuation.
QString foldedWord(const QString &text)
{
    return text.toCaseFolded().removeIf([](QChar character) { return !character.isLetterOrNumber(); });
}

/// Returns the first word of the synonym group that contains @p text, or an empty string if no group does.
QString wordAmong(const QString &text, const QStringList &groups)
{
    const QString folded = foldedWord(text);
    for (const QString &group : groups) {
        if (group.split(u' ').contains(folded, Qt::CaseInsensitive))
            return group.section(u' ', 0, 0);
    }
    return {};
}

QString fieldWithHeading(const QString &heading)
{
    return wordAmong(heading,
                     {u"login loginname username user benutzer benutzername anmeldename 用户名 登录名"_s,
                      u"name fullname displayname anzeigename 姓名 名称"_s, u"email mail emailaddress emailadresse 邮箱 电子邮件"_s,
                      u"role orgrole rolle 角色"_s, u"password passwort kennwort 密码"_s, u"teams team 团队"_s,
                      u"state status zustand 状态"_s, u"disabled isdisabled"_s, u"active enabled"_s, u"exported serveradmin lastseen"_s});
}

QStringList fieldsOfHeader(const CsvLine &line)
{
    QStringList fields;
    for (const QString &heading : line.cells)
        fields.append(fieldWithHeading(heading));
    return fields;
}

struct UsersHeader
{
    QChar separator;
    CsvLine line;
    qsizetype known = 0; // number of recognised columns
};

/// Finds the line near the top with the most recognised column names, trying each separator.
UsersHeader findUsersHeader(const QString &text)
{
    UsersHeader best;
    int number = 0;
    for (const QStringView row : text.tokenize(u'\n')) {
        if (++number > maxLinesAboveHeader)
            break;
        for (const QChar separator : u",;\t|"_s) {
            const auto lines = csvLinesOf(row.left(maxHeaderLength), separator);
            const CsvLine line{number, lines && !lines->empty() ? lines->front().cells : QStringList()};
            const QStringList fields = fieldsOfHeader(line);
            const qsizetype known = fields.size() - fields.count(QString());
            if ((fields.contains("login"_L1) || fields.contains("email"_L1)) && known > best.known)
                best = {separator, line, known};
        }
    }
    return best;
}

tl::unexpected<Error> rejectedLine(int line, const QString &problem)
{
    return fail(ErrorCode::InvalidInput, AccessTexts::tr("Line %1: %2").arg(QString::number(line), problem));
}

Result<void> takeUserState(ListedUser &user, const QString &field, const QString &cell)
{
    const bool isState = field == "state"_L1;
    const QString word = isState ? wordAmong(cell, {u"disabled inactive deaktiviert gesperrt 已禁用"_s, u"active enabled aktiv 启用"_s})
                                 : wordAmong(cell, {u"yes y true 1 x ja wahr 是"_s, u"no n false 0 nein falsch 否"_s});
    if (word.isEmpty())
        return rejectedLine(
            user.line, AccessTexts::tr("%1 is “%2”, expected %3.").arg(field, cell, isState ? u"active, disabled"_s : u"true, false"_s));
    user.isDisabled = isState ? word == "disabled"_L1 : (word == "yes"_L1) == (field == "disabled"_L1);
    return {};
}

Result<void> takeUserCell(ListedUser &user, const QString &field, const QString &cell)
{
    static const QHash<QString, QString ListedUser::*> texts{{u"login"_s, &ListedUser::login},
                                                             {u"name"_s, &ListedUser::name},
                                                             {u"email"_s, &ListedUser::email},
                                                             {u"password"_s, &ListedUser::password}};
    if (const auto text = texts.constFind(field); text != texts.cend()) {
        user.**text = cell;
    } else if (field == "role"_L1) {
        user.role = wordAmong(
            cell, {u"Viewer betrachter 查看者"_s, u"Editor bearbeiter 编辑者"_s, u"Admin administrator 管理员"_s, u"None norole"_s});
        if (user.role.isEmpty())
            return rejectedLine(user.line, AccessTexts::tr("%1 is “%2”, expected %3.").arg(field, cell, organisationRoles().join(u", "_s)));
    } else if (field == "teams"_L1) {
        user.teams = cell.split(QRegularExpression(u"\\s*[,;|\\n]\\s*"_s), Qt::SkipEmptyParts);
    } else if (field == "state"_L1 || field == "disabled"_L1 || field == "active"_L1) {
        return takeUserState(user, field, cell);
    }
    return {};
}

Result<ListedUser> listedUserOf(const CsvLine &line, const QStringList &fields)
{
    const bool isTooLong = !line.cells.mid(fields.size()).join(QString()).isEmpty();
    if (isTooLong || (line.cells.size() == 1 && fields.size() > 1))
        return rejectedLine(line.number, AccessTexts::tr("expected %2 columns, found %1.").arg(line.cells.size()).arg(fields.size()));
    ListedUser user{.line = line.number};
    for (qsizetype column = 0; column < std::min(line.cells.size(), fields.size()); ++column)
        TRY(line.cells[column].isEmpty() ? Result<void>() : takeUserCell(user, fields[column], line.cells[column]));
    if (user.login.isEmpty() && user.email.isEmpty())
        return rejectedLine(line.number, AccessTexts::tr("Expected a login or an e-mail address."));
    return user;
}

Result<UsersFile> usersBelow(const CsvLine &header, const std::vector<CsvLine> &lines)
{
    const QStringList fields = fieldsOfHeader(header);
    UsersFile file;
    for (qsizetype column = 0; column < fields.size(); ++column) {
        if (fields[column].isEmpty() && !header.cells[column].isEmpty())
            file.ignoredColumns.append(header.cells[column]);
        if (!fields[column].isEmpty() && fields[column] != "exported"_L1 && fields.count(fields[column]) > 1)
            return rejectedLine(header.number,
                                AccessTexts::tr("more than one column maps to %1. Remove the duplicate.").arg(fields[column]));
    }
    QHash<QString, int> named;
    for (const CsvLine &line : lines) {
        if (line.number <= header.number || line.cells == header.cells || line.cells.front().startsWith(u'#'))
            continue;
        const auto user = TRY(listedUserOf(line, fields));
        const QString name = (user.login.isEmpty() ? user.email : user.login).toLower();
        if (const int before = std::exchange(named[name], line.number))
            return rejectedLine(line.number, AccessTexts::tr("%1 is already on line %2.").arg(name, QString::number(before)));
        file.users.push_back(user);
    }
    if (file.users.size() > maxListedUsers)
        return fail(ErrorCode::TooLarge, AccessTexts::tr("Expected at most %1 users.").arg(maxListedUsers));
    return file;
}

Result<UsersFile> usersOfText(const QString &text)
{
    const UsersHeader header = findUsersHeader(text);
    if (header.known == 0)
        return fail(ErrorCode::InvalidInput, AccessTexts::tr("Expected CSV with a header row that includes login or email."));
    const std::vector<CsvLine> lines = TRY(csvLinesOf(text, header.separator));
    return usersBelow(header.line, lines);
}

} // namespace

Result<UsersFile> readUsersFile(const QString &path)
{
    const std::string text = TRY(readTextFile(path, 8));
    return usersOfText(QString::fromStdString(text)).map_error([&path](Error error) {
        error.detail = AccessTexts::tr("%1: %2").arg(path, error.detail);
        return error;
    });
}

QByteArray usersCsvOf(const std::vector<UserRow> &people)
{
    QString text = u"\uFEFFlogin,name,email,role,state,serverAdmin,lastSeen\r\n"_s;
    for (const UserRow &user : people) {
        const bool wasSeen = lastSeenCell(user.lastSeenAt) != lastSeenCell({});
        text += csvRowText({user.login, user.name, user.email, user.role, user.isDisabled ? u"disabled"_s : u"active"_s,
                            user.isServerAdmin ? u"true"_s : u"false"_s, wasSeen ? user.lastSeenAt : QString()});
    }
    return text.toUtf8();
}

} // namespace mdash::console
