#include "models/dashboardexport.h"

#include "api/contentdetails.h"
#include "client/fileio.h"
#include "models/dashboardtext.h"

#include <QSet>

namespace mdash::console {

WriteRequest fileExportRequest(const ContentHit &dashboard, const QString &path)
{
    return {dashboard.title, {.path = storedDashboardPath(dashboard.uid)}, [path](const ApiResponse &response) {
                return fileTextOf(response.body.toStdString()).and_then([&path](const std::string &text) {
                    return writeAtomically(path, text);
                });
            }};
}

std::vector<WriteRequest> treeExportRequests(const std::vector<ContentHit> &dashboards, const DashboardFolders &folders,
                                             const QString &root)
{
    std::vector<WriteRequest> requests;
    QSet<QString> recorded;
    for (const ContentHit &dashboard : dashboards) {
        QString directory = root;
        std::vector<std::pair<QString, std::string>> notes;
        for (const ContentHit &folder : folders.chainTo(dashboard.folderUid.value_or(QString()))) {
            directory += u'/' + folders.directoryOf(folder);
            if (!recorded.contains(folder.uid))
                notes.emplace_back(directory + u'/' + folderNoteName, withLines(jsonOf(CreateFolderRequest{folder.uid, folder.title, {}})));
            recorded.insert(folder.uid);
        }
        WriteRequest request = fileExportRequest(dashboard, directory + u'/' + fileNameOf(dashboard.title, dashboard.uid));
        request.onResponse = [notes, write = request.onResponse](const ApiResponse &response) {
            for (const auto &[path, text] : notes) {
                if (auto written = writeAtomically(path, text); !written)
                    return written;
            }
            return write(response);
        };
        requests.push_back(std::move(request));
    }
    return requests;
}

} // namespace mdash::console
