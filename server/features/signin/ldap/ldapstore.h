#pragma once

#include "features/signin/ldap/ldapuser.h"
#include "platform/cluster/clusterstate.h"
#include "platform/storage/database.h"

namespace mdash {

inline constexpr QLatin1StringView ldapSyncJobName("ldap-sync");

/// The users who are linked to LDAP, and the row of the sync job.
class LdapStore
{
public:
    explicit LdapStore(Database &database) : m_database(database) {}

    [[nodiscard]] Result<std::vector<LinkedLdapUser>> users();
    [[nodiscard]] Result<std::optional<LinkedLdapUser>> user(UserId id);
    [[nodiscard]] Result<std::optional<LinkedLdapUser>> user(const QString &loginOrEmail);

    [[nodiscard]] Result<std::optional<ClusterJob>> job();
    [[nodiscard]] Result<TimePoint> now();
    /// Creates the job, or moves its next run. A run that is already due stays due.
    Result<void> scheduleJob(TimePoint next);
    /// For the node that runs the job.
    Result<void> setNextRun(TimePoint next);
    Result<void> removeJob();

private:
    Result<std::vector<LinkedLdapUser>> usersWhere(const QString &condition, const SqlValues &values);

    Database &m_database;
};

} // namespace mdash
