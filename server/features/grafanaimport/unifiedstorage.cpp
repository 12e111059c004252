#include "features/grafanaimport/unifiedstorage.h"

#include "base/json.h"
#include "base/try.h"
#include "features/dashboards/folders/folderrules.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

SourceContent contentOfResource(const ForeignRow &row, qint64 orgId, bool isFolder)
{
    SourceContent content{orgId, isFolder, row.text("name")};
    content.json = row.utf8("value");
    const auto document = JsonDocument::parse(content.json);
    if (!document) {
        content.title = content.uid;
        content.problem = document.error().detail;
        return content;
    }
    const JsonValue metadata = document->root()["metadata"], spec = document->root()["spec"];
    content.folderUid = folderUidOf(metadata["annotations"]["grafana.app/folder"].text());
    content.title = spec["title"].text();
    content.description = spec["description"].text();
    if (!metadata["deletionTimestamp"].isNull())
        content.problem = deletedInGrafanaProblem;
    else if (metadata["annotations"]["grafana.app/blob"].exists())
        content.problem = u"Grafana stores its panels outside this table: export the dashboard and import it"_s;
    return content;
}

} // namespace

Result<bool> hasMovedToUnifiedStorage(ForeignDatabase &source)
{
    // Grafana 12.1 to 12.3 record the move here, and leave the old tables behind.
    const auto statuses = TRY(source.all({"kv_store", {{"namespace", u"unified.dualwrite"_s}}}));
    for (const ForeignRow &row : statuses) {
        const auto status = JsonDocument::parse(row.utf8("value"));
        if (row.text("key") == "dashboards.dashboard.grafana.app"_L1 && status && status->root()["read_unified"].boolean())
            return true;
    }
    return source.all({"unifiedstorage_migration_log", {{"migration_id", u"folders and dashboards migration"_s}, {"success", true}}})
        .map([](const std::vector<ForeignRow> &rows) { return !rows.empty(); });
}

Result<void> forEachUnifiedContent(ForeignDatabase &source, bool areFolders, const std::function<Result<void>(SourceContent)> &take)
{
    const QString kind = areFolders ? u"folder"_s : u"dashboard"_s;
    const auto organisations = TRY(source.all({"org"}));
    for (const ForeignRow &org : organisations) { // filtering on all four columns makes each page an index range scan
        const QString name = org.integer("id") == 1 ? u"default"_s : u"org-"_s + org.text("id");
        const ForeignRows rows{"resource",
                               {{"namespace", name}, {"group", QString(kind + ".grafana.app"_L1)}, {"resource", QString(kind + u's')}},
                               "name",
                               25};
        TRY(source.forEach(rows, [&](const ForeignRow &row) { return take(contentOfResource(row, org.integer("id"), areFolders)); }));
    }
    return {};
}

qint64 formerIdOf(const SourceContent &content)
{
    const auto document = JsonDocument::parse(content.json);
    return document ? document->root()["metadata"]["labels"]["grafana.app/deprecatedInternalID"].text().toLongLong() : 0;
}

Result<std::map<QString, qint64>> otherUnifiedKinds(ForeignDatabase &source)
{
    std::map<QString, qint64> counts;
    for (const QString &kind : {u"playlists"_s, u"shorturls"_s, u"snapshots"_s, u"correlations"_s}) {
        TRY(source.forEach({"resource", {{"resource", kind}}, "name"}, [&](const ForeignRow &) {
            ++counts[kind];
            return Result<void>();
        }));
    }
    return counts;
}

} // namespace mdash
