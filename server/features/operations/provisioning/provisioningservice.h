#pragma once

#include "features/dashboards/dashboards/dashboardsservice.h"
#include "features/dashboards/folders/foldersservice.h"
#include "features/datasources/correlations/correlationsservice.h"
#include "features/datasources/datasources/datasourcesservice.h"
#include "features/identity/people/organisationsstore.h"
#include "features/operations/provisioning/filesecrets.h"
#include "features/operations/provisioning/foldermigration.h"
#include "features/operations/provisioning/missingfiles.h"
#include "features/operations/provisioning/provisioningfiles.h"
#include "features/operations/provisioning/provisioningstore.h"

namespace mdash {

/// Brings what the provisioning files say into the database; ProvisioningTurn says when. One per worker. Applying the same
/// files again writes nothing; a file that cannot be read or saved is reported and the others are applied.
class ProvisioningService
{
public:
    ProvisioningService(Database &database, DataSourcesService &sources, CorrelationsService &correlations, DashboardsService &dashboards,
                        DashboardPlaces &places, FlattenedFolders &flattened, MissingFiles &missingFiles, const ProvisionedKinds &others,
                        QString root, QMap<QString, QString> environment);

    /// See hashOfFiles().
    [[nodiscard]] QString filesHash() const;
    [[nodiscard]] QString yamlHash() const;
    [[nodiscard]] const QString &root() const { return m_root; }
    /// The shortest `updateIntervalSeconds` of the providers: the cluster agrees on all files at once.
    [[nodiscard]] qint64 updateSeconds() const;
    /// Whether unchanged files have to be applied again, to delete a dashboard whose grace period is over.
    [[nodiscard]] Result<bool> isDeletionDue() { return m_missingFiles.isAnyDue(); }

    using Rules = ProvisioningRules;
    /// False if something could not be saved, and is to be tried again. What cannot be read is only reported.
    Result<bool> applyDataSources(const Rules &rules);
    Result<bool> applyDashboards(const Rules &rules);
    /// What features brought files for.
    Result<bool> applyOthers(const Rules &rules);
    /// For files that are already applied: records their folders and secrets, and moves flattened dashboards when they may move.
    /// Unlike applying the files again, it reverts no edit of a user.
    Result<void> catchUp(const Rules &rules);
    [[nodiscard]] Result<bool> mayMoveFlattened() { return m_flattened.mayMove(); }

private:
    struct File;
    using Known = std::vector<DashboardsStore::Provisioned>;
    using SourceFiles = std::vector<DataSourcesFile>;
    Result<void> checkOrganisation(OrgId orgId);
    Result<void> applySource(ProvisionedSource source, const SourceFiles &files);
    Result<std::optional<DataSource>> meantSource(const ProvisionedSource &wanted, const SourceFiles &files);
    Result<void> prune(const SourceFiles &files, bool mayDelete);
    Result<bool> applyProvider(const DashboardProvider &provider, const Rules &rules);
    Result<bool> applyFiles(const DashboardProvider &provider, const Rules &rules);
    Result<void> deleteUnnamed(const DashboardProvider &provider, const Rules &rules);
    Result<void> releaseOthers(const std::vector<DashboardProvider> &providers);
    Result<File> readFile(const DashboardProvider &provider, const QString &path);
    /// Adds what it saved to @p known, which are the provider's dashboards.
    Result<void> applyFile(const DashboardProvider &provider, const File &file, Known &known);
    Result<void> checkOwner(const DashboardProvider &provider, const File &file, const QString &folderUid, const Known &known);

    ProvisioningStore m_store;
    OrganisationsStore m_organisations;
    DataSourcesService &m_sources;
    CorrelationsService &m_correlations;
    DashboardsService &m_dashboards;
    DashboardsStore m_dashboardsStore;
    DashboardPlaces &m_places;
    FlattenedFolders &m_flattened;
    FileSecrets m_secrets;
    MissingFiles &m_missingFiles;
    const ProvisionedKinds &m_others;
    QString m_root;
    QMap<QString, QString> m_environment;
};

} // namespace mdash
