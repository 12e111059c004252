#pragma once

#include "features/dashboards/playlists/playlist.h"
#include "platform/storage/database.h"

namespace mdash {

/// Accesses the table playlist.
class PlaylistsStore
{
public:
    explicit PlaylistsStore(Database &database) : m_database(database) {}

    [[nodiscard]] Result<std::vector<Playlist>> list(OrgId orgId, const QString &text, qint64 limit, qint64 offset);
    [[nodiscard]] Result<qint64> count(OrgId orgId, const QString &text);
    [[nodiscard]] Result<std::optional<Playlist>> find(OrgId orgId, const QString &uid);
    /// @p seq is the organisation's content number.
    Result<void> insert(OrgId orgId, const Playlist &playlist, qint64 seq);
    /// Returns false if the playlist does not exist at its version. Version 0 matches any.
    Result<bool> update(OrgId orgId, const Playlist &playlist, qint64 seq);
    Result<void> remove(qint64 id);

private:
    Database &m_database;
};

} // namespace mdash
