#include "models/peoplerows.h"

#include "models/texts.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QLocale>

#include <map>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

struct PeopleTexts
{
    Q_DECLARE_TR_FUNCTIONS(People)
};

using PeopleById = std::map<qint64, UserRow>;

void addTeams(PeopleById &people, const std::vector<TeamRoster> &teams)
{
    QHash<qint64, QStringList> names;
    for (const TeamRoster &team : teams) {
        for (const qint64 id : team.userIds)
            names[id].append(team.name);
    }
    for (auto &[id, user] : people)
        user.teams = names.value(id);
}

void addSessions(PeopleById &people, const std::vector<SessionCount> &sessions)
{
    QHash<qint64, qint64> counts;
    for (const SessionCount &each : sessions)
        counts.insert(each.userId, each.count);
    for (auto &[id, user] : people)
        user.sessions = counts.value(id);
}

} // namespace

Cell lastSeenCell(const QString &isoTime)
{
    constexpr qint64 minute = 60'000, never = minute * 60 * 24 * 365 * 9; // the server reports ten years ago for users who never signed in
    const QDateTime seen = QDateTime::fromString(isoTime, Qt::ISODate);
    const qint64 age = seen.isValid() ? QDateTime::currentMSecsSinceEpoch() - seen.toMSecsSinceEpoch() : never;
    if (age >= never)
        return {PeopleTexts::tr("never"), std::numeric_limits<qint64>::max()};
    return {age < minute ? PeopleTexts::tr("now") : durationText(age), -seen.toMSecsSinceEpoch()};
}

Cell accountStateCell(bool isDisabled)
{
    return isDisabled ? Cell{PeopleTexts::tr("Disabled"), 1, State::Disabled} : Cell{PeopleTexts::tr("Active"), 0, State::Ok};
}

QStringList organisationRoles()
{
    return {u"Viewer"_s, u"Editor"_s, u"Admin"_s, u"None"_s};
}

std::vector<UserRow> userRowsOf(const UserLists &lists)
{
    PeopleById people;
    for (const OrgUserReport &member : lists.inside)
        people[member.userId] = {member.userId, member.login,      member.name, member.email,
                                 member.role,   member.lastSeenAt, false,       member.isDisabled};
    for (const UserReport &user : lists.all) {
        UserRow &userRow = people[user.id];
        userRow = {user.id, user.login, user.name, user.email, userRow.role, user.lastSeenAt, user.isAdmin, user.isDisabled};
        userRow.authLabels = user.authLabels;
    }
    for (const OrgUserReport &member : lists.inside)
        people[member.userId].isRoleSynced = member.isExternallySynced.value_or(false);
    if (lists.teams)
        addTeams(people, *lists.teams);
    if (lists.sessions)
        addSessions(people, *lists.sessions);
    std::vector<UserRow> sorted;
    for (auto &[id, user] : people)
        sorted.push_back(std::move(user));
    return sorted;
}

QString roleText(const QString &role)
{
    return role == "Admin"_L1    ? PeopleTexts::tr("Admin")
           : role == "Editor"_L1 ? PeopleTexts::tr("Editor")
           : role == "Viewer"_L1 ? PeopleTexts::tr("Viewer")
           : role == "None"_L1   ? PeopleTexts::tr("No role")
           : role.isEmpty()      ? u"–"_s
                                 : role;
}

std::vector<Column> peopleColumns()
{
    return {{u"login"_s, PeopleTexts::tr("Login")},
            {u"name"_s, PeopleTexts::tr("Name"), false, true},
            {u"email"_s, PeopleTexts::tr("E-mail"), false, true},
            {u"role"_s, PeopleTexts::tr("Role")},
            {u"state"_s, PeopleTexts::tr("State")},
            {u"teams"_s, PeopleTexts::tr("Teams"), false, true},
            {u"sessions"_s, PeopleTexts::tr("Sessions"), true, true},
            {u"seen"_s, PeopleTexts::tr("Last seen"), true},
            {u"provider"_s, PeopleTexts::tr("Provider"), false, true}};
}

std::vector<Row> peopleRows(const std::vector<UserRow> &people)
{
    std::vector<Row> rows;
    for (const UserRow &user : people) {
        const QString role = user.isServerAdmin ? PeopleTexts::tr("%1, server admin").arg(roleText(user.role)) : roleText(user.role);
        const Cell state = accountStateCell(user.isDisabled);
        const Cell sessions{user.sessions ? QLocale().toString(*user.sessions) : u"–"_s, user.sessions.value_or(-1)};
        rows.push_back({QString::number(user.id),
                        {{user.login, {}},
                         {user.name, {}},
                         {user.email, {}},
                         {role, {}},
                         state,
                         user.teams ? chipCell(*user.teams) : Cell{u"–"_s, {}},
                         sessions,
                         lastSeenCell(user.lastSeenAt),
                         chipCell(user.authLabels)},
                        {},
                        QVariant::fromValue(user)});
    }
    return rows;
}

} // namespace mdash::console
