#include "features/datasources/queryhistory/queryhistoryroutes.h"

#include "api/codec/bodyreader.h"
#include "base/timerange.h"
#include "platform/crypto/random.h"
#include "platform/http/paging.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr qint64 millisOfSecond = 1'000;

Result<QueryHistoryOwner> ownerOf(const Principal &caller)
{
    if (!caller.userId.isSet())
        return fail(ErrorCode::Unauthenticated, u"Unauthorized"_s);
    return QueryHistoryOwner{caller.orgId, caller.userId};
}

void write(JsonWriter &json, const QueryHistoryEntry &entry, const Principal &caller)
{
    json.beginObject().member("uid", entry.uid).member("datasourceUid", entry.dataSourceUid).member("createdBy", caller.userId.value);
    json.member("createdAt", entry.createdAt / millisOfSecond).member("comment", entry.comment).rawMember("queries", entry.queries);
    json.member("starred", entry.isStarred).endObject();
}

Response answer(const QueryHistoryEntry &entry, const Principal &caller)
{
    return Response::json(jsonBody([&](JsonWriter &json) {
        json.beginObject().key("result");
        write(json, entry, caller);
        json.endObject();
    }));
}

/// An entry without a time; @p place is where it is in the body.
Result<QueryHistoryEntry> readEntry(const JsonValue &value, const QString &place)
{
    constexpr qsizetype longestUid = 40;
    BodyReader body(value, place);
    QueryHistoryEntry entry{.uid = randomUid(), .dataSourceUid = body.text("datasourceUid"), .comment = body.text("comment")};
    entry.createdAt = std::clamp<qint64>(body.integer("createdAt"), 0, 100'000'000'000) * millisOfSecond;
    entry.isStarred = body.boolean("starred");
    if (body.elements("queries").empty())
        body.refuse("queries", userText("expected.queryList", u"a list of queries"_s));
    if (entry.dataSourceUid.size() > longestUid)
        body.refuse("datasourceUid", userText("expected.max40Characters", u"at most 40 characters"_s));
    entry.queries = value.member("queries").json();
    return body.done().map([&] { return entry; });
}

} // namespace

void QueryHistoryRoutes::declare(Router &router)
{
    const std::string all = "/api/query-history";
    const Access anyone = Access::member();
    const Effect changes = Effect::writesUnrecorded();
    router.add({Method::Get, all, anyone, 0, handler(this, &QueryHistoryRoutes::list)});
    router.add({Method::Post, all, anyone, changes, 256_KiB, handler(this, &QueryHistoryRoutes::create)});
    router.add({Method::Post, all + "/migrate", anyone, changes, 1_MiB, handler(this, &QueryHistoryRoutes::migrate)});
    router.add({Method::Post, all + "/star/:uid", anyone, changes, 1_KiB, handler(this, &QueryHistoryRoutes::star)});
    router.add({Method::Delete, all + "/star/:uid", anyone, changes, 1_KiB, handler(this, &QueryHistoryRoutes::star)});
    router.add({Method::Patch, all + "/:uid", anyone, changes, 16_KiB, handler(this, &QueryHistoryRoutes::comment)});
    router.add({Method::Delete, all + "/:uid", anyone, changes, 1_KiB, handler(this, &QueryHistoryRoutes::remove)});
}

Result<QueryHistoryStore::Filter> QueryHistoryRoutes::filterOf(const Request &request)
{
    QueryHistoryStore::Filter filter;
    filter.dataSourceUids = request.queryAll("datasourceUid");
    filter.dataSourceUids.removeAll(QString());
    filter.text = request.query("searchString").value_or(QString());
    filter.onlyStarred = request.queryBoolean("onlyStarred");
    filter.oldestFirst = request.query("sort") == u"time-asc"_s;
    const std::tuple<std::string_view, RoundTo, qint64 &> ends[] = {{"from", RoundTo::Start, filter.from}, {"to", RoundTo::End, filter.to}};
    for (const auto &[name, round, end] : ends) {
        const std::string text = request.query(name).value_or(QString()).toStdString();
        if (text.empty() || text == "0")
            continue;
        const auto time = parseTime(text, m_clock.now(), QTimeZone::utc(), round);
        if (!time)
            return tl::unexpected(time.error());
        end = time->time_since_epoch().count();
    }
    return filter;
}

