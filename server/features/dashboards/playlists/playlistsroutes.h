#pragma once

#include "features/dashboards/playlists/playlistsservice.h"
#include "features/dashboards/search/searchservice.h"
#include "platform/http/router.h"

namespace mdash {

/// /api/playlists.
class PlaylistsRoutes
{
public:
    PlaylistsRoutes(PlaylistsService &playlists, SearchService &search, QString subUrl)
        : m_playlists(playlists), m_search(search), m_subUrl(std::move(subUrl))
    {}
    void declare(Router &router);

private:
    Result<Response> list(const Request &request, const Principal &caller);
    Result<Response> read(const Request &request, const Principal &caller);
    Result<Response> items(const Request &request, const Principal &caller);
    Result<Response> dashboards(const Request &request, const Principal &caller);
    Result<Response> create(const Request &request, const Principal &caller);
    Result<Response> update(const Request &request, const Principal &caller);
    Result<Response> remove(const Request &request, const Principal &caller);

    PlaylistsService &m_playlists;
    SearchService &m_search;
    QString m_subUrl;
};

} // namespace mdash
