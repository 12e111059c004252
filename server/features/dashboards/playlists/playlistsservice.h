#pragma once

#include "features/dashboards/content/changelogstore.h"
#include "features/dashboards/playlists/playlistsstore.h"

namespace mdash {

/// Business logic for playlists. The routes check permissions. One per worker. Each change publishes the event `playlist` with the uid.
/// Errors: NotFound, InvalidInput, Conflict if the uid is in use, PreconditionFailed if the version is neither 0 nor the stored one.
class PlaylistsService
{
public:
    explicit PlaylistsService(Database &database) : m_database(database) {}

    /// The playlists whose name contains @p text, sorted by name.
    [[nodiscard]] Result<std::vector<Playlist>> list(OrgId orgId, const QString &text, qint64 limit, qint64 offset)
    {
        return m_store.list(orgId, text, limit, offset);
    }
    [[nodiscard]] Result<qint64> count(OrgId orgId, const QString &text) { return m_store.count(orgId, text); }
    [[nodiscard]] Result<Playlist> get(OrgId orgId, const QString &uid);
    /// Generates a uid if it is empty.
    Result<Playlist> create(OrgId orgId, Playlist wanted, const BeforeCommit &beforeCommit = {});
    Result<Playlist> update(OrgId orgId, Playlist wanted, const BeforeCommit &beforeCommit = {});
    Result<Playlist> remove(OrgId orgId, const QString &uid, UserId by = {}, const BeforeCommit &beforeCommit = {});

private:
    /// @p write receives the organisation's next content number.
    Result<Playlist> change(OrgId orgId, const std::function<Result<Playlist>(qint64)> &write, const BeforeCommit &beforeCommit);
    Result<Playlist> logged(const Playlist &written);

    Database &m_database;
    PlaylistsStore m_store{m_database};
};

} // namespace mdash
