#pragma once

#include "features/playlists/playlistsstore.h"

namespace mdash {

/// Rules of playlists; rights are those of the route. One per worker. Each change publishes the event `playlist` with the uid.
/// Errors: NotFound, InvalidInput, Conflict for a taken uid, PreconditionFailed for a version that is neither 0 nor the stored one.
class PlaylistsService
{
public:
    /// Runs in the transaction of a change, with the playlist as it is then, or was; an error undoes the change.
    using BeforeCommit = std::function<Result<void>(const Playlist &)>;

    explicit PlaylistsService(Database &database) : m_database(database) {}

    /// Those with @p text in their name, by name.
    [[nodiscard]] Result<std::vector<Playlist>> list(OrgId orgId, const QString &text, qint64 limit, qint64 offset)
    {
        return m_store.list(orgId, text, limit, offset);
    }
    [[nodiscard]] Result<qint64> count(OrgId orgId, const QString &text) { return m_store.count(orgId, text); }
    [[nodiscard]] Result<Playlist> get(OrgId orgId, const QString &uid);
    /// An empty uid is made.
    Result<Playlist> create(OrgId orgId, Playlist wanted, const BeforeCommit &beforeCommit = {});
    Result<Playlist> update(OrgId orgId, Playlist wanted, const BeforeCommit &beforeCommit = {});
    Result<Playlist> remove(OrgId orgId, const QString &uid, int version = 0, const BeforeCommit &beforeCommit = {});

private:
    Result<Playlist> change(const std::function<Result<Playlist>()> &write, const BeforeCommit &beforeCommit);

    Database &m_database;
    PlaylistsStore m_store{m_database};
};

} // namespace mdash
