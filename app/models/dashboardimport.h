#pragma once

#include "models/dashboardfiles.h"
#include "models/orders.h"

namespace mdash::console {

struct ImportChoices
{
    enum class Clash { Keep, Replace, Copy };
    QString folderUid; // below which all goes; empty: the top
    Clash clash = Clash::Keep; // with a dashboard of the same uid, or of the same title in that folder
    QHash<QString, QString> inputs; // by inputKey(); empty: as the file proposes
};

/// What would become of one file.
struct ImportStep
{
    enum class Verdict { New, Replace, Copy, Keep, Refused };
    DashboardFile file; // with the title, uid and inputs that it gets
    Verdict verdict = Verdict::New;
    QString folderUid, folderText;
    QString note;
    bool lacksSource = false;
    std::vector<FolderToMake> newFolders; // that no step before it makes

    [[nodiscard]] bool writes() const { return verdict != Verdict::Keep && verdict != Verdict::Refused; }
};

[[nodiscard]] QString inputKey(const DashboardInput &input);
/// Those of the input's type, the default one first.
[[nodiscard]] std::vector<DataSourceReport> sourcesFor(const DashboardInput &input, const std::vector<DataSourceReport> &sources);

/// The dry run against @p hits, which is all that the cluster has: a step for each file.
[[nodiscard]] std::vector<ImportStep> planImport(const std::vector<DashboardFile> &files, const std::vector<ContentHit> &hits,
                                                 const ImportChoices &choices);
/// For each step that writes, the orders for its new folders and then its own.
[[nodiscard]] std::vector<Order> importOrders(const std::vector<ImportStep> &steps);

} // namespace mdash::console
