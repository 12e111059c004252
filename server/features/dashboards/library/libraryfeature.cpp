#include "features/library/libraryfeature.h"

namespace mdash {

LibraryWorker::LibraryWorker(WorkerBase &worker, Needs needs)
    : store(worker.database), service(store, needs.get<ContentRightsWorker>().service),
      upkeep(store, needs.get<ContentWorker>().folders, needs.get<PermissionsWorker>().service), routes(service)
{
    needs.get<DashboardsWorker>().service.add(upkeep);
    needs.get<DashboardsWorker>().importer.keepElements = std::bind_front(&LibraryUpkeep::imported, &upkeep);
    needs.get<FoldersWorker>().service.addLibrary(upkeep);
}

} // namespace mdash
