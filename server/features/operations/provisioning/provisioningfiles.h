#pragma once

#include "features/datasources/datasources/datasource.h"
#include "features/operations/provisioning/filemistakes.h"
#include "features/operations/provisioning/provisionedkind.h"

#include "base/error.h"

#include <QMap>
#include <QString>
#include <QStringList>

#include <vector>

namespace mdash {

/// A data source as a provisioning file declares it.
struct ProvisionedSource
{
    OrgId orgId{1};
    DataSourceDraft draft;
    std::string correlations = "[]"; // JSON
    EntryOrigin origin{};
};

struct DeletedSource
{
    OrgId orgId{1};
    QString name;
};

/// datasources/*.yaml
struct DataSourcesFile
{
    QString path;
    std::vector<DeletedSource> deleted;
    std::vector<ProvisionedSource> sources;
    bool prunes = false; // its sources go when no file names them any more
};

inline constexpr qint64 usualUpdateSeconds = 10;

/// One provider of dashboards/*.yaml: a folder of dashboard files.
struct DashboardProvider
{
    QString name;
    OrgId orgId{1};
    QString folder, folderUid; // where the dashboards go; both empty: General
    QString path;              // of the folder with JSON files, absolute
    bool disablesDeletion = false;
    bool allowsUiUpdates = false;
    bool hasFoldersFromFiles = false; // sub-folders of the path become folders
    qint64 updateSeconds = usualUpdateSeconds; // between two looks at its files
    EntryOrigin origin{}; // with a doubt, it moves and deletes no dashboard
};

/// For a plan: directories that are read in place of the node's.
struct PathOverrides
{
    std::map<QString, QString, std::greater<>> directories; // absolute, by the node's path; a subdirectory comes before its parent

    [[nodiscard]] QString localPath(const QString &path) const;
    [[nodiscard]] QString withNodePaths(QString text) const;
};

/// Read every YAML file of `<root>/datasources` and `<root>/dashboards`. Values may hold $NAME, ${NAME}, $__env{NAME} and
/// $__file{/path}; `$$` is a dollar sign. Relative paths of providers count from the file's folder.
/// Files and items that cannot be read are added to @p unread. A missing folder is no failure.
[[nodiscard]] std::vector<DataSourcesFile> readDataSourceFiles(const QString &root, const QMap<QString, QString> &environment,
                                                               UnreadItems &unread);
[[nodiscard]] std::vector<DashboardProvider> readDashboardProviders(const QString &root, const QMap<QString, QString> &environment,
                                                                    UnreadItems &unread, const PathOverrides &overrides = {});

/// The dashboard files of a provider, sorted; relative to its path, so that they are called alike on all nodes.
[[nodiscard]] QStringList dashboardFilesOf(const DashboardProvider &provider);

struct ScannedFile
{
    QString label; // the same on all nodes, wherever their folders lie
    QString path;
    QByteArray digest;
    bool isYaml = false; // its references count
};
/// All files that provisioning reads. @p otherFolders of @p root hold YAML files of other kinds.
[[nodiscard]] std::vector<ScannedFile> scanFiles(const QString &root, const QMap<QString, QString> &environment,
                                                 const QStringList &otherFolders = {});
/// The same without the dashboards, which may be many.
[[nodiscard]] std::vector<ScannedFile> scanYamlFiles(const QString &root, const QMap<QString, QString> &environment,
                                                     const QStringList &otherFolders);
/// 64 hexadecimal digits: equal on nodes with equal files.
[[nodiscard]] QString hashOfFiles(const std::vector<ScannedFile> &files);

/// The documents of the file @p path. One that has none of @p keys is unread too.
[[nodiscard]] std::vector<ProvisioningFile> readProvisioningFile(const QString &path, const QStringList &keys,
                                                                 const QMap<QString, QString> &environment, UnreadItems &unread);
/// The same for every YAML file of @p folder, sorted by name.
[[nodiscard]] std::vector<ProvisioningFile> readProvisioningFiles(const QString &folder, const QStringList &keys,
                                                                  const QMap<QString, QString> &environment, UnreadItems &unread);

/// False if its files cannot be listed and opened. It must not be taken for empty then.
[[nodiscard]] bool isReadableDirectory(const QString &path);
[[nodiscard]] UserText unreadableDirectoryText(const QString &path);

/// The files of @p folder that are read, as absolute paths.
[[nodiscard]] QStringList yamlFilesIn(const QString &folder);

} // namespace mdash
