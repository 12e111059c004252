#pragma once

#include "features/dashboards/content/changelogstore.h"
#include "features/dashboards/content/contentcatalogue.h"
#include "features/dashboards/content/dashboardsstore.h"
#include "features/dashboards/content/foldersstore.h"
#include "features/dashboards/content/trashstore.h"
#include "features/dashboards/dashboards/dashboardalerts.h"
#include "features/dashboards/dashboards/dashboardmemory.h"
#include "features/dashboards/dashboards/dashboardobserver.h"
#include "features/identity/people/loginnamesstore.h"
#include "features/identity/permissions/permissionsservice.h"

#include "base/clock.h"
#include "base/json.h"

#include <functional>

namespace mdash {

/// Under which the file of `[dashboards] default_home_dashboard_path` is viewed; no stored dashboard can have it.
inline constexpr QLatin1StringView configuredHomeUid("~home");

struct SaveDashboard
{
    std::string model; // the dashboard's JSON object as it came, in any form of dashboardforms.h
    JsonValue parsed{}; // the same, where the caller has parsed it already
    std::optional<QString> folderUid; // wins over folderId; with neither, a dashboard that is named by its id stays where it is
    std::optional<FolderId> folderId; // 0 is General
    QString message;
    bool overwrite = false;
    int restoredFrom = 0;
    bool isProvisioning = false; // by a file of ours: rights and read-only do not count
    /// The last step in the save's transaction, which an error undoes. Called again if the transaction is.
    std::function<Result<void>(Transaction &, const DashboardEntry &)> beforeCommit{};
    int firstVersion = 1; // of a new dashboard, so that an import can add the earlier ones
};

struct SavedDashboard
{
    DashboardEntry entry;
    std::vector<FolderEntry> folders;
};

struct DashboardSettings
{
    int versionsToKeep = 20;
    Millis minRefreshInterval{5'000};
    /// Fails if the caller may not make one more; asked in the transaction that does.
    std::function<Result<void>(const Principal &)> requireRoom = [](const Principal &) { return Result<void>(); };
    bool hasQuota = false;
    bool allowsEqualTitles = false;
};

/// The tags by which a dashboard with the JSON @p model is found; sorted.
[[nodiscard]] QStringList dashboardTagsOf(const JsonValue &model);

/// Rules of dashboards. One per worker.
/// Errors carry the texts and the `status` member that clients know.
class DashboardsService
{
public:
    DashboardsService(Database &database, DashboardsStore &dashboards, FoldersStore &folders, ContentStore &content,
                      PermissionsService &permissions, DashboardMemory &memory, DashboardSettings settings);
    void add(DashboardAlerts &alerts) { m_alerts = &alerts; }
    void add(DashboardObserver &observer) { m_observers.push_back(&observer); }

    /// While the database does not answer, callers whose session was checked just before get what they last saw here.
    [[nodiscard]] Result<DashboardView> get(const Principal &caller, const QString &uid);
    /// The reads of get(), for Database::readAhead().
    void readAhead(const Principal &caller, const QString &uid);
    [[nodiscard]] Result<DashboardView> getById(const Principal &caller, DashboardId id);
    [[nodiscard]] Result<SavedDashboard> save(const Principal &caller, const SaveDashboard &command);
    /// Answers the dashboard that was.
    [[nodiscard]] Result<DashboardEntry> remove(const Principal &caller, const QString &uid, const BeforeCommit &last = {});
    /// Provisioning removes what its files no longer have.
    Result<void> removeProvisioned(OrgId orgId, const QString &uid);
    /// Call in the transaction that restores a dashboard from the trash: panel alerts and other features follow it as after a save.
    Result<UserTextList> followRestored(Transaction &transaction, const Principal &caller, const DashboardEntry &entry,
                                        std::string_view json, const JsonValue &model);
    /// From now on the dashboard is one like those that people make.
    Result<void> releaseProvisioned(DashboardId id, const QString &uid);

    /// Newest first. Needs Edit, as all about versions.
    [[nodiscard]] Result<std::vector<DashboardVersion>> versions(const Principal &caller, const DashboardView &dashboard, qint64 limit, qint64 start);
    [[nodiscard]] Result<std::pair<DashboardVersion, std::string>> version(const Principal &caller, const DashboardView &dashboard, int number);
    [[nodiscard]] Result<SavedDashboard> restore(const Principal &caller, const DashboardView &dashboard, int number);

    [[nodiscard]] static SecuredObject secured(const DashboardView &view);
    Result<void> require(const Principal &caller, const DashboardView &dashboard, Right least, const QString &action);

private:
    [[nodiscard]] Result<SavedDashboard> save(const Principal &caller, const SaveDashboard &command, const JsonValue &model);
    Result<SavedDashboard> saveAnyForm(const Principal &caller, const SaveDashboard &command, const JsonValue &model);
    /// What to store for @p classic: where it is the view of a dashboard of schema v2, that dashboard with the view's changes.
    Result<std::string> keepingSchemaV2(const Principal &caller, const std::string &classic, bool overwrite);
    struct Draft;
    Result<DashboardView> view(const Principal &caller, std::optional<DashboardRecord> record);
    /// Adds the body and the authors' logins.
    Result<DashboardView> completed(DashboardView view);
    Result<DashboardView> read(const Principal &caller, const QString &uid);
    std::optional<DashboardView> recall(const Principal &caller, const QString &uid);
    Result<DashboardBodies::Body> bodyOf(DashboardId id, int version);
    Result<SavedDashboard> saveInTransaction(const Principal &caller, const SaveDashboard &command, Draft &draft, Transaction &transaction);
    Result<SavedDashboard> saveLockingLast(const Principal &caller, const SaveDashboard &command, const Draft &draft);
    Result<SavedDashboard> saveLockingFirst(const Principal &caller, const SaveDashboard &command, const Draft &draft);
    Result<void> resolveFolder(const Principal &caller, const SaveDashboard &command, Draft &draft);
    Result<void> resolveExisting(const Principal &caller, const SaveDashboard &command, Draft &draft);
    Result<void> resolveTitle(const Principal &caller, const SaveDashboard &command, Draft &draft);
    Result<void> requireSave(const Principal &caller, const Draft &draft);
    Result<void> write(const Principal &caller, const SaveDashboard &command, Draft &draft, qint64 seq);
    Result<void> writeRow(const Principal &caller, const SaveDashboard &command, Draft &draft, qint64 seq);
    Result<void> writeVersion(const Principal &caller, const SaveDashboard &command, const Draft &draft);
    /// Succeeds also if there is no such dashboard.
    Result<void> moveToTrash(Transaction &transaction, const Principal &by, const QString &uid);

    Database &m_database;
    DashboardsStore &m_dashboards;
    FoldersStore &m_folders;
    ContentStore &m_content;
    PermissionsService &m_permissions;
    DashboardMemory &m_memory;
    LoginNamesStore m_logins{m_database};
    DashboardSettings m_settings;
    DashboardAlerts *m_alerts = nullptr;
    std::vector<DashboardObserver *> m_observers;
};

} // namespace mdash
