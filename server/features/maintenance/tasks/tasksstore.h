#pragma once

#include "api/clustertasks.h"
#include "platform/storage/database.h"

namespace mdash {

struct LastBackups
{
    std::optional<ClusterTask> received; // by the command, or confirmed
    std::optional<ClusterTask> unconfirmed; // if it is newer
    bool hasOneOfFormerKey = false; // those count as neither
};

/// The table cluster_task.
class TasksStore
{
public:
    explicit TasksStore(Database &database) : m_database(database) {}

    /// Fails with Conflict while another task is running: a restart would interrupt a backup.
    Result<void> requireNoneRunning();
    /// Fails likewise. If @p detail has a message, the task is recorded as failed.
    Result<ClusterTask> begin(const QString &kind, const QString &login, const TaskDetail &detail);
    /// For the backup command. Unless it @p isSaved, the backup counts only once it is confirmed.
    Result<void> recordBackup(const QString &login, const QString &sha256, bool isSaved);
    /// Fails with NotFound unless a backup has that checksum.
    Result<void> confirmBackup(const QString &sha256);
    /// Call in the transaction that changes the secret key, because the new one restores none of the backups.
    Result<void> outdateBackups();
    /// False if the stored task has changed since it was read. A restart also makes each node send a heartbeat and read the task.
    Result<bool> update(ClusterTask &task);
    /// A node that has left for this task, and is not back, counts as lost from then on.
    Result<bool> end(ClusterTask &task, const QString &state, const UserText &message = {});

    [[nodiscard]] Result<ClusterTask> get(qint64 id);
    [[nodiscard]] Result<std::vector<ClusterTask>> latest();
    [[nodiscard]] Result<std::optional<ClusterTask>> running();
    [[nodiscard]] Result<LastBackups> lastBackups();

private:
    Result<qint64> insert(const QString &kind, const QString &state, const QString &login, const TaskDetail &detail);

    Database &m_database;
};

} // namespace mdash
