#pragma once

#include "api/content.h"
#include "api/contentdetails.h"
#include "base/error.h"

namespace mdash::console {

/// A file that somebody wants to import.
struct DashboardFile
{
    QString path;
    QString name; // below what was chosen
    std::vector<FolderToMake> folders; // its directories, outermost first; the uid may be empty
    QString problem; // why it cannot be imported; then the rest is empty
    QString title, uid;
    std::shared_ptr<const std::string> text; // without wrappers
    std::vector<DashboardInput> inputs; // that it leaves open; constants have their proposed value
};

/// Of a dashboard, or of an answer of the API or a resource around one; without path, name and folders.
[[nodiscard]] DashboardFile dashboardFileOf(std::string_view bytes);

/// The files at @p paths, and the *.json in directories among them, but for hidden ones. Waits for the disk.
/// Fails with TooLarge beyond 5,000 files or 256 MiB.
[[nodiscard]] Result<std::vector<DashboardFile>> readDashboardFiles(const QStringList &paths);

} // namespace mdash::console
