#include "models/dashboardexport.h"

#include "api/contentdetails.h"
#include "client/wholefile.h"
#include "models/dashboardtext.h"

#include <QSet>

namespace mdash::console {

Order fileExportOrder(const ContentHit &dashboard, const QString &path)
{
    return {dashboard.title, {.path = storedDashboardPath(dashboard.uid)}, [path](const ApiAnswer &answer) {
                return fileTextOf(answer.body.toStdString()).and_then([&path](const std::string &text) { return writeWhole(path, text); });
            }};
}

std::vector<Order> treeExportOrders(const std::vector<ContentHit> &dashboards, const DashboardFolders &folders, const QString &root)
{
    std::vector<Order> orders;
    QSet<QString> noted;
    for (const ContentHit &dashboard : dashboards) {
        QString directory = root;
        std::vector<std::pair<QString, std::string>> notes;
        for (const ContentHit &folder : folders.chainTo(dashboard.folderUid.value_or(QString()))) {
            directory += u'/' + folders.directoryOf(folder);
            if (!noted.contains(folder.uid))
                notes.emplace_back(directory + u'/' + folderNoteName, withLines(jsonOf(FolderToMake{folder.uid, folder.title, {}})));
            noted.insert(folder.uid);
        }
        Order order = fileExportOrder(dashboard, directory + u'/' + fileNameOf(dashboard.title, dashboard.uid));
        order.take = [notes, write = order.take](const ApiAnswer &answer) {
            for (const auto &[path, text] : notes) {
                if (auto written = writeWhole(path, text); !written)
                    return written;
            }
            return write(answer);
        };
        orders.push_back(std::move(order));
    }
    return orders;
}

} // namespace mdash::console
