#include "features/dashboards/search/searchroutes.h"

#include "api/codec/describedjson.h"
#include "api/content.h"
#include "base/try.h"
#include "features/dashboards/content/slug.h"
#include "platform/http/paging.h"
#include "platform/work/workers.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr qint64 mostHits = Paging::most;

/// Values of a repeated parameter; clients also join ids and uids by commas.
QStringList listOf(const Request &request, std::string_view name)
{
    QStringList values;
    for (const QString &value : request.queryAll(name))
        values += value.split(u',', Qt::SkipEmptyParts);
    return values;
}

std::vector<qint64> numbersOf(const Request &request, std::string_view name)
{
    std::vector<qint64> numbers;
    for (const QString &value : listOf(request, name)) {
        bool isNumber = false;
        const qint64 number = value.toLongLong(&isNumber);
        if (isNumber)
            numbers.push_back(number);
    }
    return numbers;
}

SearchQuery queryOf(const Request &request)
{
    SearchQuery query;
    query.text = request.query("query").value_or(QString());
    query.tags = request.queryAll("tag");
    query.tags.removeAll(QString());
    const QString type = request.query("type").value_or(QString());
    query.folders = type != "dash-db"_L1;
    query.dashboards = !type.startsWith("dash-folder"_L1);
    query.dashboardIds = numbersOf(request, "dashboardIds");
    query.folderIds = numbersOf(request, "folderIds");
    query.dashboardUids = listOf(request, "dashboardUIDs") + listOf(request, "dashboardUID");
    query.folderUids = listOf(request, "folderUIDs");
    query.onlyStarred = request.queryBoolean("starred");
    query.least = request.query("permission") == u"Edit"_s ? Right::Edit : Right::View;
    query.descending = request.query("sort") == u"alpha-desc"_s;
    const Paging paging = Paging::of(request, request.queryInteger("limit", 0), Paging::unlimited);
    query.limit = paging.perPage;
    query.offset = paging.offset();
    return query;
}

ContentHit reportOf(const SearchHit &hit, const QString &subUrl, bool isDeleted)
{
    ContentHit report{hit.id, hit.uid, hit.title, u"db/"_s + hit.slug};
    report.url = hit.isFolder ? folderUrlOfSlug(subUrl, hit.uid, hit.slug) : dashboardUrlOfSlug(subUrl, hit.uid, hit.slug);
    report.type = hit.isFolder ? u"dash-folder"_s : u"dash-db"_s;
    report.tags = hit.tags;
    report.isStarred = hit.isStarred;
    report.isDeleted = isDeleted;
    report.panels = hit.panels;
    if (hit.folderId.isSet()) {
        report.folderId = hit.folderId.value;
        report.folderUid = hit.folderUid;
        report.folderTitle = hit.folderTitle;
        report.folderUrl = folderUrlOfSlug(subUrl, hit.folderUid, hit.folderSlug);
    }
    return report;
}

} // namespace

void SearchRoutes::declare(Router &router)
{
    router.add({Method::Get, "/api/search", Access::signedIn(), 0, handler(this, &SearchRoutes::search)});
    router.add({Method::Get, "/api/search/sorting", Access::signedIn(), 0, handler(this, &SearchRoutes::sorting)});
    router.add({Method::Get, "/api/dashboards/tags", Access::signedIn(), 0, handler(this, &SearchRoutes::tags)});
    router.add({Method::Get, "/api/dashboards/ids/:ids", Access::signedIn(), 0, handler(this, &SearchRoutes::uids)});
}

Reply SearchRoutes::search(const Request &request, const Principal &caller)
{
    const bool isOfTrash = request.queryBoolean("deleted");
    SearchQuery query = queryOf(request);
    if (query.limit > mostHits)
        return fail(
            ErrorCode::Unprocessable,
            userText("search.limitTooHigh", u"Limit is above maximum allowed (5000), use page parameter to access hits beyond limit"_s));
    if (!query.dashboardIds.empty() && !query.dashboardUids.isEmpty())
        return fail(ErrorCode::InvalidInput, userText("search.uidsAndIds", u"search supports UIDs or IDs, not both"_s));
    if (request.queryBoolean("subfolders"))
        query.folderUids = TRY(m_search.withSubfolders(caller.orgId, query.folderUids));
    const auto respond = [this, isOfTrash](const std::vector<SearchHit> &hits) {
        return Response::json(jsonBody([&](JsonWriter &json) {
            json.beginArray();
            for (const SearchHit &hit : hits)
                writeJson(json, reportOf(hit, m_subUrl, isOfTrash));
            json.endArray();
        }));
    };
    if (request.queryBoolean("panelTitleSearch") && !query.text.isEmpty() && !isOfTrash)
        return continueOn(m_panels.worker, m_panels.search(caller, query, request.isUnwanted),
                          [respond](const Result<std::vector<SearchHit>> &hits) { return hits.map(respond); });
    return (isOfTrash ? searchTrash(caller, query) : m_search.search(caller, query)).map(respond);
}

Result<Response> SearchRoutes::sorting(const Request &, const Principal &)
{
    return Response::json(R"json({"sortOptions":[{"name":"alpha-asc","displayName":"Alphabetically (A–Z)","description":"Sort results in an alphabetically ascending order","meta":""},{"name":"alpha-desc","displayName":"Alphabetically (Z–A)","description":"Sort results in an alphabetically descending order","meta":""}]})json");
}

Result<Response> SearchRoutes::tags(const Request &, const Principal &caller)
{
    return m_search.tags(caller).map([](const std::map<QString, int> &tags) {
        return Response::json(jsonBody([&](JsonWriter &json) {
            json.beginArray();
            for (const auto &[term, count] : tags)
                json.beginObject().member("term", term).member("count", count).endObject();
            json.endArray();
        }));
    });
}

Result<Response> SearchRoutes::uids(const Request &request, const Principal &caller)
{
    std::vector<DashboardId> ids;
    for (const QString &id : request.param("ids").split(u',', Qt::SkipEmptyParts))
        ids.push_back(DashboardId{id.toLongLong()});
    return m_search.uids(caller, ids).map([](const QStringList &uids) {
        return Response::json(jsonBody([&](JsonWriter &json) {
            json.beginArray();
            for (const QString &uid : uids)
                json.value(uid);
            json.endArray();
        }));
    });
}

} // namespace mdash
