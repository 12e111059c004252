#pragma once

#include "features/dashboards/folders/foldersservice.h"
#include "features/operations/provisioning/placesstore.h"

namespace mdash {

class TrashService;

/// Takes from @p access whatever @p limit does not give.
void narrowAccessTo(ObjectAccess &access, const ObjectAccess &limit);

/// Finds the folders that provisioning files name. A name keeps its folder when that is renamed, moved or deleted, because a new folder
/// would have the default permissions. One per worker.
class ProvisionedFolders
{
public:
    ProvisionedFolders(Database &database, FoldersService &service, TrashService &trash, PermissionsService &permissions)
        : m_database(database), m_places(database), m_folders(database), m_service(service), m_trash(trash), m_permissions(permissions)
    {}

    /// Returns the uid of the folder, and creates it and its parents if they are missing. Empty for the top level.
    Result<QString> obtain(OrgId orgId, const FolderName &name);
    /// The folder that @p name stood for earlier. It is restored if it is in the trash.
    Result<std::optional<FolderEntry>> recall(OrgId orgId, const FolderName &name);
    Result<void> remember(OrgId orgId, const FolderName &name, const QString &uid);

    /// Call before each pass over the files.
    void beginPass() { m_created.clear(); }
    /// Call before the files move something from the folder @p fromUid to @p toUid. Nobody has chosen the permissions of a folder that this
    /// pass has created, so it gets those of what moves into it. @p topLevelObject is the object itself, if it comes from the top level.
    Result<void> prepareMove(OrgId orgId, const QString &fromUid, const QString &toUid, DashboardId topLevelObject = {});
    /// Whether the dashboard @p id would get new readers by a move from the folder @p fromUid to @p toUid.
    [[nodiscard]] Result<bool> wouldOpen(OrgId orgId, DashboardId id, const QString &fromUid, const QString &toUid);

private:
    Result<void> restoreAccessBelow(OrgId orgId, FolderId parent);
    /// If @p replacesLost, a new folder has no permissions of its own, because those of the deleted one are unknown.
    Result<FolderEntry> findOrCreate(OrgId orgId, NewFolder wanted, bool replacesLost);

    Database &m_database;
    PlacesStore m_places;
    FoldersStore m_folders;
    FoldersService &m_service;
    TrashService &m_trash;
    PermissionsService &m_permissions;
    std::map<FolderId, std::optional<ObjectAccess>> m_created; // in this pass, with what prepareMove() has given them
};

} // namespace mdash
