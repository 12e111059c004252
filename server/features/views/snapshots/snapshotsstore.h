#pragma once

#include "platform/storage/conditions.h"

namespace mdash {

/// A dashboard with its data, for whoever has the key.
struct DashboardSnapshot
{
    qint64 id = 0;
    OrgId orgId;
    UserId userId;
    qint64 dashboardId = 0;
    QString name, keyHash;
    QByteArray sealedKey;
    qint64 createdAt = 0, expiresAt = 0; // database ms
    QString key{}, deleteKey{}; // not stored
};

struct SnapshotPage
{
    std::vector<DashboardSnapshot> snapshots;
    qint64 total = 0;
};

/// Rows of dashboard_snapshot. What has expired is not found.
class SnapshotsStore
{
public:
    enum class By { Key, DeleteKey };

    explicit SnapshotsStore(Database &database) : m_database(database) {}

    /// With @p text in their name, newest first.
    [[nodiscard]] Result<SnapshotPage> list(OrgId orgId, std::optional<UserId> author, const QString &text, qint64 limit, qint64 offset);
    [[nodiscard]] Result<std::optional<DashboardSnapshot>> find(By which, const QString &hash);
    [[nodiscard]] Result<std::optional<std::string>> data(qint64 id);
    /// Fails with Conflict if a key is taken.
    Result<qint64> insert(const DashboardSnapshot &snapshot, const QString &deleteKeyHash, qint64 lifeMs, std::string_view json);
    Result<void> remove(qint64 id);
    Result<qint64> removeExpired(qint64 most);

private:
    Database &m_database;
};

} // namespace mdash
