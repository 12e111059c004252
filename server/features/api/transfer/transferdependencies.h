#pragma once

#include "features/api/transfer/granteenamesstore.h"
#include "features/dashboards/dashboards/dashboardimport.h"
#include "features/dashboards/folders/foldersservice.h"
#include "features/dashboards/library/libraryservice.h"
#include "features/views/panels/panelsources.h"

namespace mdash {

inline constexpr std::size_t maxTransferMiB = 32; // of an import's body

/// The stores and services of one worker that an export or import uses.
struct TransferDependencies
{
    GranteeNamesStore &grantees;
    PermissionsStore &permissionsStore;
    PermissionsService &permissions;
    FoldersStore &foldersStore;
    FoldersService &folders;
    DashboardsStore &dashboardsStore;
    DashboardsService &dashboards;
    DashboardImport &importer;
    LibraryStore &libraryStore;
    LibraryService &library;
    PanelSources &sources;
};

} // namespace mdash
