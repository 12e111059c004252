#pragma once

#include "features/contentrights/contentrightsservice.h"
#include "features/snapshots/snapshotsstore.h"
#include "platform/crypto/secretbox.h"

namespace mdash {

struct NewSnapshot
{
    QString name;
    qint64 expires = 0; // seconds; 0: never
    QString key, deleteKey; // empty: made
    QString dashboardUid{}; // of which it is taken; wins over the id
    qint64 dashboardId = 0;
};

/// Rules of snapshots. One per worker.
class SnapshotsService
{
public:
    static constexpr std::size_t mostBytes = 15u << 20; // MariaDB takes 16 MiB in a statement

    SnapshotsService(Database &database, ContentRightsService &rights, SecretBox &secrets, bool isEnabled)
        : m_store(database), m_rights(rights), m_secrets(secrets), m_isEnabled(isEnabled)
    {}

    [[nodiscard]] bool isEnabled() const { return m_isEnabled; }
    /// An administrator gets all, others their own.
    [[nodiscard]] Result<SnapshotPage> list(const Principal &caller, const QString &text, qint64 limit, qint64 offset);
    [[nodiscard]] Result<DashboardSnapshot> open(const QString &key);
    [[nodiscard]] Result<std::string> dashboardOf(const DashboardSnapshot &snapshot);
    Result<DashboardSnapshot> create(const Principal &caller, const NewSnapshot &wanted, std::string_view dashboard);
    /// By the key that shows it: for its author and those who may edit its dashboard. Answers its id.
    Result<qint64> remove(const Principal &caller, SnapshotsStore::By which, const QString &key);

private:
    Result<DashboardSnapshot> find(SnapshotsStore::By which, const QString &key);
    Result<void> requireDeletion(const Principal &caller, const DashboardSnapshot &snapshot);

    SnapshotsStore m_store;
    ContentRightsService &m_rights;
    SecretBox &m_secrets;
    bool m_isEnabled;
};

} // namespace mdash
