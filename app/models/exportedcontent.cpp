#include "models/exportedcontent.h"

namespace mdash::console {

void ExportedContent::addFolder(const ExportedFolder &folder)
{
    if (hasFolder(folder.uid))
        return;
    m_folderAt.insert(folder.uid, m_all.folders.size());
    m_all.folders.push_back(folder);
}

void ExportedContent::addLibraryAndSources(const ContentExport &part)
{
    std::set<QString> neededFolders;
    for (const ExportedLibraryPanel &panel : part.libraryPanels) {
        if (m_panelAt.contains(panel.uid))
            continue;
        m_panelAt.insert(panel.uid, m_all.libraryPanels.size());
        m_all.libraryPanels.push_back(panel);
        neededFolders.insert(panel.folderUid);
    }
    for (auto folder = part.folders.rbegin(); folder != part.folders.rend(); ++folder) {
        if (neededFolders.contains(folder->uid) && !hasFolder(folder->uid))
            neededFolders.insert(folder->parentUid);
    }
    for (const ExportedFolder &folder : part.folders) {
        if (neededFolders.contains(folder.uid))
            addFolder(folder);
    }
    for (const ExportedDataSource &source : part.dataSources) {
        m_sourceNames.insert(source.name);
        if (m_sourceUids.insert(source.uid).second)
            m_all.dataSources.push_back(source);
    }
}

void ExportedContent::addSource(const SourceRef &ref)
{
    if (!m_sourceNames.contains(ref.uid) && m_sourceUids.insert(ref.uid).second)
        m_all.dataSources.push_back({ref.uid, ref.uid, ref.type});
}

ContentExport ExportedContent::part(const QString &folderUid, const std::vector<QString> &panelUids) const
{
    ContentExport part;
    std::set<std::size_t> folders; // in ascending order, parents come first
    const auto addWithParents = [&](QString uid) {
        while (hasFolder(uid) && folders.insert(m_folderAt.value(uid)).second)
            uid = m_all.folders[m_folderAt.value(uid)].parentUid;
    };
    addWithParents(folderUid);
    for (const QString &uid : panelUids) {
        if (m_panelAt.contains(uid))
            addWithParents(part.libraryPanels.emplace_back(m_all.libraryPanels[m_panelAt.value(uid)]).folderUid);
    }
    for (const std::size_t position : folders)
        part.folders.push_back(m_all.folders[position]);
    return part;
}

} // namespace mdash::console
