#include "base/try.h"
#include "features/api/grafanaimport/grafanaimportstore.h"
#include "features/api/grafanaimport/importsteps.h"
#include "features/identity/teams/teamgroupsstore.h"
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

/// Skips teams that already use team sync here, because their members may have been added by hand since.
Result<void> markImportedSyncedMembers(GrafanaImportRun &run)
{
    std::map<TeamId, std::vector<UserId>> synced;
    TRY(run.source.forEach({"team_member"}, [&](const ForeignRow &row) {
        const auto user = run.users.find(row.integer("user_id"));
        const auto team = run.teams.find(row.integer("team_id"));
        if (row.boolean("external") && user != run.users.end() && team != run.teams.end())
            synced[team->second].push_back(user->second);
        return Result<void>();
    }));
    for (const auto &[team, users] : synced) {
        const auto groups = TRY(TeamGroupsStore(run.deps.database).groupsOf(team));
        if (groups.empty())
            TRY(TeamsStore(run.deps.database).markSynced(team, users));
    }
    return {};
}

Result<ImportOutcome> importTeamGroup(GrafanaImportRun &run, TeamId team, const QString &group)
{
    TRY(TeamGroupsStore::validate(group));
    TeamGroupsStore store(run.deps.database);
    const auto present = TRY(store.groupsOf(team));
    if (std::ranges::binary_search(present, group))
        return ImportOutcome::Present;
    TRY(run.write([&] { return store.add(team, group); }));
    return ImportOutcome::Added;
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

Result<void> importTeamSync(GrafanaImportRun &run)
{
    TRY(run.write([&] { return markImportedSyncedMembers(run); }));
    const auto take = [&](const ForeignRow &row, const ImportedOrganisation &, GrafanaImportSubject &subject) -> Result<ImportOutcome> {
        subject.name = row.text("group_id").trimmed();
        const auto team = run.teams.find(row.integer("team_id"));
        if (team == run.teams.end())
            return skippedBecause(u"its team is not imported"_s);
        return importTeamGroup(run, team->second, subject.name);
    };
    return run.importEach({"team_group"}, u"team group"_s, take);
}

} // namespace mdash
