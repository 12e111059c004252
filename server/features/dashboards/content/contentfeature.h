#pragma once

#include "features/content/contentcatalogue.h"
#include "features/content/dashboardsstore.h"
#include "features/content/foldersstore.h"
#include "platform/feature/workerbase.h"

namespace mdash {

struct ContentNode
{
    explicit ContentNode(NodeBase &) {}
    void forget() { catalogue.clear(); }

    ContentCatalogue catalogue;
};

/// Rows of folders and dashboards, for the features that have rules for them.
struct ContentWorker
{
    explicit ContentWorker(WorkerBase &worker) : tree(worker.database), folders(worker.database), dashboards(worker.database) {}

    ContentStore tree;
    FoldersStore folders;
    DashboardsStore dashboards;
};

} // namespace mdash
