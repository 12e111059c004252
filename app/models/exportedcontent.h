#pragma once

#include "api/contenttransfer.h"
#include "panels/dashboardmodel.h"

#include <QHash>

#include <set>

namespace mdash::console {

/// The folders, library panels and data sources that the files of an import share. Of two with the same UID, the first is kept.
class ExportedContent
{
public:
    /// The parent must have been added.
    void addFolder(const ExportedFolder &folder);
    /// Adds the library panels of @p part with their folders, and its data sources.
    void addLibraryAndSources(const ContentExport &part);
    /// Adds a data source that no file describes.
    void addSource(const SourceRef &ref);

    [[nodiscard]] bool hasFolder(const QString &uid) const { return m_folderAt.contains(uid); }
    [[nodiscard]] const ContentExport &all() const { return m_all; }
    /// The folder @p folderUid, which may be empty, and the library panels @p panelUids, each with the folders above it.
    [[nodiscard]] ContentExport part(const QString &folderUid, const std::vector<QString> &panelUids) const;

private:
    ContentExport m_all;
    QHash<QString, std::size_t> m_folderAt, m_panelAt; // positions by UID
    std::set<std::string> m_sourceUids, m_sourceNames;
};

} // namespace mdash::console
