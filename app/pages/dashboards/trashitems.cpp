#include "pages/dashboards/trashitems.h"

#include "base/utf8.h"
#include "models/dashboardfolders.h"
#include "models/dashboardrows.h"
#include "models/offthread.h"
#include "panels/upgrade/jsontree.h"

#include <QSet>

#include <map>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

constexpr std::string_view trashFolderAnnotation = "grafana.app/folder";

/// Returns the API path of a resource kind. Without @p space, the path is read-only and refers to the caller's organisation.
QString trashKindPath(bool isFolder, const QString &version, const QString &space = {})
{
    return u"/apis/%1.grafana.app/%2%3/%1s"_s.arg(isFolder ? u"folder"_s : u"dashboard"_s, version,
                                                  space.isEmpty() ? space : u"/namespaces/"_s + space);
}

void fetchTrash(ClusterClient &client, QObject *context, const QString &path, const QString &query,
                std::function<void(const Result<JsonDocument> &)> done)
{
    const ApiCall call{.path = path + "?labelSelector=grafana.app/get-trash%3Dtrue&"_L1 + query};
    client.send(call, context, [context, done = std::move(done)](const Result<ApiResponse> &response) {
        if (!response)
            return done(tl::unexpected(response.error()));
        offThread(context, [body = response->body] { return JsonDocument::parse(body.toStdString(), {.bytes = 64u << 20}); }, done);
    });
}

struct TrashLoad
{
    ClusterClient &client;
    QObject *context;
    std::function<void(const Result<std::vector<TrashItem>> &)> done;
    std::vector<TrashItem> items = {};
};

/// Last step of the load.
void readTrashAttachments(const std::shared_ptr<TrashLoad> &reading)
{
    const ApiCall call{.path = u"/api/trash"_s};
    reading->client.send(call, reading->context, [reading](const Result<ApiResponse> &response) {
        if (!response)
            return reading->done(tl::unexpected(response.error()));
        const auto trash = JsonDocument::parse(response->body.toStdString());
        if (!trash)
            return reading->done(tl::unexpected(trash.error()));
        std::map<QString, JsonValue> newest;
        for (const JsonValue &each : trash->root()["items"].elements())
            newest.emplace(each["kind"].text() + each["uid"].text(), each);
        for (TrashItem &item : reading->items) {
            const JsonValue found = newest[(isFolderHit(item.hit) ? u"folder"_s : u"dashboard"_s) + item.hit.uid];
            if (found.exists())
                item.path = u"/api/trash/%1s/%2"_s.arg(found["kind"].text(), fromUtf8(found["id"].json()));
            item.hasPublicLink = found["publicLink"].exists();
            for (const JsonValue &title : found["alertRules"].elements())
                item.alertRules.append(title.text());
        }
        reading->done(reading->items);
    });
}

void readTrashPage(const std::shared_ptr<TrashLoad> &reading, bool isFolder, const QString &token, int page)
{
    const QString query = u"limit=100&continue="_s + QString::fromLatin1(QUrl::toPercentEncoding(token));
    fetchTrash(reading->client, reading->context, trashKindPath(isFolder, u"v1"_s), query, [=](const Result<JsonDocument> &list) {
        if (!list)
            return reading->done(tl::unexpected(list.error()));
        for (const JsonValue &item : list->root()["items"].elements()) {
            const JsonValue metadata = item["metadata"];
            reading->items.push_back({{.uid = metadata["name"].text(),
                                       .title = item["spec"]["title"].text(),
                                       .type = isFolder ? u"dash-folder"_s : u"dash-db"_s,
                                       .folderUid = metadata["annotations"][trashFolderAnnotation].text()},
                                      metadata["deletionTimestamp"].text()});
        }
        if (const QString next = list->root()["metadata"]["continue"].text(); !next.isEmpty() && page < 50)
            return readTrashPage(reading, isFolder, next, page + 1);
        isFolder ? readTrashPage(reading, false, {}, 1) : readTrashAttachments(reading);
    });
}