Result<Response> QueryHistoryRoutes::list(const Request &request, const Principal &caller)
{
    constexpr qint64 usual = 100;
    const auto owner = ownerOf(caller);
    auto filter = filterOf(request);
    if (!owner || !filter)
        return tl::unexpected(!owner ? owner.error() : filter.error());
    const Paging paging = Paging::of(request, request.queryInteger("limit", usual), Paging::most);
    filter->limit = paging.perPage;
    filter->offset = paging.offset();
    const auto total = m_history.count(*owner, *filter);
    const auto found = m_history.list(*owner, *filter);
    if (!total || !found)
        return tl::unexpected(!total ? total.error() : found.error());
    return Response::json(jsonBody([&](JsonWriter &json) {
        json.beginObject().key("result").beginObject().member("totalCount", *total).member("page", paging.page).member("perPage", paging.perPage);
        json.key("queryHistory").beginArray();
        for (const QueryHistoryEntry &entry : *found)
            write(json, entry, caller);
        json.endArray().endObject().endObject();
    }));
}

Result<Response> QueryHistoryRoutes::create(const Request &request, const Principal &caller)
{
    const auto owner = ownerOf(caller);
    const auto document = request.json();
    if (!owner || !document)
        return tl::unexpected(!owner ? owner.error() : document.error());
    auto entry = readEntry(document->root(), {});
    if (!entry)
        return tl::unexpected(entry.error());
    entry->createdAt = 0;
    return m_history.insert(*owner, {*entry})
        .and_then([&] { return m_history.find(*owner, entry->uid); })
        .map([&](const std::optional<QueryHistoryEntry> &made) { return answer(made.value_or(*entry), caller); });
}

/// Takes over what a browser kept itself.
Result<Response> QueryHistoryRoutes::migrate(const Request &request, const Principal &caller)
{
    const auto owner = ownerOf(caller);
    const auto document = request.json();
    if (!owner || !document)
        return tl::unexpected(!owner ? owner.error() : document.error());
    BodyReader body(document->root());
    std::vector<QueryHistoryEntry> entries;
    for (const JsonValue &value : body.elements("queries")) {
        auto entry = readEntry(value, u"queries[%1]"_s.arg(entries.size()));
        if (!entry)
            return tl::unexpected(entry.error());
        entries.push_back(std::move(*entry));
    }
    if (const auto readable = body.done(); !readable)
        return tl::unexpected(readable.error());
    return m_history.insert(*owner, entries).map([&] {
        return Response::json(jsonBody([&](JsonWriter &json) {
            json.beginObject().member("message", "Query history successfully migrated").member("totalCount", entries.size());
            json.member("starredCount", static_cast<qint64>(std::ranges::count(entries, true, &QueryHistoryEntry::isStarred))).endObject();
        }));
    });
}

Result<QueryHistoryEntry> QueryHistoryRoutes::named(const Request &request, const Principal &caller)
{
    return ownerOf(caller)
        .and_then([&](const QueryHistoryOwner &owner) { return m_history.find(owner, request.param("uid")); })
        .and_then([](std::optional<QueryHistoryEntry> found) -> Result<QueryHistoryEntry> {
            if (!found)
                return fail(ErrorCode::NotFound, userText("queryHistory.notFound", u"Query in query history not found"_s));
            return *std::move(found);
        });
}

Result<Response> QueryHistoryRoutes::comment(const Request &request, const Principal &caller)
{
    const auto document = request.json();
    if (!document)
        return tl::unexpected(document.error());
    BodyReader body(document->root());
    const QString comment = body.text("comment");
    if (const auto readable = body.done(); !readable)
        return tl::unexpected(readable.error());
    auto entry = named(request, caller);
    if (!entry)
        return tl::unexpected(entry.error());
    entry->comment = comment;
    return m_history.setComment({caller.orgId, caller.userId}, entry->uid, comment).map([&] { return answer(*entry, caller); });
}

Result<Response> QueryHistoryRoutes::star(const Request &request, const Principal &caller)
{
    auto entry = named(request, caller);
    if (!entry)
        return tl::unexpected(entry.error());
    entry->isStarred = request.method == Method::Post;
    return m_history.setStarred({caller.orgId, caller.userId}, entry->uid, entry->isStarred).map([&] { return answer(*entry, caller); });
}

Result<Response> QueryHistoryRoutes::remove(const Request &request, const Principal &caller)
{
    const auto entry = named(request, caller);
    if (!entry)
        return tl::unexpected(entry.error());
    return m_history.remove({caller.orgId, caller.userId}, entry->uid).map([&] {
        return Response::json(jsonBody([&](JsonWriter &json) { json.beginObject().member("id", entry->id).member("message", "Query deleted").endObject(); }));
    });
}

} // namespace mdash
