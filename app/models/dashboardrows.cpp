#include "models/dashboardrows.h"

#include "models/dashboardfolders.h"
#include "models/texts.h"

#include <QCoreApplication>
#include <QDateTime>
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

std::vector<Row> rowsIn(const QString &folder, const HitsByFolder &hits, const QStringList &drafted,
                        const QHash<QString, qint64> &ruleCounts)
{
    std::vector<Row> rows;
    for (const ContentHit *hit : hits.value(folder)) {
        const bool isFolder = isFolderHit(*hit);
        const QString order = (isFolder ? u"0 "_s : u"1 "_s) + hit->title; // folders first
        const bool hasDraft = !isFolder && drafted.contains(hit->uid);
        const qint64 rules = isFolder && !hits.contains(hit->uid) ? ruleCounts.value(hit->uid) : 0;
        const QString title = hasDraft     ? DashboardTexts::tr("%1 (draft)").arg(hit->title)
                              : rules == 1 ? DashboardTexts::tr("%1 (one alert rule)").arg(hit->title)
                              : rules > 1  ? DashboardTexts::tr("%1 (%2 alert rules)").arg(hit->title, QLocale().toString(rules))
                                           : hit->title;
        const Cell name{title, order, State::None, title, -1, isFolder ? u"folder"_s : hasDraft ? u"pencil"_s : u"layout-dashboard"_s};
        rows.push_back({(isFolder ? u"folder/"_s : u"dashboard/"_s) + hit->uid,
                        {name, chipCell(hit->tags)},
                        isFolder && !hit->uid.isEmpty() ? rowsIn(hit->uid, hits, drafted, ruleCounts) : std::vector<Row>(),
                        QVariant::fromValue(*hit)});
    }
    return rows;
}

} // namespace

std::vector<Column> dashboardColumns()
{
    return {{u"name"_s, DashboardTexts::tr("Name")}, {.id = u"tag"_s, .title = DashboardTexts::tr("Tags"), .isOptional = true}};
}

std::vector<Row> dashboardRows(const std::vector<ContentHit> &hits, const QStringList &drafted, const QHash<QString, qint64> &ruleCounts)
{
    QSet<QString> folders;
    for (const ContentHit &hit : hits) {
        if (isFolderHit(hit))
            folders.insert(hit.uid);
    }
    HitsByFolder byFolder;
    for (const ContentHit &hit : hits) {
        const QString folder = hit.folderUid.value_or(QString());
        byFolder[folders.contains(folder) ? folder : QString()].push_back(&hit);
    }
    return rowsIn({}, byFolder, drafted, ruleCounts);
}

QString isoTimeText(const QString &iso)
{
    return timeText(QDateTime::fromString(iso, Qt::ISODate).toMSecsSinceEpoch());
}

QString titlesText(const std::vector<ContentHit> &hits)
{
    QStringList titles;
    for (const ContentHit &each : hits)
        titles.append(each.title);
    return titles.size() > 3 ? DashboardTexts::tr("%1 and %2 more").arg(titles.first(3).join(u", "_s), QString::number(titles.size() - 3))
                             : titles.join(u", "_s);
}

} // namespace mdash::console
