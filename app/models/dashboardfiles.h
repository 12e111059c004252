#pragma once

#include "api/content.h"
#include "api/contentdetails.h"
#include "base/error.h"
#include "models/exportedcontent.h"

namespace mdash::console {

/// A file selected for import.
struct DashboardFile
{
    QString path;
    QString name; // path relative to the selection
    std::vector<CreateFolderRequest> folders; // parent directories, outermost first; the UIDs are those in ImportFiles::content
    QString problem; // why the file cannot be imported; if set, the fields below are empty
    QString title, uid;
    std::shared_ptr<const std::string> text; // the dashboard JSON, unwrapped
    std::vector<DashboardInput> inputs; // inputs to fill in; constants have their default value
    std::vector<SourceRef> sources;
    std::vector<QString> libraryPanelUids;
    ExportedAccess access{.usesDefaults = true};
};

struct ImportFiles
{
    std::vector<DashboardFile> files;
    ExportedContent content;
    bool isExport = false; // some were written by a console, so permissions matter
};

[[nodiscard]] QString freshUid();

/// Parses a dashboard, or an API response or resource that wraps one. Does not set `path`, `name` or `folders`.
[[nodiscard]] DashboardFile dashboardFileOf(std::string_view bytes);

/// Reads the files at @p paths. Directories are searched recursively for *.json files that are not hidden. Blocks on disk I/O. Fails with
/// TooLarge above 5,000 files or 256 MiB.
[[nodiscard]] Result<ImportFiles> readDashboardFiles(const QStringList &paths);

} // namespace mdash::console
