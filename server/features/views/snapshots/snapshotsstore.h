#pragma once

#include "platform/storage/conditions.h"

namespace mdash {

/// A dashboard with its data, visible to anyone who has the key.
struct DashboardSnapshot
{
    qint64 id = 0;
    OrgId orgId;
    UserId userId;
    qint64 dashboardId = 0;
    QString name, keyHash;
    QByteArray encryptedKey;
    qint64 createdAt = 0, expiresAt = 0; // database ms
    QString key{}, deleteKey{}; // not stored
};

struct SnapshotPage
{
    std::vector<DashboardSnapshot> snapshots;
    qint64 total = 0;
};

/// Accesses the table dashboard_snapshot. Expired snapshots are not returned.
class SnapshotsStore
{
public:
    enum class By { Key, DeleteKey };

    explicit SnapshotsStore(Database &database) : m_database(database) {}

    /// The snapshots whose name contains @p text, newest first.
    [[nodiscard]] Result<SnapshotPage> list(OrgId orgId, std::optional<UserId> author, const QString &text, qint64 limit, qint64 offset);
    [[nodiscard]] Result<std::optional<DashboardSnapshot>> find(By which, const QString &hash);
    [[nodiscard]] Result<std::optional<std::string>> data(qint64 id);
    /// Fails with Conflict if a key is in use.
    Result<qint64> insert(const DashboardSnapshot &snapshot, const QString &deleteKeyHash, qint64 lifetimeMs, std::string_view json);
    Result<void> remove(qint64 id);
    Result<qint64> removeExpired(qint64 limit);

private:
    Database &m_database;
};

} // namespace mdash
