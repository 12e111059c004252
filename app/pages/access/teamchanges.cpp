#include "pages/access/teamchanges.h"

#include "pages/access/accessrows.h"
#include "pages/access/accesstexts.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

using TeamMembers = std::vector<TeamMemberReport>;
/// A user's permission in a team before a change, or nullopt if the user was not a member.
using FoundPermission = std::shared_ptr<std::optional<int>>;

QString teamPath(const TeamReport &team, const QString &below = {})
{
    return u"/api/teams/"_s + QString::number(team.id) + below;
}

QString teamMemberPath(const TeamReport &team, qint64 userId)
{
    return teamPath(team, u"/members/%1"_s.arg(userId));
}

QString teamSearchPath(const TeamReport &team, const QString &login)
{
    return teamPath(team, u"/members?query="_s + queryValueOf(login));
}

std::optional<int> permissionAmong(const TeamMembers &people, qint64 userId)
{
    const auto found = std::ranges::find(people, userId, &TeamMemberReport::userId);
    return found == people.end() ? std::nullopt : std::optional(found->permission);
}

AccessChange::Step memberLookup(const TeamReport &team, const QString &login, const FoundId &userId, const FoundPermission &before)
{
    return lookupStep<TeamMembers>(teamSearchPath(team, login), [userId, before](const TeamMembers &people) {
        *before = permissionAmong(people, *userId);
        return Result<void>();
    });
}

AccessChange::Step userLookup(const QString &login, const FoundId &userId)
{
    using Hits = std::vector<MemberHit>;
    return lookupStep<Hits>(u"/api/org/users/lookup?query="_s + queryValueOf(login), [login, userId](const Hits &hits) -> Result<void> {
        const auto hit = std::ranges::find(hits, login.toLower(), [](const MemberHit &each) { return each.login.toLower(); });
        if (hit == hits.end())
            return fail(ErrorCode::NotFound, AccessTexts::tr("No user in this organisation has the login %1.").arg(login));
        *userId = hit->userId;
        return {};
    });
}

WriteRequest addingToTeam(const TeamReport &team, const QString &login, qint64 userId)
{
    ExistenceCheck existenceCheck = existenceCheckBy<TeamMembers>(
        teamSearchPath(team, login), [userId](const TeamMembers &people) { return permissionAmong(people, userId).has_value(); });
    existenceCheck.ifExists = ExistenceCheck::IfExists::Skip;
    return creationRequest(teamPath(team, u"/members"_s), {{u"userId"_s, userId}}, existenceCheck);
}

WriteRequest settingTeamRole(const TeamReport &team, qint64 userId, int permission)
{
    return updateRequest("PUT", teamMemberPath(team, userId), {{u"permission"_s, permission}});
}

AccessChange changeOfTeamMember(const TeamReport &team, const QString &login, bool joins, AccessChange::Steps steps)
{
    return {teamSearchPath(team, login.toLower()), login,
            (joins ? AccessTexts::tr("Add to the team %1") : AccessTexts::tr("Remove from the team %1")).arg(team.name), std::move(steps)};
}

AccessChange changeOfTeam(const TeamReport &team, const TeamReport &wanted, const Conflicts &conflicts)
{
    const auto body = std::make_shared<QJsonObject>();
    const auto compare = lookupStep<TeamReport>(teamPath(team), [=](const TeamReport &stored) {
        const Conflicts::Field name{AccessTexts::tr("Name"), team.name, wanted.name, stored.name};
        const Conflicts::Field email{AccessTexts::tr("E-mail"), team.email, wanted.email, stored.email};
        *body = {{u"name"_s, name.toSend()}, {u"email"_s, email.toSend()}};
        return conflicts.check({name, email});
    });
    return {teamPath(team, u" name"_s),
            team.name,
            team.name == wanted.name ? AccessTexts::tr("E-mail: %1 → %2").arg(team.email, wanted.email)
                                     : AccessTexts::tr("Rename to %1").arg(wanted.name),
            {compare, [team, body] { return updateRequest("PUT", teamPath(team), *body); }}};
}

} // namespace

AccessChange teamCreation(const QString &name, const QString &email)
{
    const QString search = u"/api/teams/search?name="_s + queryValueOf(name);
    return {
        search,
        name,
        AccessTexts::tr("Add team"),
        {stepOf(creationRequest(u"/api/teams"_s, {{u"name"_s, name}, {u"email"_s, email}},
                                existenceCheckBy<CountedPage>(search, [](const CountedPage &found) { return found.totalCount > 0; })))}};
}

AccessChange teamEdit(const TeamReport &team, const QString &name, const QString &email, const Conflicts &conflicts)
{
    const TeamReport wanted{team.id, name, email};
    return changeOfTeam(team, wanted, conflicts).undoneBy(changeOfTeam(wanted, team, {}));
}

AccessChange teamDeletion(const TeamReport &team)
{
    return {teamPath(team),
            team.name,
            AccessTexts::tr("Delete team"),
            {stepOf(removalRequest("DELETE", teamPath(team)))},
            AccessTexts::tr("This cannot be undone."),
            teamPath(team, u"/usage"_s),
            true};
}

AccessChange teamJoining(const TeamReport &team, const QString &login, FoundId userId)
{
    const auto before = std::make_shared<std::optional<int>>();
    AccessChange::Steps steps;
    if (!userId) {
        userId = std::make_shared<qint64>();
        steps.push_back(userLookup(login, userId));
    }
    steps.push_back(memberLookup(team, login, userId, before));
    steps.push_back([=] { return *before ? std::nullopt : std::optional(addingToTeam(team, login, *userId)); });
    const auto leave = [=] { return *before ? std::nullopt : std::optional(removalRequest("DELETE", teamMemberPath(team, *userId))); };
    return changeOfTeamMember(team, login, true, steps).undoneBy(changeOfTeamMember(team, login, false, {leave}));
}

AccessChange teamLeaving(const TeamReport &team, const QString &login, qint64 userId)
{
    const auto before = std::make_shared<std::optional<int>>();
    const AccessChange::Steps steps{memberLookup(team, login, std::make_shared<qint64>(userId), before),
                                    stepOf(removalRequest("DELETE", teamMemberPath(team, userId)))};
    const auto regainRole = [=] {
        return *before == teamAdministrator ? std::optional(settingTeamRole(team, userId, teamAdministrator)) : std::nullopt;
    };
    return changeOfTeamMember(team, login, false, steps)
        .undoneBy(changeOfTeamMember(team, login, true, {stepOf(addingToTeam(team, login, userId)), regainRole}));
}

MaybeChange teamRoleChange(const TeamReport &team, const TeamMemberReport &user, int permission)
{
    const auto changeTo = [&](int wanted) {
        const QString what =
            wanted == teamAdministrator ? AccessTexts::tr("Make admin of the team %1") : AccessTexts::tr("Make member of the team %1");
        return AccessChange{
            teamMemberPath(team, user.userId), user.login, what.arg(team.name), {stepOf(settingTeamRole(team, user.userId, wanted))}};
    };
    if (user.permission == permission)
        return {};
    return changeTo(permission).undoneBy(changeTo(user.permission));
}

} // namespace mdash::console
