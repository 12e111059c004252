#include "features/identity/teams/teamgroupsstore.h"

#include "base/try.h"
#include "features/identity/teams/teamsyncstore.h"
#include "platform/storage/tabledeclaration.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

const DeclaredTables teamGroupTables{{u"team_group"_s, Copied::ReadOnly}};

Result<void> TeamGroupsStore::validate(const QString &group)
{
    constexpr qsizetype maxBytes = 700;
    const qsizetype bytes = group.toUtf8().size();
    if (bytes == 0 || bytes > maxBytes)
        return fail(ErrorCode::InvalidInput, userText("teams.invalidGroup", u"groupId: expected 1 to %1 bytes, got %2"_s, maxBytes, bytes));
    return {};
}

Result<std::vector<QString>> TeamGroupsStore::groupsOf(TeamId id)
{
    auto groups =
        TRY(m_database.select(u"SELECT group_id FROM team_group WHERE team_id = ?"_s, {id}, [](const Row &row) { return row.text(0); }));
    std::ranges::sort(groups); // the databases' collations differ
    return groups;
}

Result<void> TeamGroupsStore::add(TeamId id, const QString &group)
{
    return m_database.transact([&](Transaction &transaction) -> Result<void> {
        TRY(m_database.execute(u"INSERT INTO team_group (team_id, group_id, org_id) SELECT id, ?, org_id FROM team WHERE id = ?"_s,
                               {group, id}));
        return TeamSyncStore(m_database, transaction).syncTeam(id);
    });
}

Result<bool> TeamGroupsStore::remove(TeamId id, const QString &group)
{
    return m_database.transact([&](Transaction &transaction) -> Result<bool> {
        const qint64 removed = TRY(m_database.execute(u"DELETE FROM team_group WHERE team_id = ? AND group_id = ?"_s, {id, group}));
        if (removed > 0)
            TRY(TeamSyncStore(m_database, transaction).syncTeam(id));
        return removed > 0;
    });
}

} // namespace mdash
