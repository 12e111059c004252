#include "features/dashboards/playlists/playlistsstore.h"

#include "base/json.h"
#include "base/try.h"
#include "platform/storage/columns.h"
#include "platform/storage/dialect.h"
#include "platform/storage/tabledeclaration.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

const DeclaredTables playlistTables{{.name = u"playlist"_s, .copied = Copied::ReadOnly, .audited = {{"playlist"_L1, "uid"_L1, "name"_L1}}}};

namespace {

constexpr Columns playlistColumns({"id", "uid", "name", "shown_for", "items", "version", "created_at", "updated_at"});
const QString selectPlaylist = playlistColumns.select(u"FROM playlist WHERE org_id = ?"_s);

Playlist readPlaylistRow(const Row &row)
{
    Playlist playlist{.id = row.integer(playlistColumns["id"]),
                      .uid = row.text(playlistColumns["uid"]),
                      .name = row.text(playlistColumns["name"]),
                      .interval = row.text(playlistColumns["shown_for"]),
                      .version = static_cast<int>(row.integer(playlistColumns["version"])),
                      .createdAt = row.integer(playlistColumns["created_at"]),
                      .updatedAt = row.integer(playlistColumns["updated_at"])};
    if (const auto items = JsonDocument::parse(row.utf8(playlistColumns["items"]))) {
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
    const ColumnValues row{
        {"org_id", orgId},
        {"uid", playlist.uid},
        {"name", playlist.name},
        {"shown_for", playlist.interval},
        {"items", playlistItemsColumn(playlist)},
        {"version", 1},
        {"created_at", SqlExpression("DBNOW")},
        {"updated_at", SqlExpression("DBNOW")},
        {"changed_seq", seq},
        {"created_by", playlist.author},
        {"updated_by", playlist.author},
    };
    TRY(m_database.execute(row.insertInto(u"playlist"_s), row.values()));
    return {};
}

Result<bool> PlaylistsStore::update(OrgId orgId, const Playlist &playlist, qint64 seq)
{
    const ColumnValues row{
        {"name", playlist.name},
        {"shown_for", playlist.interval},
        {"items", playlistItemsColumn(playlist)},
        {"changed_seq", seq},
        {"updated_by", playlist.author},
        {"updated_at", SqlExpression("DBNOW")},
        {"version", SqlExpression("version + 1")},
    };
    return m_database
        .execute(row.update(u"playlist"_s, u"org_id = ? AND uid = ? AND ? IN (0, version)"_s),
                 row.values({orgId, playlist.uid, playlist.version}))
        .map(anyRow);
}

Result<void> PlaylistsStore::remove(qint64 id)
{
    TRY(m_database.execute(u"DELETE FROM playlist WHERE id = ?"_s, {id}));
    return {};
}

} // namespace mdash
