#include "features/playlists/playlistsstore.h"

#include "base/json.h"
#include "platform/storage/dialect.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

const QString selectPlaylist = u"SELECT id, uid, name, shown_for, items, version, created_at, updated_at FROM playlist WHERE org_id = ?"_s;

Playlist readPlaylistRow(const Row &row)
{
    Playlist playlist{row.integer(0), row.text(1),   row.text(2), row.text(3), {}, static_cast<int>(row.integer(5)),
                      row.integer(6), row.integer(7)};
    if (const auto items = JsonDocument::parse(row.utf8(4))) {
        for (const JsonValue &item : items->root().elements())
            playlist.items.push_back({item["type"].text(), item["value"].text(), item["title"].text()});
    }
    return playlist;
}

SqlValue playlistItemsColumn(const Playlist &playlist)
{
    std::string text;
    JsonWriter json(text);
    json.beginArray();
    for (const PlaylistItem &item : playlist.items)
        json.beginObject().member("type", item.type).member("value", item.value).member("title", item.title).endObject();
    json.endArray();
    return SqlValue::text(text);
}

QString playlistsNamed(const Dialect &dialect, const QString &text, SqlValues &values)
{
    if (text.isEmpty())
        return {};
    values.emplace_back(Dialect::likePattern(text));
    return u" AND "_s + dialect.containsIgnoringCase(u"name"_s);
}

} // namespace

Result<std::vector<Playlist>> PlaylistsStore::list(OrgId orgId, const QString &text, qint64 limit, qint64 offset)
{
    SqlValues values{orgId};
    const QString named = playlistsNamed(m_database.dialect(), text, values);
    values.insert(values.end(), {limit, offset});
    return m_database.select(selectPlaylist + named + u" ORDER BY name, id LIMIT ? OFFSET ?"_s, values, readPlaylistRow);
}

Result<qint64> PlaylistsStore::count(OrgId orgId, const QString &text)
{
    SqlValues values{orgId};
    const QString sql = u"SELECT COUNT(*) FROM playlist WHERE org_id = ?"_s + playlistsNamed(m_database.dialect(), text, values);
    qint64 total = 0;
    return m_database.forEach(sql, values, [&](const Row &row) { total = row.integer(0); }).map([&] { return total; });
}

Result<std::optional<Playlist>> PlaylistsStore::find(OrgId orgId, const QString &uid)
{
    return m_database.selectOne(selectPlaylist + u" AND uid = ?"_s, {orgId, uid}, readPlaylistRow);
}

Result<void> PlaylistsStore::insert(OrgId orgId, const Playlist &playlist, qint64 seq)
{
    return m_database
        .execute(
            u"INSERT INTO playlist (org_id, uid, name, shown_for, items, version, created_at, updated_at, changed_seq, created_by,"
            " updated_by) VALUES (?, ?, ?, ?, ?, 1, DBNOW, DBNOW, ?, ?, ?)"_s,
            {orgId, playlist.uid, playlist.name, playlist.interval, playlistItemsColumn(playlist), seq, playlist.author, playlist.author})
        .map([](qint64) {});
}

Result<bool> PlaylistsStore::update(OrgId orgId, const Playlist &playlist, qint64 seq)
{
    return m_database
        .execute(
            u"UPDATE playlist SET name = ?, shown_for = ?, items = ?, changed_seq = ?, updated_by = ?, updated_at = DBNOW,"
            " version = version + 1 WHERE org_id = ? AND uid = ? AND ? IN (0, version)"_s,
            {playlist.name, playlist.interval, playlistItemsColumn(playlist), seq, playlist.author, orgId, playlist.uid, playlist.version})
        .map(anyRow);
}

Result<void> PlaylistsStore::remove(qint64 id)
{
    return m_database.execute(u"DELETE FROM playlist WHERE id = ?"_s, {id}).map([](qint64) {});
}

} // namespace mdash
