#pragma once

#include "features/signin/ldap/ldapaccounts.h"
#include "features/signin/ldap/ldapdirectory.h"
#include "platform/cluster/jobs.h"
#include "platform/cluster/repeatingthread.h"
#include "platform/feature/nodebase.h"

namespace mdash {

/// The cluster job that synchronises all LDAP users. It has a thread of its own, so that a slow directory delays no other job.
class LdapSyncJob
{
public:
    LdapSyncJob(NodeBase &node, LdapDirectory &directory, const AccountOptions &options);
    /// A run in progress stays due, for another node.
    ~LdapSyncJob();

private:
    /// Null while the sync is turned off or the settings are invalid.
    std::shared_ptr<const LdapConfig> currentConfig();
    Result<void> poll();
    Result<qint64> run(Database &database, const JobGuard &guard);
    Result<qint64> syncUsers(LdapAccounts &accounts, const std::function<Result<void>()> &mayWrite);
    void warnAbout(const std::optional<ClusterJob> &job);

    NodeBase &m_node;
    LdapDirectory &m_directory;
    const AccountOptions &m_options;
    std::atomic<bool> m_isStopping = false;
    Jobs m_jobs;

    // Used only by the thread:
    std::unique_ptr<Database> m_database;
    std::shared_ptr<const LdapConfig> m_config;
    QString m_schedule; // as last written to the job's row
    bool m_hasRun = false; // in this poll

    RepeatingThread m_thread;
};

} // namespace mdash
