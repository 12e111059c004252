#pragma once

#include "features/dashboards/content/orgcontent.h"
#include "platform/storage/database.h"

#include <map>

namespace mdash {

/// A dashboard with what its API answer needs, read fresh in one statement.
struct DashboardRecord
{
    DashboardEntry entry;
    std::optional<FolderEntry> folder; // that holds it
    bool isStarred = false;       // by the one who asks
    bool isProvisioned = false;
    bool hasOwnGrants = false; // rights of its own, beside what folder and role give
    bool allowsChanges = true; // false: provisioned by a provider that forbids them
    QString externalId; // file it was provisioned from
    bool hasAlerts = false; // rules were made of `alert` blocks of its panels
    QString publicUid{};
    bool isPublic = false; // and not paused
    qint64 eventId = 0; // the newest event at that moment
};

struct DashboardVersion
{
    qint64 id = 0;
    DashboardId dashboardId;
    int version = 0, parentVersion = 0, restoredFrom = 0;
    qint64 createdAt = 0; // database ms
    UserId createdById;
    QString createdBy, message;
};

/// Rows of dashboard, dashboard_version and dashboard_provisioning.
class DashboardsStore
{
public:
    explicit DashboardsStore(Database &database) : m_database(database) {}

    [[nodiscard]] Result<std::optional<DashboardRecord>> find(OrgId orgId, const QString &uid, UserId viewer);
    [[nodiscard]] Result<std::optional<DashboardRecord>> find(OrgId orgId, DashboardId id, UserId viewer);
    /// Only what decides a save: the entry, provisioning and alerts.
    [[nodiscard]] Result<std::optional<DashboardRecord>> findToSave(OrgId orgId, const QString &uid);
    [[nodiscard]] Result<std::optional<DashboardRecord>> findToSave(OrgId orgId, DashboardId id);
    /// The oldest one of that title.
    [[nodiscard]] Result<std::optional<DashboardEntry>> findByTitle(OrgId orgId, const QString &folderUid, const QString &title);
    [[nodiscard]] Result<std::vector<DashboardEntry>> inFolders(OrgId orgId, const SqlValues &folderUids);

    /// Fails with Conflict if the uid is taken. Times are the database's.
    [[nodiscard]] Result<DashboardId> insert(OrgId orgId, const DashboardEntry &dashboard, qint64 seq);
    /// Both are deferred, and give it the content number that the transaction has taken.
    Result<void> update(OrgId orgId, const DashboardEntry &dashboard);
    Result<void> markChanged(OrgId orgId, DashboardId id);
    /// What lies in the folder @p formerUid lies in @p uid from now on.
    Result<void> renameFolder(OrgId orgId, const QString &formerUid, const QString &uid, qint64 seq);
    /// With their public links. Call TrashStore::add() first: the trash deletes everything else when an item expires.
    Result<void> remove(OrgId orgId, const SqlValues &ids);

    Result<void> insertVersion(const DashboardVersion &version, const std::string &data);
    /// Deletes versions up to and with @p last.
    Result<void> pruneVersions(DashboardId id, int last);
    /// Deletes at most @p most versions of any dashboard that has more than @p kept. Answers how many.
    Result<qint64> pruneAllVersions(int kept, qint64 most);
    /// JSON of one version.
    [[nodiscard]] Result<std::optional<std::string>> data(DashboardId id, int version);
    /// JSON of the current versions of those that still exist.
    [[nodiscard]] Result<std::map<DashboardId, std::string>> currentData(const SqlValues &ids);
    [[nodiscard]] Result<std::vector<DashboardVersion>> versions(DashboardId id, qint64 limit, qint64 start);
    [[nodiscard]] Result<std::optional<DashboardVersion>> version(DashboardId id, int number);

    /// Ids of the dashboards that a user starred.
    [[nodiscard]] Result<std::vector<DashboardId>> starredBy(OrgId orgId, UserId user);

    struct Provisioned
    {
        DashboardId id;
        QString uid, externalId, checksum;
        std::optional<qint64> missingFor{}; // ms since its file was found missing
    };
    [[nodiscard]] Result<std::vector<Provisioned>> provisionedBy(OrgId orgId, const QString &provider);
    Result<void> setProvisioned(DashboardId id, const QString &provider, const QString &externalId, const QString &checksum, bool allowsChanges);
    Result<void> clearProvisioned(const SqlValues &ids);
    /// Starts or ends the grace period of a dashboard's missing file.
    Result<void> setFileMissing(DashboardId id, bool isMissing);
    /// Whether any dashboard's file has been missing for at least @p milliseconds.
    [[nodiscard]] Result<bool> hasFileMissingFor(qint64 milliseconds);
    /// Those in the trash because their file was missing or their folder was deleted, most recently deleted first.
    [[nodiscard]] Result<std::vector<Provisioned>> trashedBy(OrgId orgId, const QString &provider);

    struct Provider
    {
        OrgId orgId;
        QString name;
    };
    /// Those that have dashboards.
    [[nodiscard]] Result<std::vector<Provider>> providers();

private:
    Database &m_database;
};

} // namespace mdash
