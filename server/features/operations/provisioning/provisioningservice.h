#pragma once

#include "features/dashboards/dashboards/dashboardsservice.h"
#include "features/dashboards/folders/foldersservice.h"
#include "features/operations/provisioning/foldermigration.h"
#include "features/operations/provisioning/missingfiles.h"
#include "features/operations/provisioning/relatedfiles.h"
#include "features/operations/provisioning/sourcefiles.h"
#include "platform/cluster/previousrelease.h"

namespace mdash {

/// Brings what the provisioning files say into the database; ProvisioningTurn says when. One per worker. Applying the same
/// files again writes nothing; a file that cannot be read or saved is reported and the others are applied.
class ProvisioningService
{
public:
    ProvisioningService(Database &database, SourceFiles &sources, DashboardsService &dashboards, DashboardPlaces &places,
                        FlattenedFolders &flattened, MissingFiles &missingFiles, const ProvisionedKinds &others, RelatedFiles &related,
                        QString root, QMap<QString, QString> environment);

    /// For a plan: apply() reads other directories than the node's.
    void use(PathOverrides overrides);
    [[nodiscard]] std::vector<ScannedFile> scan() const;
    [[nodiscard]] FormerFilesHash formerHashOf(const std::vector<ScannedFile> &files) const;
    [[nodiscard]] QString yamlHash() const;
    /// The shortest `updateIntervalSeconds` of the providers: the cluster agrees on all files at once.
    [[nodiscard]] qint64 updateSeconds() const;
    /// Whether unchanged files have to be applied again, to delete a dashboard whose grace period is over.
    [[nodiscard]] Result<bool> isDeletionDue() { return m_missingFiles.isAnyDue(); }

    using Rules = ProvisioningRules;
    /// False if something could not be saved, and is to be tried again. What cannot be read is only reported.
    Result<bool> apply(const Rules &rules);
    /// For files that are already applied: records their folders and secrets, and moves flattened dashboards when they may move.
    /// Unlike applying the files again, it reverts no edit of a user.
    Result<void> catchUp(const Rules &rules);
    [[nodiscard]] Result<bool> mayMoveFlattened() { return m_flattened.mayMove(); }

private:
    struct File;
    using Known = std::vector<DashboardsStore::Provisioned>;
    Result<bool> applyDataSources(const Rules &rules);
    Result<bool> applyDashboards(const Rules &rules);
    RelatedFiles::Selection filesOf(const ProvisionedKind &kind, UnreadItems &unread);
    Result<bool> applyKind(ProvisionedKind &kind, Rules rules);
    Result<bool> applyProvider(const DashboardProvider &provider, const Rules &rules);
    Result<bool> applyFiles(const DashboardProvider &provider, const QStringList &named, const Rules &rules);
    Result<void> deleteUnnamed(const DashboardProvider &provider, const QSet<QString> &named, const Rules &rules);
    Result<void> releaseOthers(const std::vector<DashboardProvider> &providers);
    Result<File> readFile(const DashboardProvider &provider, const QString &path);
    /// Adds what it saved to @p known, which are the provider's dashboards.
    Result<void> applyFile(const DashboardProvider &provider, const File &file, Known &known);
    Result<void> checkOwner(const DashboardProvider &provider, const File &file, const QString &folderUid, const Known &known);

    Database &m_database;
    SourceFiles &m_sources;
    DashboardsService &m_dashboards;
    DashboardsStore m_dashboardsStore;
    DashboardPlaces &m_places;
    FlattenedFolders &m_flattened;
    MissingFiles &m_missingFiles;
    const ProvisionedKinds &m_others;
    RelatedFiles &m_related;
    PathOverrides m_overrides;
    QString m_root;
    QMap<QString, QString> m_environment;
};

} // namespace mdash
