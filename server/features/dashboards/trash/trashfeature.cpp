#include "features/dashboards/trash/trashfeature.h"

#include "features/dashboards/dashboards/dashboardsfeature.h"
#include "features/dashboards/folders/foldersfeature.h"
#include "features/dashboards/search/searchfeature.h"

namespace mdash {

TrashWorker::TrashWorker(WorkerBase &worker, Dependencies deps)
    : list(worker.database, deps.get<ContentWorker>().tree, deps.get<ContentNode>().catalogue, deps.get<PermissionsWorker>().service),
      service(worker.database, {list, deps.get<FoldersWorker>().service, deps.get<DashboardsWorker>().service,
                                deps.get<PermissionsWorker>().service, deps.get<QuotasWorker>().service})
{
    deps.get<SearchWorker>().routes.searchTrash = std::bind_front(&TrashListService::search, &list);
}

} // namespace mdash
