#pragma once

#include "features/dashboards/folders/foldersservice.h"
#include "features/operations/provisioning/placesstore.h"

namespace mdash {

class TrashService;

/// Finds the folders that provisioning files name. A name keeps its folder when that is renamed, moved or deleted, because a new folder
/// would have the default permissions. One per worker.
class ProvisionedFolders
{
public:
    ProvisionedFolders(Database &database, FoldersService &service, TrashService &trash, PermissionsService &permissions)
        : m_places(database), m_folders(database), m_service(service), m_trash(trash), m_permissions(permissions)
    {}

    /// Returns the uid of the folder, and creates it and its parents if they are missing. Empty for the top level.
    Result<QString> obtain(OrgId orgId, const FolderName &name);
    /// The folder that @p name stood for earlier. It is restored if it is in the trash.
    Result<std::optional<FolderEntry>> recall(OrgId orgId, const FolderName &name);
    Result<void> remember(OrgId orgId, const FolderName &name, const QString &uid);

private:
    /// If @p replacesLost, a new folder has no permissions of its own, because those of the deleted one are unknown.
    Result<FolderEntry> findOrCreate(OrgId orgId, NewFolder wanted, bool replacesLost);

    PlacesStore m_places;
    FoldersStore m_folders;
    FoldersService &m_service;
    TrashService &m_trash;
    PermissionsService &m_permissions;
};

} // namespace mdash
