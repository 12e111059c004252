#pragma once

#include "features/api/resources/resourcesroutes.h"
#include "features/dashboards/search/searchservice.h"

namespace mdash {

/// Routes that only some kinds have: access, counts, parents and search.
class SubresourcesRoutes
{
public:
    SubresourcesRoutes(ResourceReader &reader, DashboardsService &dashboards, FoldersService &folders, SearchService &search,
                       QString subUrl)
        : m_reader(reader), m_dashboards(dashboards), m_folders(folders), m_search(search), m_subUrl(std::move(subUrl))
    {}
    void declare(Router &router);

private:
    Result<Response> dashboardWithAccess(const ResourceCall &call);
    Result<Response> access(const ResourceCall &call);
    Result<Response> counts(const ResourceCall &call);
    Result<Response> parents(const ResourceCall &call);
    Result<Response> search(const ResourceCall &call);
    Result<std::vector<SearchHit>> searchTrash(const Principal &caller, const SearchQuery &query);

    ResourceReader &m_reader;
    DashboardsService &m_dashboards;
    FoldersService &m_folders;
    SearchService &m_search;
    const QString m_subUrl;
};

} // namespace mdash
