#pragma once

#include "api/content.h"

#include <QHash>

namespace mdash::console {

[[nodiscard]] bool isFolderHit(const ContentHit &hit);
/// Of the folder or dashboard in the API.
[[nodiscard]] QString contentPath(const ContentHit &hit);

/// The folders among the hits of a search.
class DashboardFolders
{
public:
    explicit DashboardFolders(const std::vector<ContentHit> &hits);

    /// From the top down to @p uid; ends above at a folder that the caller does not see.
    [[nodiscard]] std::vector<ContentHit> chainTo(const QString &uid) const;
    /// `Prod / Databases`; empty for the top.
    [[nodiscard]] QString pathText(const QString &uid) const;
    /// Of its directory in an export: its title, and its uid where a sibling would get the same.
    [[nodiscard]] QString directoryOf(const ContentHit &folder) const;

private:
    QHash<QString, ContentHit> m_folders;
    QHash<QString, int> m_namesakes;
};

/// In each directory of an export: the `uid` and `title` of its folder.
inline constexpr QLatin1StringView folderNoteName{".folder.json"};

} // namespace mdash::console
