#pragma once

#include "features/dashboards/contentrights/contentpermissionsservice.h"
#include "features/views/snapshots/snapshotsstore.h"
#include "platform/crypto/secretbox.h"

namespace mdash {

struct NewSnapshot
{
    QString name;
    qint64 expires = 0; // seconds; 0: never
    QString key, deleteKey; // generated if empty
    QString dashboardUid{}; // the source dashboard; overrides the id
    qint64 dashboardId = 0;
};

/// Business logic for snapshots. One per worker.
class SnapshotsService
{
public:
    static constexpr std::size_t maxBytes = 15u << 20; // MariaDB accepts 16 MiB per statement

    SnapshotsService(Database &database, ContentPermissionsService &permissions, SecretBox &secrets, bool isEnabled)
        : m_store(database), m_permissions(permissions), m_secrets(secrets), m_isEnabled(isEnabled)
    {}

    [[nodiscard]] bool isEnabled() const { return m_isEnabled; }
    /// Administrators get all snapshots. Other users get their own.
    [[nodiscard]] Result<SnapshotPage> list(const Principal &caller, const QString &text, qint64 limit, qint64 offset);
    [[nodiscard]] Result<DashboardSnapshot> open(const QString &key);
    [[nodiscard]] Result<std::string> dashboardOf(const DashboardSnapshot &snapshot);
    Result<DashboardSnapshot> create(const Principal &caller, const NewSnapshot &wanted, std::string_view dashboard);
    /// With the view key, only the author and the dashboard's editors may delete a snapshot. Returns its id.
    Result<qint64> remove(const Principal &caller, SnapshotsStore::By which, const QString &key);

private:
    Result<DashboardSnapshot> find(SnapshotsStore::By which, const QString &key);
    Result<void> requireDeletion(const Principal &caller, const DashboardSnapshot &snapshot);

    SnapshotsStore m_store;
    ContentPermissionsService &m_permissions;
    SecretBox &m_secrets;
    bool m_isEnabled;
};

} // namespace mdash
