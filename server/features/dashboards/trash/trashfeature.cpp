#include "features/trash/trashfeature.h"

#include "features/dashboards/dashboardsfeature.h"
#include "features/folders/foldersfeature.h"
#include "features/search/searchfeature.h"

namespace mdash {

TrashWorker::TrashWorker(WorkerBase &worker, Needs needs)
    : list(worker.database, needs.get<ContentWorker>().tree, needs.get<ContentNode>().catalogue, needs.get<PermissionsWorker>().service),
      service(worker.database, {list, needs.get<FoldersWorker>().service, needs.get<DashboardsWorker>().service,
                                needs.get<PermissionsWorker>().service, needs.get<QuotasWorker>().service})
{
    needs.get<SearchWorker>().routes.searchTrash = std::bind_front(&TrashListService::search, &list);
}

} // namespace mdash
