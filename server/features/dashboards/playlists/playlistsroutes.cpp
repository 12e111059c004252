#include "features/dashboards/playlists/playlistsroutes.h"

#include "api/codec/bodyreader.h"
#include "base/try.h"
#include "features/dashboards/content/slug.h"
#include "platform/http/paging.h"

#include <map>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

Result<Playlist> readPlaylistBody(const JsonDocument &document)
{
    BodyReader body(document.root());
    Playlist playlist{0, body.text("uid"), body.requiredText("name"), body.text("interval"), {}, body.version("version")};
    std::multimap<qint64, PlaylistItem> byOrder; // preserves the order of equal keys
    for (const JsonValue &each : body.elements("items")) {
        BodyReader item(each, u"items[%1]"_s.arg(byOrder.size()));
        byOrder.emplace(item.integer("order"), PlaylistItem{item.text("type"), item.text("value"), item.text("title")});
        TRY(item.done());
    }
    for (const auto &[order, item] : byOrder)
        playlist.items.push_back(item);
    return body.done().map([&] { return playlist; });
}

void writePlaylistItems(JsonWriter &json, const Playlist &playlist)
{
    json.beginArray();
    for (int order = 1; const PlaylistItem &item : playlist.items) {
        json.beginObject().member("id", order).member("playlistid", playlist.id).member("type", item.type).member("title", item.title);
        json.member("value", item.value).member("order", order++).endObject();
    }
    json.endArray();
}

JsonWriter &beginPlaylist(JsonWriter &json, const Playlist &playlist)
{
    json.beginObject().member("id", playlist.id).member("uid", playlist.uid);
    return json.member("name", playlist.name).member("interval", playlist.interval);
}

Response playlistResponse(const Playlist &playlist)
{
    return Response::json(jsonBody([&](JsonWriter &json) {
        writePlaylistItems(beginPlaylist(json, playlist).member("version", playlist.version).key("items"), playlist);
        json.endObject();
    }));
}

Response playlistListResponse(const std::vector<Playlist> &playlists, qint64 total)
{
    Response response = Response::json(jsonBody([&](JsonWriter &json) {
        json.beginArray();
        for (const Playlist &playlist : playlists)
            beginPlaylist(json, playlist).endObject();
        json.endArray();
    }));
    return response.header("X-Total-Count", std::to_string(total));
}

/// The dashboards in @p visible that the playlist's items select, in item order.
std::vector<const SearchHit *> playedDashboards(const Playlist &playlist, const std::vector<SearchHit> &visible)
{
    QHash<std::pair<QString, QString>, std::vector<const SearchHit *>> named;
    for (const SearchHit &hit : visible) {
        named[{u"dashboard_by_uid"_s, hit.uid}].push_back(&hit);
        named[{u"dashboard_by_id"_s, QString::number(hit.id)}].push_back(&hit);
        for (const QString &tag : hit.tags)
            named[{u"dashboard_by_tag"_s, tag}].push_back(&hit);
    }
    std::vector<const SearchHit *> played;
    for (const PlaylistItem &item : playlist.items) {
        if (std::ssize(played) < Paging::most)
            std::ranges::copy(named[{item.type, item.value}], std::back_inserter(played));
    }
    return played;
}

} // namespace

void PlaylistsRoutes::declare(Router &router)
{
    const Access reads = Access::to("playlists:read"), writes = Access::to("playlists:write");
    const Effect changes = Effect::writes({"playlist", "uid", "/api/playlists/:uid"});
    router.add({Method::Get, "/api/playlists", reads, 0, handler(this, &PlaylistsRoutes::list)});
    router.add({Method::Post, "/api/playlists", writes, changes, 1_MiB, handler(this, &PlaylistsRoutes::create)});
    router.add({Method::Get, "/api/playlists/:uid", reads, 0, handler(this, &PlaylistsRoutes::read)});
    router.add({Method::Put, "/api/playlists/:uid", writes, changes, 1_MiB, handler(this, &PlaylistsRoutes::update)});
    router.add({Method::Delete, "/api/playlists/:uid", writes, changes, 1_KiB, handler(this, &PlaylistsRoutes::remove)});
    router.add({Method::Get, "/api/playlists/:uid/items", reads, 0, handler(this, &PlaylistsRoutes::items)});
    router.add({Method::Get, "/api/playlists/:uid/dashboards", reads, 0, handler(this, &PlaylistsRoutes::dashboards)});
}

Result<Response> PlaylistsRoutes::list(const Request &request, const Principal &caller)
{
    const Paging paging = Paging::of(request, request.queryInteger("limit", 0), Paging::most);
    const QString text = request.query("query").value_or(QString());
    const std::vector<Playlist> found = TRY(m_playlists.list(caller.orgId, text, paging.perPage, paging.offset()));
    return m_playlists.count(caller.orgId, text).map([&](qint64 total) { return playlistListResponse(found, total); });
}

Result<Response> PlaylistsRoutes::read(const Request &request, const Principal &caller)
{
    return m_playlists.get(caller.orgId, request.param("uid")).map(playlistResponse);
}

Result<Response> PlaylistsRoutes::items(const Request &request, const Principal &caller)
{
    return m_playlists.get(caller.orgId, request.param("uid")).map([](const Playlist &playlist) {
        return Response::json(jsonBody([&](JsonWriter &json) { writePlaylistItems(json, playlist); }));
    });
}

Result<Response> PlaylistsRoutes::dashboards(const Request &request, const Principal &caller)
{
    const auto playlist = TRY(m_playlists.get(caller.orgId, request.param("uid")));
    SearchQuery all;
    all.folders = false;
    all.limit = Paging::unlimited;
    return m_search.search(caller, all).map([&](const std::vector<SearchHit> &visible) {
        return Response::json(jsonBody([&](JsonWriter &json) {
            json.beginArray();
            for (int order = 1; const SearchHit *hit : playedDashboards(playlist, visible)) {
                json.beginObject().member("id", hit->id).member("uid", hit->uid).member("title", hit->title).member("slug", hit->slug);
                json.member("uri", QString(u"db/"_s + hit->slug)).member("url", dashboardUrlOfSlug(m_subUrl, hit->uid, hit->slug));
                json.member("order", order++).endObject();
            }
            json.endArray();
        }));
    });
}

Result<Response> PlaylistsRoutes::create(const Request &request, const Principal &caller)
{
    Playlist wanted = TRY(request.json().and_then(readPlaylistBody));
    wanted.author = caller.userId;
    return m_playlists.create(caller.orgId, std::move(wanted)).map(playlistResponse);
}

Result<Response> PlaylistsRoutes::update(const Request &request, const Principal &caller)
{
    Playlist wanted = TRY(request.json().and_then(readPlaylistBody));
    wanted.uid = request.param("uid");
    wanted.author = caller.userId;
    return m_playlists.update(caller.orgId, std::move(wanted)).map(playlistResponse);
}

Result<Response> PlaylistsRoutes::remove(const Request &request, const Principal &caller)
{
    return m_playlists.remove(caller.orgId, request.param("uid"), caller.userId).map([](const Playlist &) {
        return Response::message("Playlist deleted");
    });
}

} // namespace mdash
