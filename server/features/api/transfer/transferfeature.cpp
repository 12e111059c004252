#include "features/api/transfer/transferfeature.h"

namespace mdash {

TransferWorker::TransferWorker(WorkerBase &worker, Dependencies deps)
    : grantees(worker.database),
      routes({grantees, deps.get<PermissionsWorker>().store, deps.get<PermissionsWorker>().service, deps.get<ContentWorker>().folders,
              deps.get<FoldersWorker>().service, deps.get<ContentWorker>().dashboards, deps.get<DashboardsWorker>().service,
              deps.get<DashboardsWorker>().importer, deps.get<LibraryWorker>().store, deps.get<LibraryWorker>().service,
              deps.get<PanelsWorker>().sources})
{}

} // namespace mdash
