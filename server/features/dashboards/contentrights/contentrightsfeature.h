#pragma once

#include "features/content/contentfeature.h"
#include "features/contentrights/contentrightsservice.h"
#include "features/permissions/permissionsfeature.h"

namespace mdash {

struct ContentRightsWorker
{
    using Needs = Uses<ContentNode, ContentWorker, PermissionsWorker>;
    ContentRightsWorker(WorkerBase &, Needs needs)
        : service(needs.get<ContentWorker>().tree, needs.get<ContentNode>().catalogue, needs.get<PermissionsWorker>().service)
    {}

    ContentRightsService service;
};

} // namespace mdash
