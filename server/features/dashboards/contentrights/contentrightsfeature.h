#pragma once

#include "features/dashboards/content/contentfeature.h"
#include "features/dashboards/contentrights/contentpermissionsservice.h"
#include "features/identity/permissions/permissionsfeature.h"

namespace mdash {

struct ContentRightsWorker final : WorkerPart
{
    using Dependencies = Uses<ContentNode, ContentWorker, PermissionsWorker>;
    ContentRightsWorker(WorkerBase &, Dependencies deps)
        : service(deps.get<ContentWorker>().tree, deps.get<ContentNode>().catalogue, deps.get<PermissionsWorker>().service)
    {}

    ContentPermissionsService service;
};

} // namespace mdash
