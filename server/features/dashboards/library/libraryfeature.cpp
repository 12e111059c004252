#include "features/dashboards/library/libraryfeature.h"

namespace mdash {

LibraryWorker::LibraryWorker(WorkerBase &worker, Dependencies deps)
    : store(worker.database), service(store, deps.get<ContentRightsWorker>().service),
      maintenance(store, deps.get<ContentWorker>().folders, deps.get<PermissionsWorker>().service), routes(service)
{
    deps.get<DashboardsWorker>().service.add(maintenance);
    deps.get<DashboardsWorker>().importer.keepElements = std::bind_front(&LibraryMaintenance::imported, &maintenance);
    deps.get<FoldersWorker>().service.addLibrary(maintenance);
}

} // namespace mdash
