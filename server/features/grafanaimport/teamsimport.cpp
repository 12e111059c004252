#include "base/try.h"
#include "features/grafanaimport/grafanaimportstore.h"
#include "features/grafanaimport/importsteps.h"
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

const QString importedTeamKind = u"team"_s, importedMemberKind = u"team member"_s;

/// A team that Grafana has deleted loses its members, and is only reported.
ImportComparison teamComparison(Database &database, const ImportRecordId &id, TeamId team, const std::optional<Team> &theirs)
{
    const auto describe = [](const std::optional<Team> &one) {
        return one ? ComparedValue(comparedFields({one->name, one->email})) : std::nullopt;
    };
    ImportComparison comparison{
        .id = id,
        .localKey = QString::number(team.value),
        .theirs = describe(theirs),
        .ours = [&database, orgId = id.orgId, team, describe] { return TeamsStore(database).find(orgId, team).map(describe); }};
    if (theirs)
        comparison.update = [&database, team, theirs] {
            return TeamsStore(database).update(theirs->orgId, team, theirs->name, theirs->email).map([](bool) {});
        };
    return comparison;
}

ImportComparison teamMemberComparison(Database &database, const ImportRecordId &id, TeamId team, UserId user,
                                      std::optional<TeamPermission> theirs)
{
    const auto describe = [](std::optional<TeamPermission> one) {
        return one ? ComparedValue(QString::number(static_cast<int>(*one))) : std::nullopt;
    };
    return {.id = id,
            .presence = Presence::Link,
            .localKey = u"%1 %2"_s.arg(team.value).arg(user.value),
            .theirs = describe(theirs),
            .ours = [&database, id, team, user, describe] { return TeamsStore(database).permissionOf(id.orgId, team, user).map(describe); },
            .update = [&database, id, team, user, theirs] { return TeamsStore(database).changeMembers(id.orgId, team, {{user, theirs}}); },
            .givesAccess = true};
}

Result<void> compareTeam(GrafanaImportRun &run, const GrafanaImportSubject &subject, const ImportRecordId &id, const Team &team,
                         const SourceTeamMembers &members, Presence presence)
{
    ImportComparison comparison = teamComparison(run.deps.database, id, team.id, team);
    comparison.presence = presence;
    TRY(run.history.compare(subject, comparison));
    presence = run.history.isForeign(id) ? Presence::Foreign : presence == Presence::Added ? presence : Presence::Link;
    for (const auto &[sourceId, permission] : members) {
        const auto user = run.users.find(sourceId);
        if (user == run.users.end() || !run.members.contains({team.orgId, user->second}))
            continue;
        const auto &[key, login] = run.userKeys.at(sourceId);
        comparison = teamMemberComparison(run.deps.database, {team.orgId, importedMemberKind, id.key + u'/' + key}, team.id, user->second,
                                          permission);
        comparison.presence = presence;
        TRY(run.history.compare({subject.organisation, importedMemberKind, u"%1 in %2"_s.arg(login, team.name)}, comparison));
    }
    return {};
}

Result<ImportOutcome> importTeam(GrafanaImportRun &run, const ForeignRow &row, const ImportedOrganisation &org,
                                 const SourceTeamMembers &members, GrafanaImportSubject &subject)
{
    const ImportRecordId id{org.id, importedTeamKind, keyOfSourceRow("team", row)};
    Team team{TeamId{-row.integer("id")}, org.id, run.stableUidOf(row, u"team"_s), subject.name, row.text("email")};
    const std::optional<Team> present = TRY(TeamsStore(run.deps.database).findByUid(org.id, team.uid));
    TRY(present ? Result<void>() : run.history.checkMayAdd(id, subject));
    team.id = TRY(present ? Result<TeamId>(present->id) : addImportedTeam(run, team, members, subject));
    run.teams[row.integer("id")] = team.id;
    const ImportOutcome outcome = present ? ImportOutcome::Present : ImportOutcome::Added;
    TRY(compareTeam(run, subject, id, team, members, presenceOf(outcome)));
    return outcome;
}

Result<void> compareDeletedTeams(GrafanaImportRun &run)
{
    const auto idIn = [](const ImportRecord &record, int part) { return record.localKey.section(u' ', part, part).toLongLong(); };
    TRY(run.forEachDeleted("team_member", importedMemberKind, [&](const ImportedOrganisation &org, const ImportRecord &record) {
        return run.history.compare(
            {org.name, importedMemberKind, record.name},
            teamMemberComparison(run.deps.database, record.id, TeamId{idIn(record, 0)}, UserId{idIn(record, 1)}, {}));
    }));
    return run.forEachDeleted("team", importedTeamKind, [&](const ImportedOrganisation &org, const ImportRecord &record) {
        return run.history.compare({org.name, importedTeamKind, record.name},
                                   teamComparison(run.deps.database, record.id, TeamId{idIn(record, 0)}, {}));
    });
}

Result<ImportOutcome> importTeamGroup(GrafanaImportRun &run, TeamId team, const ImportRecordId &id, const GrafanaImportSubject &subject)
{
    const QString &group = subject.name;
    TRY(TeamGroupsStore::validate(group));
    TeamGroupsStore store(run.deps.database);
    const auto present = TRY(store.groupsOf(team));
    const bool isPresent = std::ranges::binary_search(present, group);
    if (!isPresent) {
        TRY(run.history.checkMayAdd(id, subject));
        TRY(run.write([&] { return store.add(team, group); }));
    }
    TRY(run.history.remember(id, group));
    return isPresent ? ImportOutcome::Present : ImportOutcome::Added;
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
        const auto outcome = importTeam(run, row, org, members[row.integer("id")], subject);
        if (!outcome)
            run.history.markUnreadable(keyOfSourceRow("team", row));
        return outcome;
    };
    TRY(run.source.forEach({"team_member"}, noteMember));
    TRY(run.importEach({"team"}, importedTeamKind, take));
    return compareDeletedTeams(run);
}

Result<void> importTeamSync(GrafanaImportRun &run)
{
    TRY(run.write([&] { return markImportedSyncedMembers(run); }));
    const auto take = [&](const ForeignRow &row, const ImportedOrganisation &org, GrafanaImportSubject &subject) -> Result<ImportOutcome> {
        subject.name = row.text("group_id").trimmed();
        const auto team = run.teams.find(row.integer("team_id"));
        if (team == run.teams.end())
            return skippedBecause(u"its team is not imported"_s);
        return importTeamGroup(run, team->second, {org.id, subject.kind, keyOfSourceRow("team_group", row)}, subject);
    };
    TRY(run.importEach({"team_group"}, u"team group"_s, take));
    return run.forEachDeleted("team_group", u"team group"_s, [&](const ImportedOrganisation &org, const ImportRecord &record) {
        run.report.notes.push_back(
            {org.name, record.id.kind, record.name, false, u"removed in Grafana; do the same here by hand"_s, u"grafana"_s});
        return Result<void>();
    });
}

} // namespace mdash
