#include "pages/access/userimport.h"

#include "base/try.h"
#include "pages/access/accesstexts.h"
#include "pages/access/teamchanges.h"
#include "pages/access/userchanges.h"

#include <QRandomGenerator>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

QString unknownPassword()
{
    std::array<quint32, 6> bits{};
    QRandomGenerator::system()->fillRange(bits.data(), static_cast<qsizetype>(bits.size()));
    return QString::fromLatin1(QByteArray(reinterpret_cast<const char *>(bits.data()), sizeof(bits)).toBase64());
}

Result<std::vector<TeamReport>> teamsOfListed(const ListedUser &user, const QHash<QString, TeamReport> &teams)
{
    std::vector<TeamReport> found;
    for (const QString &name : user.teams) {
        if (!teams.contains(name.toLower()))
            return fail(ErrorCode::InvalidInput,
                        AccessTexts::tr("Line %1: there is no team “%2”. Add it first.").arg(QString::number(user.line), name));
        found.push_back(teams[name.toLower()]);
    }
    return found;
}

void addDiffs(AccessChanges &changes, const UserRow &userRow, const ListedUser &user, const OrganisationHit &organisation)
{
    UserRow wanted = userRow;
    wanted.name = user.name.isEmpty() ? userRow.name : user.name;
    wanted.email = user.email.isEmpty() || user.email.compare(userRow.email, Qt::CaseInsensitive) == 0 ? userRow.email : user.email;
    if (wanted != userRow)
        changes.push_back(userEdit(userRow, wanted));
    const QString role = user.role.isEmpty() ? userRow.role : user.role;
    for (const MaybeChange &change : {membershipChange(userRow, {organisation.id, organisation.name, userRow.role}, role),
                                      userSwitch(userRow, user.isDisabled.value_or(userRow.isDisabled))}) {
        if (change)
            changes.push_back(*change);
    }
}

} // namespace

Result<AccessChanges> importChangesOf(const std::vector<ListedUser> &listed, const std::vector<UserRow> &people,
                                      const std::vector<TeamReport> &teams, const OrganisationHit &organisation)
{
    QHash<QString, TeamReport> teamsByName;
    for (const TeamReport &team : teams)
        teamsByName.insert(team.name.toLower(), team);
    QHash<QString, const UserRow *> byLogin, byEmail;
    for (const UserRow &user : people) {
        byLogin.insert(user.login.toLower(), &user);
        byEmail.insert(user.email.toLower(), &user);
    }
    AccessChanges changes;
    for (const ListedUser &user : listed) {
        const auto joined = TRY(teamsOfListed(user, teamsByName));
        const UserRow *known = user.login.isEmpty() ? byEmail.value(user.email.toLower()) : byLogin.value(user.login.toLower());
        if (!user.email.isEmpty() && !isEmailAddress(user.email) && !(known && known->email == user.email))
            return fail(ErrorCode::InvalidInput,
                        AccessTexts::tr("Line %1: “%2” is not a valid e-mail address.").arg(QString::number(user.line), user.email));
        if (!known) {
            const UserRow wanted{.login = user.login,
                                 .name = user.name,
                                 .email = user.email,
                                 .role = user.role,
                                 .isDisabled = user.isDisabled.value_or(false)};
            changes.push_back(userCreation(wanted, user.password.isEmpty() ? unknownPassword() : user.password, organisation.id, joined));
            continue;
        }
        addDiffs(changes, *known, user, organisation);
        for (const TeamReport &team : joined) {
            if (!known->teams || !known->teams->contains(team.name))
                changes.push_back(teamJoining(team, known->login, std::make_shared<qint64>(known->id)));
        }
    }
    return changes;
}

} // namespace mdash::console
