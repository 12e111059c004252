#pragma once

#include "features/dashboards/dashboards/dashboardsservice.h"
#include "features/operations/provisioning/dashboardplaces.h"

namespace mdash {

/// Release 4 put the dashboards of a nested directory into a top-level folder with the directory's own name. This moves them into nested
/// folders, so that nobody gains or loses access and no alert rule moves. One per worker.
class FlattenedFolders
{
public:
    FlattenedFolders(Database &database, ProvisionedFolders &provisioned, FoldersService &folders, DashboardsService &dashboards,
                     PermissionsService &permissions)
        : m_database(database), m_provisioned(provisioned), m_folders(folders), m_dashboards(dashboards), m_permissions(permissions)
    {}

    /// Whether release 4, which would flatten them again, can no longer run.
    [[nodiscard]] Result<bool> mayMove();
    /// Does nothing until mayMove(). A directory that cannot move is told to @p tell, and tried again next time.
    Result<void> mirror(const std::vector<DashboardProvider> &providers, const std::function<void(const QString &)> &tell);

private:
    struct Directory
    {
        FolderEntry flat;
        ObjectAccess access; // to the flat folder
        QStringList dashboards; // uids
    };
    using Name = std::pair<OrgId, QStringList>;
    using Directories = std::map<Name, Directory>; // parents come first

    Result<void> collect(const DashboardProvider &provider, Directories &directories);
    Result<void> move(const Name &name, const Directories &directories);
    Result<void> moveDashboard(OrgId orgId, const QString &uid, const QString &fromUid, const QString &toUid);
    Result<FolderEntry> obtain(OrgId orgId, const QString &parentUid, const QString &title, const ObjectAccess &access);
    Result<SecuredObject> secured(OrgId orgId, const QString &folderUid);

    Database &m_database;
    ProvisionedFolders &m_provisioned;
    FoldersService &m_folders;
    DashboardsService &m_dashboards;
    PermissionsService &m_permissions;
    PlacesStore m_places{m_database};
    FoldersStore m_foldersStore{m_database};
};

} // namespace mdash
