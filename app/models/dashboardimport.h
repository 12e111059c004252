#pragma once

#include "models/dashboardfiles.h"
#include "models/writerequests.h"

namespace mdash::console {

struct ImportChoices
{
    enum class OnConflict { Keep, Replace, Copy };
    QString folderUid; // destination folder; empty for the top level
    OnConflict onConflict = OnConflict::Keep; // for a dashboard with the same UID, or the same title in the folder
    QHash<QString, QString> inputs; // by inputKey(); an empty value uses the file's default
    ImportAccessOptions access; // this and the next apply only to an export
    std::vector<ExportedDataSource> sources;
};

/// The planned action for one file, or for a folder or library panel of an export.
struct ImportStep
{
    enum class Outcome { New, Replace, Copy, Keep, Rejected };
    enum class Kind { Folder, LibraryPanel, Dashboard };
    DashboardFile file; // with its final title, UID and inputs
    Outcome result = Outcome::New;
    QString folderUid, folderText;
    QString note;
    bool lacksSource = false;
    std::vector<CreateFolderRequest> newFolders; // folders that no earlier step creates
    Kind kind = Kind::Dashboard;
    QString warning; // the node's notes
    bool isClosed = false;

    [[nodiscard]] QString key() const { return QString::number(static_cast<int>(kind)) + file.uid; }
    [[nodiscard]] bool writes() const { return result != Outcome::Keep && result != Outcome::Rejected; }
};

[[nodiscard]] QString inputKey(const DashboardInput &input);
/// The data sources of the input's type, with the default one first.
[[nodiscard]] std::vector<DataSourceReport> sourcesFor(const DashboardInput &input, const std::vector<DataSourceReport> &sources);

/// Plans the import as a dry run, with one step per file. @p hits must list all of the cluster's folders and dashboards.
[[nodiscard]] std::vector<ImportStep> planImport(const std::vector<DashboardFile> &files, const std::vector<ContentHit> &hits,
                                                 const ImportChoices &choices);
/// For each step that writes, returns the requests that create its new folders, followed by the import request.
[[nodiscard]] std::vector<WriteRequest> importRequests(const std::vector<ImportStep> &steps);

} // namespace mdash::console
