#include "features/signin/ldap/ldapstore.h"

#include "base/epochtime.h"
#include "base/try.h"
#include "platform/cluster/nodesstore.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Result<std::vector<LinkedLdapUser>> LdapStore::usersWhere(const QString &condition, const SqlValues &values)
{
    const QString sql = u"SELECT u.id, u.login, u.is_disabled, i.disabled_by_sync, i.subject, i.stable_id FROM user_identity i"
                        " JOIN user_account u ON u.id = i.user_id WHERE i.method = 'ldap' %1 ORDER BY u.id"_s;
    std::vector<LinkedLdapUser> found;
    TRY(m_database.forEach(sql.arg(condition), values, [&](const Row &row) {
        if (found.empty() || found.back().id != row.id<UserId>(0))
            found.push_back({row.id<UserId>(0), row.text(1), {}, row.truth(2), row.truth(3)});
        if (!row.text(4).isEmpty() || !row.text(5).isEmpty())
            found.back().links.push_back({row.text(4), row.text(5)});
    }));
    return found;
}

Result<std::vector<LinkedLdapUser>> LdapStore::users()
{
    return usersWhere({}, {});
}

Result<std::optional<LinkedLdapUser>> LdapStore::user(UserId id)
{
    const auto found = TRY(usersWhere(u"AND u.id = ?"_s, {id}));
    return found.empty() ? std::nullopt : std::optional(found.front());
}

Result<std::optional<LinkedLdapUser>> LdapStore::user(const QString &loginOrEmail)
{
    const auto found = TRY(usersWhere(u"AND u.id = (SELECT user_id FROM user_identifier WHERE name = ?)"_s, {loginOrEmail.toLower()}));
    return found.empty() ? std::nullopt : std::optional(found.front());
}

Result<std::optional<ClusterJob>> LdapStore::job()
{
    const auto jobs = TRY(NodesStore(m_database).jobs());
    const auto found = std::ranges::find(jobs, QString(ldapSyncJobName), &ClusterJob::name);
    return found == jobs.end() ? std::nullopt : std::optional(*found);
}

Result<TimePoint> LdapStore::now()
{
    const auto millis = TRY(m_database.selectOne(u"SELECT DBNOW"_s, {}, [](const Row &row) { return row.integer(0); }));
    return fromEpochMillis(millis.value_or(0));
}

Result<void> LdapStore::scheduleJob(TimePoint next)
{
    const SqlValues values{epochMillisOf(next), QString(ldapSyncJobName)};
    TRY(m_database.execute(u"INSERT INTO cluster_job (due_at, name, epoch, started_at, finished_at, result, message)"
                           " VALUES (?, ?, 0, 0, 0, '', '') {ifabsent name}"_s,
                           values));
    TRY(m_database.execute(u"UPDATE cluster_job SET due_at = ? WHERE name = ? AND due_at > DBNOW"_s, values));
    return {};
}

Result<void> LdapStore::setNextRun(TimePoint next)
{
    TRY(m_database.execute(u"UPDATE cluster_job SET due_at = ? WHERE name = ?"_s, {epochMillisOf(next), QString(ldapSyncJobName)}));
    return {};
}

Result<void> LdapStore::removeJob()
{
    const auto existing = TRY(job());
    if (existing)
        TRY(m_database.execute(u"DELETE FROM cluster_job WHERE name = ?"_s, {existing->name}));
    return {};
}

} // namespace mdash
