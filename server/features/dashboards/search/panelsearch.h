#pragma once

#include "features/dashboards/library/libraryservice.h"
#include "features/dashboards/search/paneltitles.h"
#include "features/dashboards/search/searchservice.h"

#include <QFuture>

namespace mdash {

class Worker;

/// Finds folders and dashboards by their titles, and dashboards by those of their panels. One per worker.
struct PanelSearch
{
    /// The first search of a node reads each dashboard. The worker serves other requests meanwhile, and stops once @p isUnwanted is set.
    [[nodiscard]] QFuture<Result<std::vector<SearchHit>>> search(const Principal &caller, const SearchQuery &query,
                                                                 std::shared_ptr<const std::atomic<bool>> isUnwanted) const;

    Worker &worker;
    std::function<void(std::function<void()>)> afterWaitingRequests; // runs a function on any worker
    SearchService &content;
    DashboardsStore &dashboards;
    LibraryService &library;
    PanelTitleCaches &caches;
};

} // namespace mdash
