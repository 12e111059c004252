#pragma once

#include "api/content.h"

#include <QHash>

namespace mdash::console {

[[nodiscard]] bool isFolderHit(const ContentHit &hit);
/// The API path of the folder or dashboard.
[[nodiscard]] QString contentPath(const ContentHit &hit);

/// The folder tree, built from search results.
class DashboardFolders
{
public:
    explicit DashboardFolders(const std::vector<ContentHit> &hits);

    /// The folders from the top level down to @p uid. The chain starts below any folder that the user cannot see.
    [[nodiscard]] std::vector<ContentHit> chainTo(const QString &uid) const;
    /// Returns a path such as `Prod / Databases`, or an empty string for the top level.
    [[nodiscard]] QString pathText(const QString &uid) const;
    /// The folder's directory name in an export: its title, plus its UID if a sibling would get the same name.
    [[nodiscard]] QString directoryOf(const ContentHit &folder) const;

private:
    QHash<QString, ContentHit> m_folders;
    QHash<QString, int> m_duplicates;
};

/// The file in each exported directory that holds its ExportedFolder.
inline constexpr QLatin1StringView folderNoteName{".folder.json"};
/// The file in an exported directory that holds a ContentExport with the folder's library panels.
inline constexpr QLatin1StringView libraryPanelsName{".library-panels.json"};
/// The companion file of the dashboard @p uid, which holds its ContentExport without the dashboard JSON. Inside the dashboard's file,
/// provisioning would show that content to every viewer.
[[nodiscard]] QString companionNameOf(const QString &uid);

} // namespace mdash::console
