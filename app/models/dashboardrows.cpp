#include "models/dashboardrows.h"

#include <QCoreApplication>
#include <QHash>
#include <QSet>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

struct DashboardTexts
{
    Q_DECLARE_TR_FUNCTIONS(Dashboards)
};

using HitsByFolder = QHash<QString, std::vector<const ContentHit *>>;

std::vector<Row> rowsIn(const QString &folder, const HitsByFolder &hits)
{
    std::vector<Row> rows;
    for (const ContentHit *hit : hits.value(folder)) {
        const bool isFolder = hit->type == "dash-folder"_L1;
        const QString order = (isFolder ? u"0 "_s : u"1 "_s) + hit->title; // folders first
        const Cell name{hit->title, order, State::None, hit->title, -1, isFolder ? u"folder"_s : u"layout-dashboard"_s};
        rows.push_back({(isFolder ? u"folder/"_s : u"dashboard/"_s) + hit->uid,
                        {name, {hit->tags.join(u", "_s), {}}},
                        isFolder && !hit->uid.isEmpty() ? rowsIn(hit->uid, hits) : std::vector<Row>(),
                        QVariant::fromValue(*hit)});
    }
    return rows;
}

} // namespace

std::vector<Column> dashboardColumns()
{
    return {{u"name"_s, DashboardTexts::tr("Name")}, {u"tag"_s, DashboardTexts::tr("Tags")}};
}

std::vector<Row> dashboardRows(const std::vector<ContentHit> &hits)
{
    QSet<QString> folders;
    for (const ContentHit &hit : hits) {
        if (hit.type == "dash-folder"_L1)
            folders.insert(hit.uid);
    }
    HitsByFolder byFolder;
    for (const ContentHit &hit : hits) {
        const QString folder = hit.folderUid.value_or(QString());
        byFolder[folders.contains(folder) ? folder : QString()].push_back(&hit);
    }
    return rowsIn({}, byFolder);
}

} // namespace mdash::console
