#include "widgets/folderchoice.h"

#include "models/dashboardfolders.h"

#include <QComboBox>
#include <QCoreApplication>

namespace mdash::console {

void fillFolderChoices(QComboBox &choice, const std::vector<ContentHit> &hits)
{
    const DashboardFolders tree(hits);
    std::vector<std::pair<QString, QString>> folders;
    for (const ContentHit &hit : hits) {
        if (isFolderHit(hit))
            folders.emplace_back(tree.pathText(hit.uid), hit.uid);
    }
    std::ranges::sort(folders, [](const auto &a, const auto &b) { return QString::localeAwareCompare(a.first, b.first) < 0; });
    const QVariant chosen = choice.currentData();
    choice.setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    choice.setMinimumContentsLength(20);
    choice.clear();
    choice.addItem(QCoreApplication::translate("Dashboards", "Top level"), QString());
    for (const auto &[path, uid] : folders)
        choice.addItem(path, uid);
    choice.setCurrentIndex(std::max(0, choice.findData(chosen)));
}

} // namespace mdash::console
