#pragma once

#include "features/content/changelogstore.h"
#include "features/playlists/playlistsstore.h"

namespace mdash {

/// Rules of playlists; rights are those of the route. One per worker. Each change publishes the event `playlist` with the uid.
/// Errors: NotFound, InvalidInput, Conflict for a taken uid, PreconditionFailed for a version that is neither 0 nor the stored one.
class PlaylistsService
{
public:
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
    Result<Playlist> remove(OrgId orgId, const QString &uid, UserId by = {}, const BeforeCommit &beforeCommit = {});

private:
    /// @p write gets the organisation's next content number.
    Result<Playlist> change(OrgId orgId, const std::function<Result<Playlist>(qint64)> &write, const BeforeCommit &beforeCommit);
    Result<Playlist> logged(const Playlist &written);

    Database &m_database;
    PlaylistsStore m_store{m_database};
};

} // namespace mdash
