#include "features/takeover/takeoversteps.h"
#include "features/takeover/takeoverstore.h"
#include "features/teams/teamsstore.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

using TheirTeamMembers = std::map<qint64, TeamPermission>;

/// A team of the same name here is another one: its members must not get the rights of theirs.
Result<TeamId> addTakenTeam(TakeoverRun &run, Team team, const TheirTeamMembers &theirs, TakeoverSubject &subject)
{
    TakeoverStore store(run.means.database);
    const auto isNameTaken = store.hasTeamCalled(team.orgId, team.name);
    if (!isNameTaken)
        return tl::unexpected(isNameTaken.error());
    if (*isNameTaken)
        team.name = renamedForTakeover(subject, team.uid);
    std::map<UserId, TeamPermission> members;
    for (const auto &[theirId, permission] : theirs) {
        if (const auto user = run.users.find(theirId); user != run.users.end() && run.members.contains({team.orgId, user->second}))
            members[user->second] = permission;
    }
    if (members.size() < theirs.size())
        subject.changes.append(u"lacks %1 of its members, who are not in the organisation here"_s.arg(theirs.size() - members.size()));
    return run.options.applies ? store.insertTeam(team, members) : team.id;
}

} // namespace

Result<void> takeOverTeams(TakeoverRun &run)
{
    std::map<qint64, TheirTeamMembers> members;
    const auto noteMember = [&](const ForeignRow &row) {
        const bool administrates = row.integer("permission") == static_cast<int>(TeamPermission::Administrator);
        members[row.integer("team_id")][row.integer("user_id")] = administrates ? TeamPermission::Administrator : TeamPermission::Member;
        return Result<void>();
    };
    const auto take = [&](const ForeignRow &row, const TakenOrganisation &org, TakeoverSubject &subject) {
        const qint64 theirId = row.integer("id");
        const Team team{TeamId{-theirId}, org.id, run.lastingUidOf(row, u"team"_s), subject.name, row.text("email")};
        return TeamsStore(run.means.database).findByUid(org.id, team.uid).and_then([&](const std::optional<Team> &present) {
            return (present ? present->id : addTakenTeam(run, team, members[theirId], subject)).map([&](TeamId id) {
                run.teams[theirId] = id;
                return present ? Taken::Present : Taken::Added;
            });
        });
    };
    return run.source.forEach({"team_member"}, noteMember).and_then([&] { return run.takeEach({"team"}, u"team"_s, take); });
}

} // namespace mdash