struct TrashRestore
{
    Q_DECLARE_TR_FUNCTIONS(Trash)

public:
    ClusterClient &client;
    Jobs &jobs;
    QObject *context;
    std::vector<ContentHit> items;
    QSet<QString> folderUids;
    std::function<void(const BatchResults &)> done;
    std::vector<WriteRequest> requests = {};
};

WriteRequest restoreRequest(const ContentHit &hit, const JsonValue &item, const QString &version, const QSet<QString> &folderUids)
{
    JsonTree metadata(item["metadata"]);
    metadata.remove("resourceVersion"); // uid and deletionTimestamp mark the request as a restore
    if (!folderUids.contains(fromUtf8(metadata["annotations"][trashFolderAnnotation].text())))
        metadata.at("annotations").remove(trashFolderAnnotation);
    const QString path = trashKindPath(isFolderHit(hit), version, item["metadata"]["namespace"].text());
    return {.subject = hit.title,
            .call = ApiCall::submit("POST", path, withMembersOfObject(item.json(), {{"metadata", metadata.json()}})),
            .existenceCheck = ExistenceCheck{contentPath(hit), [](const ApiResponse &) { return true; }}};
}

/// Fetches each item in turn, then sends all restore requests.
void restoreNext(const std::shared_ptr<TrashRestore> &action, const QString &version = u"v1"_s)
{
    const QString title = TrashRestore::tr("Restore %1").arg(titlesText(action->items));
    if (action->requests.size() == action->items.size())
        return runBatch(action->client, action->jobs, action->context, title, action->requests, action->done);
    const ContentHit hit = action->items[action->requests.size()];
    const QString query = u"fieldSelector=metadata.name%3D"_s + QString::fromLatin1(QUrl::toPercentEncoding(hit.uid));
    fetchTrash(action->client, action->context, trashKindPath(isFolderHit(hit), version), query, [=](const Result<JsonDocument> &list) {
        const std::vector<JsonValue> found = list ? list->root()["items"].elements() : std::vector<JsonValue>();
        if (found.empty()) {
            const Error error =
                list ? Error{ErrorCode::NotFound, TrashRestore::tr("%1 is not among the recently deleted items.").arg(hit.title), {}, {}}
                     : list.error();
            action->jobs.fail(action->jobs.start(title), error);
            return action->done({tl::unexpected(error)});
        }
        const QString stored = found.front()["status"]["conversion"]["storedVersion"].text();
        if (version == "v1"_L1 && stored.startsWith("v2"_L1))
            return restoreNext(action, stored);
        action->requests.push_back(restoreRequest(hit, found.front(), version, action->folderUids));
        restoreNext(action);
    });
}

} // namespace

std::vector<ContentHit> withContents(std::vector<ContentHit> tops, const std::vector<ContentHit> &hits)
{
    QSet<QString> opened;
    for (std::size_t i = 0; i < tops.size(); ++i) {
        const QString uid = tops[i].uid;
        if (!isFolderHit(tops[i]) || opened.contains(uid))
            continue;
        opened.insert(uid);
        std::ranges::copy_if(hits, std::back_inserter(tops), [&uid](const ContentHit &each) { return each.folderUid == uid; });
    }
    return tops;
}

void readTrash(ClusterClient &client, QObject *context, std::function<void(const Result<std::vector<TrashItem>> &)> done)
{
    readTrashPage(std::make_shared<TrashLoad>(TrashLoad{client, context, std::move(done)}), true, {}, 1);
}

void restoreFromTrash(ClusterClient &client, Jobs &jobs, QObject *context, std::vector<ContentHit> items,
                      const std::vector<ContentHit> &hits, std::function<void(const BatchResults &)> done)
{
    QSet<QString> folderUids;
    for (const std::vector<ContentHit> *list : {&std::as_const(items), &hits}) {
        for (const ContentHit &each : *list) {
            if (isFolderHit(each))
                folderUids.insert(each.uid);
        }
    }
    restoreNext(
        std::make_shared<TrashRestore>(TrashRestore{client, jobs, context, std::move(items), std::move(folderUids), std::move(done)}));
}

} // namespace mdash::console
