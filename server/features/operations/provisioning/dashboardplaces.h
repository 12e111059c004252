#pragma once

#include "features/operations/provisioning/formerdashboards.h"
#include "features/operations/provisioning/provisionedfolders.h"
#include "features/operations/provisioning/provisioningfiles.h"

namespace mdash {

/// The titles of the directories above a provider's file.
[[nodiscard]] QStringList directoriesOf(const QString &path);
/// Changes with the bytes of a dashboard's file, and with the provider's folder. It is stored, so it must not change.
[[nodiscard]] QString checksumOfFile(const DashboardProvider &provider, const QByteArray &bytes);

/// Decides which folder a provisioned dashboard is in. It moves only when the files name another place for it. One per worker.
class DashboardPlaces
{
public:
    DashboardPlaces(Database &database, ProvisionedFolders &provisioned)
        : m_places(database), m_folders(database), m_dashboards(database), m_provisioned(provisioned)
    {}

    /// The uid of the folder that the files name for @p path. Creates it if it is missing.
    Result<QString> namedFolder(const DashboardProvider &provider, const QString &path);
    struct Destination
    {
        QString folderUid;
        bool isHeld = false; // it stays in its folder for now, because the named one has more readers
    };
    /// The same, unless the existing dashboard @p uid stays where it is.
    Result<Destination> folderFor(const DashboardProvider &provider, const QString &path, const QString &checksum, const QString &uid);
    /// Call before each pass over the files.
    void beginPass(std::vector<DashboardProvider> providers) { m_former.emplace(m_places, std::move(providers)); }
    /// The dashboard that @p file takes over, if it has no uid and was renamed. A folder that is created for the file gets no more readers
    /// than any dashboard that it may have been.
    Result<std::optional<PlacesStore::Placed>> predecessor(const DashboardProvider &provider, const FormerDashboards::File &file);
    /// Call in the transaction that saves the dashboard, after it is marked as provisioned.
    Result<void> record(const DashboardProvider &provider, const QString &path, DashboardId id, bool isHeld);
    /// Records the places and folders of the dashboards that have none. Call before the provider's files are applied.
    Result<void> adopt(const DashboardProvider &provider);

private:
    enum class Evidence { Named, Renamed, MovedByUser, NamedAnew };
    Result<FolderName> nameOf(const DashboardProvider &provider, const QString &path);
    Result<Evidence> evidenceOf(const DashboardProvider &provider, const PlacesStore::Placed &dashboard);
    Result<void> adoptFolder(const DashboardProvider &provider, const PlacesStore::Placed &dashboard, Evidence evidence);

    PlacesStore m_places;
    FoldersStore m_folders;
    DashboardsStore m_dashboards;
    ProvisionedFolders &m_provisioned;
    std::optional<FormerDashboards> m_former;
};

} // namespace mdash
