#include "pages/dashboards/binitems.h"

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

constexpr std::string_view binFolderAnnotation = "grafana.app/folder";

/// Of the resources of a kind; without @p space, those of the caller's organisation, which can only be read.
QString binKindPath(bool isFolder, const QString &version, const QString &space = {})
{
    return u"/apis/%1.grafana.app/%2%3/%1s"_s.arg(isFolder ? u"folder"_s : u"dashboard"_s, version,
                                                  space.isEmpty() ? space : u"/namespaces/"_s + space);
}

void askBin(ClusterClient &client, QObject *context, const QString &path, const QString &query,
            std::function<void(const Result<JsonDocument> &)> done)
{
    const ApiCall call{.path = path + "?labelSelector=grafana.app/get-trash%3Dtrue&"_L1 + query};
    client.send(call, context, [context, done = std::move(done)](const Result<ApiAnswer> &answer) {
        if (!answer)
            return done(tl::unexpected(answer.error()));
        offThread(
            context, [body = answer->body] { return JsonDocument::parse(body.toStdString(), {.bytes = 64u << 20}); }, done);
    });
}

struct BinReading
{
    ClusterClient &client;
    QObject *context;
    std::function<void(const Result<std::vector<BinItem>> &)> done;
    std::vector<BinItem> items = {};
};

/// The last step. A node of an earlier release lacks the route, and restores neither links nor rules.
void readBinAttachments(const std::shared_ptr<BinReading> &reading)
{
    const ApiCall call{.path = u"/api/trash"_s};
    reading->client.send(call, reading->context, [reading](const Result<ApiAnswer> &answer) {
        if (!answer && answer.error().code != ErrorCode::NotFound)
            return reading->done(tl::unexpected(answer.error()));
        const auto trash = JsonDocument::parse(answer ? answer->body.toStdString() : std::string("{}"));
        if (!trash)
            return reading->done(tl::unexpected(trash.error()));
        std::map<QString, JsonValue> newest;
        for (const JsonValue &each : trash->root()["items"].elements())
            newest.emplace(each["kind"].text() + each["uid"].text(), each);
        for (BinItem &item : reading->items) {
            const JsonValue found = newest[(isFolderHit(item.hit) ? u"folder"_s : u"dashboard"_s) + item.hit.uid];
            item.hasPublicLink = found["publicLink"].exists();
            for (const JsonValue &title : found["alertRules"].elements())
                item.alertRules.append(title.text());
        }
        reading->done(reading->items);
    });
}

void readBinPage(const std::shared_ptr<BinReading> &reading, bool isFolder, const QString &token, int page)
{
    const QString query = u"limit=100&continue="_s + QString::fromLatin1(QUrl::toPercentEncoding(token));
    askBin(reading->client, reading->context, binKindPath(isFolder, u"v1"_s), query, [=](const Result<JsonDocument> &list) {
        if (!list)
            return reading->done(tl::unexpected(list.error()));
        for (const JsonValue &item : list->root()["items"].elements()) {
            const JsonValue metadata = item["metadata"];
            reading->items.push_back({{.uid = metadata["name"].text(),
                                       .title = item["spec"]["title"].text(),
                                       .type = isFolder ? u"dash-folder"_s : u"dash-db"_s,
                                       .folderUid = metadata["annotations"][binFolderAnnotation].text()},
                                      metadata["deletionTimestamp"].text()});
        }
        if (const QString next = list->root()["metadata"]["continue"].text(); !next.isEmpty() && page < 50)
            return readBinPage(reading, isFolder, next, page + 1);
        isFolder ? readBinPage(reading, false, {}, 1) : readBinAttachments(reading);
    });
}

struct BinRestoring
{
    Q_DECLARE_TR_FUNCTIONS(Bin)

public:
    ClusterClient &client;
    Jobs &jobs;
    QObject *context;
    std::vector<ContentHit> items;
    QSet<QString> folderUids;
    std::function<void(const OrderResults &)> done;
    std::vector<Order> orders = {};
};

Order restoringOrder(const ContentHit &hit, const JsonValue &item, const QString &version, const QSet<QString> &folderUids)
{
    JsonTree metadata(item["metadata"]);
    metadata.remove("resourceVersion"); // uid and deletionTimestamp tell the node that this is a restore
    if (!folderUids.contains(fromUtf8(metadata["annotations"][binFolderAnnotation].text())))
        metadata.at("annotations").remove(binFolderAnnotation);
    const QString path = binKindPath(isFolderHit(hit), version, item["metadata"]["namespace"].text());
    return {.about = hit.title,
            .call = ApiCall::order("POST", path, withMembersOfObject(item.json(), {{"metadata", metadata.json()}})),
            .proof = OrderProof{contentPath(hit), [](const ApiAnswer &) { return true; }}};
}

/// Reads each, and then gives all orders.
void restoreNext(const std::shared_ptr<BinRestoring> &act, const QString &version = u"v1"_s)
{
    const QString title = BinRestoring::tr("Restore %1").arg(titlesText(act->items));
    if (act->orders.size() == act->items.size())
        return runOrders(act->client, act->jobs, act->context, title, act->orders, act->done);
    const ContentHit hit = act->items[act->orders.size()];
    const QString query = u"fieldSelector=metadata.name%3D"_s + QString::fromLatin1(QUrl::toPercentEncoding(hit.uid));
    askBin(act->client, act->context, binKindPath(isFolderHit(hit), version), query, [=](const Result<JsonDocument> &list) {
        const std::vector<JsonValue> found = list ? list->root()["items"].elements() : std::vector<JsonValue>();
        if (found.empty()) {
            const Error error =
                list ? Error{ErrorCode::NotFound, BinRestoring::tr("%1 is not among the recently deleted items.").arg(hit.title), {}, {}}
                     : list.error();
            act->jobs.fail(act->jobs.start(title), error);
            return act->done({tl::unexpected(error)});
        }
        const QString stored = found.front()["status"]["conversion"]["storedVersion"].text();
        if (version == "v1"_L1 && stored.startsWith("v2"_L1))
            return restoreNext(act, stored);
        act->orders.push_back(restoringOrder(hit, found.front(), version, act->folderUids));
        restoreNext(act);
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

void readBin(ClusterClient &client, QObject *context, std::function<void(const Result<std::vector<BinItem>> &)> done)
{
    readBinPage(std::make_shared<BinReading>(BinReading{client, context, std::move(done)}), true, {}, 1);
}

void restoreFromBin(ClusterClient &client, Jobs &jobs, QObject *context, std::vector<ContentHit> items, const std::vector<ContentHit> &hits,
                    std::function<void(const OrderResults &)> done)
{
    QSet<QString> folderUids;
    for (const std::vector<ContentHit> *list : {&std::as_const(items), &hits}) {
        for (const ContentHit &each : *list) {
            if (isFolderHit(each))
                folderUids.insert(each.uid);
        }
    }
    restoreNext(
        std::make_shared<BinRestoring>(BinRestoring{client, jobs, context, std::move(items), std::move(folderUids), std::move(done)}));
}

} // namespace mdash::console
