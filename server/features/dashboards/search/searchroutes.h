#pragma once

#include "features/dashboards/search/panelsearch.h"
#include "platform/http/router.h"

namespace mdash {

/// /api/search, /api/search/sorting, /api/dashboards/tags, /api/dashboards/ids/:ids.
class SearchRoutes
{
public:
    /// @p subUrl is the path of root_url without its last slash.
    SearchRoutes(SearchService &search, PanelSearch panels, QString subUrl)
        : m_search(search), m_panels(std::move(panels)), m_subUrl(std::move(subUrl))
    {}
    void declare(Router &router);

    /// For `deleted=true`. The trash sets it when its worker part is created.
    std::function<Result<std::vector<SearchHit>>(const Principal &, const SearchQuery &)> searchTrash;

private:
    Reply search(const Request &request, const Principal &caller);
    Result<Response> sorting(const Request &request, const Principal &caller);
    Result<Response> tags(const Request &request, const Principal &caller);
    Result<Response> uids(const Request &request, const Principal &caller);

    SearchService &m_search;
    const PanelSearch m_panels;
    QString m_subUrl;
};

} // namespace mdash
