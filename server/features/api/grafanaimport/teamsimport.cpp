#include "base/try.h"
#include "features/api/grafanaimport/grafanaimportstore.h"
#include "features/api/grafanaimport/importsteps.h"
#include "features/identity/teams/teamsstore.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

using SourceTeamMembers = std::map<qint64, TeamPermission>;

/// A local team with the same name is a different team. Its members must not get the permissions of the Grafana team.
Result<TeamId> addImportedTeam(GrafanaImportRun &run, Team team, const SourceTeamMembers &theirs, GrafanaImportSubject &subject)
{
    GrafanaImportStore store(run.deps.database);
    const auto isNameTaken = TRY(store.hasTeamNamed(team.orgId, team.name));
    if (isNameTaken)
        team.name = renamedForImport(subject, team.uid);
    std::map<UserId, TeamPermission> members;
    for (const auto &[sourceId, permission] : theirs) {
        if (const auto user = run.users.find(sourceId); user != run.users.end() && run.members.contains({team.orgId, user->second}))
            members[user->second] = permission;
    }
    if (members.size() < theirs.size())
        subject.changes.append(
            u"%1 of its members were skipped, because they are not in the organisation"_s.arg(theirs.size() - members.size()));
    return run.options.applies ? store.insertTeam(team, members) : team.id;
}

} // namespace

Result<void> importTeams(GrafanaImportRun &run)
{
    std::map<qint64, SourceTeamMembers> members;
    const auto noteMember = [&](const ForeignRow &row) {
        const bool administrates = row.integer("permission") == static_cast<int>(TeamPermission::Administrator);
        members[row.integer("team_id")][row.integer("user_id")] = administrates ? TeamPermission::Administrator : TeamPermission::Member;
        return Result<void>();
    };
    const auto take = [&](const ForeignRow &row, const ImportedOrganisation &org, GrafanaImportSubject &subject) {
        const qint64 sourceId = row.integer("id");
        const Team team{TeamId{-sourceId}, org.id, run.stableUidOf(row, u"team"_s), subject.name, row.text("email")};
        return TeamsStore(run.deps.database).findByUid(org.id, team.uid).and_then([&](const std::optional<Team> &present) {
            return (present ? present->id : addImportedTeam(run, team, members[sourceId], subject)).map([&](TeamId id) {
                run.teams[sourceId] = id;
                return present ? ImportOutcome::Present : ImportOutcome::Added;
            });
        });
    };
    TRY(run.source.forEach({"team_member"}, noteMember));
    return run.importEach({"team"}, u"team"_s, take);
}

} // namespace mdash
