#pragma once

#include "features/dashboards/content/changelogstore.h"
#include "features/dashboards/content/contentcatalogue.h"
#include "features/dashboards/content/dashboardsstore.h"
#include "features/dashboards/content/foldersstore.h"
#include "features/dashboards/content/trashstore.h"
#include "features/dashboards/folders/foldercontents.h"
#include "features/identity/permissions/permissionsservice.h"

namespace mdash {

/// A folder as one caller sees it.
struct FolderView
{
    FolderEntry folder;
    std::vector<FolderEntry> parents; // from the root down, without itself
    QString createdBy, updatedBy;     // logins, or "Anonymous"
    Right right = Right::None;
    bool hasOwnGrants = false;
};

struct NewFolder
{
    QString uid; // empty: made
    QString title, description, parentUid;
    bool needsUniqueTitle = false; // among folders, for a caller that finds the folder by its title
};

struct FolderChange
{
    QString uid; // empty: as it is
    std::optional<QString> title, description;
    int version = 0;
    bool overwrite = false;
    std::optional<QString> parentUid{};
};

struct FolderCounts
{
    qint64 folders = 0, dashboards = 0, alertRules = 0, libraryPanels = 0;
};

/// Rules of folders. One per worker. Errors: NotFound "folder not found", Forbidden, InvalidInput for titles and uids,
/// Conflict for a taken uid or title, PreconditionFailed for a stale version.
class FoldersService
{
public:
    FoldersService(Database &database, FoldersStore &folders, DashboardsStore &dashboards, ContentStore &content,
                   ContentCatalogue &catalogue, PermissionsService &permissions, bool allowsEqualTitles);

    [[nodiscard]] bool allowsEqualTitles() const { return m_allowsEqualTitles; }

    /// Alert rules, whose feature calls this when its worker part is made.
    void add(FolderContents &alertRules) { m_alertRules = &alertRules; }
    /// Library elements, which go before the dashboards of their folder and are not told of renames.
    void addLibrary(FolderContents &library) { m_library = &library; }

    [[nodiscard]] Result<FolderView> get(const Principal &caller, const QString &uid);
    [[nodiscard]] Result<FolderView> getById(const Principal &caller, FolderId id);
    /// Direct children of @p parentUid that the caller may view, by title; with @p least Edit only those he may edit.
    [[nodiscard]] Result<std::vector<FolderEntry>> list(const Principal &caller, const QString &parentUid, Right least, qint64 limit, qint64 offset);
    [[nodiscard]] Result<FolderView> create(const Principal &caller, const NewFolder &wanted, const BeforeCommit &last = {});
    [[nodiscard]] Result<FolderView> update(const Principal &caller, const QString &uid, const FolderChange &change,
                                            const BeforeCommit &last = {});
    [[nodiscard]] Result<FolderView> move(const Principal &caller, const QString &uid, const QString &parentUid);
    /// Deletes it with everything inside; answers the folder that was. Fails with InvalidInput if alert rules are inside, unless
    /// @p withAlertRules.
    [[nodiscard]] Result<FolderEntry> remove(const Principal &caller, const QString &uid, bool withAlertRules,
                                             const BeforeCommit &last = {});
    [[nodiscard]] Result<FolderCounts> counts(const Principal &caller, const QString &uid);

    /// The folder with its rights, for the permission routes. Fails unless the caller may administrate it.
    [[nodiscard]] Result<std::pair<FolderEntry, SecuredObject>> administrated(const Principal &caller, const QString &uid);

    /// Fails with Conflict if the title of @p folder is taken, with InvalidInput if its tree of @p levels gets too deep.
    Result<void> checkPlace(OrgId orgId, const FolderEntry &folder, std::size_t levels);
    /// Fails unless the caller may create folders and dashboards in @p parentUid.
    Result<void> requireCreateIn(const Principal &caller, const QString &parentUid);

private:
    struct Found
    {
        FolderEntry folder;
        std::vector<FolderEntry> parents;
        [[nodiscard]] SecuredObject secured() const;
    };
    Result<Found> find(const Principal &caller, const QString &uid, Right least, const QString &action);
    Result<FolderView> view(const Principal &caller, Found found);
    Result<void> removeTree(Transaction &transaction, const Principal &caller, const FolderEntry &folder, bool withAlertRules);
    Result<void> removeAlertRules(Transaction &transaction, const Principal &caller, const SqlValues &folderUids, bool isWanted);
    /// @p folders is a tree, parents first.
    Result<void> addToTrash(const TrashStore::Deletion &deletion, const std::vector<FolderEntry> &folders,
                            const std::vector<DashboardEntry> &dashboards);
    /// Call in the transaction that gives the folder its new uid: takes along what refers to it by the former one.
    Result<void> changeUid(const Principal &caller, const QString &formerUid, const QString &uid, qint64 seq);
    Result<void> checkNoFolderHasTitle(OrgId orgId, const FolderEntry &folder);
    Result<void> checkMove(OrgId orgId, const FolderEntry &folder);
    /// Makes @p folder of what was @p found.
    Result<FolderView> write(const Principal &caller, const Found &found, FolderEntry folder, const BeforeCommit &last);

    Database &m_database;
    FoldersStore &m_folders;
    DashboardsStore &m_dashboards;
    ContentStore &m_content;
    ContentCatalogue &m_catalogue;
    PermissionsService &m_permissions;
    bool m_allowsEqualTitles;
    ChangeLogStore m_changes{m_database};
    FolderContents *m_alertRules = nullptr;
    FolderContents *m_library = nullptr;
};

/// The secured object of something inside the folder whose path from the root is @p path.
[[nodiscard]] std::vector<FolderId> idsOf(const std::vector<FolderEntry> &path);

} // namespace mdash
