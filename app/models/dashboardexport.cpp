#include "models/dashboardexport.h"

#include "api/contenttransfer.h"
#include "base/try.h"
#include "client/fileio.h"
#include "models/dashboardtext.h"

#include <QDir>

#include <span>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

WriteRequest contentExportRequest(const ContentHit &item, const std::function<Result<void>(ContentExport)> &write)
{
    const QString query = isFolderHit(item) ? u"dashboards=false&folderUid="_s : u"dashboardUid="_s;
    return {item.title,
            {.path = u"/api/content/export?"_s + query + QString::fromLatin1(QUrl::toPercentEncoding(item.uid))},
            [write](const ApiResponse &response) { return readResponse<ContentExport>(response.body.toStdString()).and_then(write); }};
}

/// The companion file comes first, so that an interrupted export leaves no dashboard with outdated permissions.
Result<void> writeExportedDashboard(ContentExport content, const QString &path)
{
    if (content.dashboards.size() != 1)
        return fail(ErrorCode::BadGateway, QCoreApplication::translate("DashboardFiles", "The response contains no dashboard."));
    ExportedDashboard &exported = content.dashboards.front();
    const JsonDocument dashboard = TRY(JsonDocument::parse(std::exchange(exported.dashboard, {}).text));
    TRY(writeAtomically(QFileInfo(path).dir().filePath(companionNameOf(exported.uid)), withLines(jsonOf(content))));
    return writeAtomically(path, portableText(dashboard.root()));
}

/// Writes the responses of one export.
class ExportDirectory
{
public:
    ExportDirectory(DashboardFolders folders, const QString &root) : m_folders(std::move(folders)), m_paths{{QString(), root}} {}

    Result<void> writeDashboard(const ContentHit &hit, ContentExport content)
    {
        const QString directory =
            TRY(pathOf(content.dashboards.empty() ? QString() : content.dashboards.front().folderUid, content.folders));
        return writeExportedDashboard(std::move(content), directory + u'/' + fileNameOf(hit.title, hit.uid));
    }

    Result<void> writeFolders(const ContentExport &content)
    {
        for (const ExportedFolder &folder : content.folders)
            TRY(pathOf(folder.uid, content.folders));
        std::map<QString, std::vector<ExportedLibraryPanel>> panels;
        for (const ExportedLibraryPanel &panel : content.libraryPanels)
            panels[panel.folderUid].push_back(panel);
        for (const auto &[folderUid, inFolder] : panels) {
            const QString directory = TRY(pathOf(folderUid, content.folders));
            TRY(writeAtomically(directory + u'/' + libraryPanelsName,
                                withLines(jsonOf(ContentExport{.libraryPanels = inFolder, .dataSources = content.dataSources}))));
        }
        return {};
    }

private:
    /// Creates the folder's directory and those above it on first use.
    Result<QString> pathOf(const QString &uid, std::span<const ExportedFolder> folders)
    {
        if (m_paths.contains(uid))
            return m_paths.value(uid);
        const auto found = std::ranges::find(folders, uid, &ExportedFolder::uid);
        if (found == folders.end())
            return malformedResponse(u"folderUid "_s + uid);
        ExportedFolder folder = *found;
        const QString parent = TRY(pathOf(folder.parentUid, {folders.begin(), found}));
        const QString path = parent + u'/' + m_folders.directoryOf({.uid = uid, .title = folder.title, .folderUid = folder.parentUid});
        folder.parentUid.clear(); // the directories give the hierarchy
        TRY(writeAtomically(path + u'/' + folderNoteName, withLines(jsonOf(folder))));
        return m_paths[uid] = path;
    }

    DashboardFolders m_folders;
    QHash<QString, QString> m_paths; // by folder UID
};

} // namespace

WriteRequest fileExportRequest(const ContentHit &dashboard, const QString &path)
{
    return contentExportRequest(dashboard, [path](ContentExport content) { return writeExportedDashboard(std::move(content), path); });
}

std::vector<WriteRequest> treeExportRequests(const std::vector<ContentHit> &items, const DashboardFolders &folders, const QString &root)
{
    const auto directory = std::make_shared<ExportDirectory>(folders, root);
    std::vector<WriteRequest> requests;
    for (const ContentHit &item : items) {
        requests.push_back(contentExportRequest(item, [directory, item](ContentExport content) {
            return isFolderHit(item) ? directory->writeFolders(content) : directory->writeDashboard(item, std::move(content));
        }));
    }
    return requests;
}

} // namespace mdash::console
