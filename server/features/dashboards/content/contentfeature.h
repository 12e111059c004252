#pragma once

#include "features/dashboards/content/contentcatalogue.h"
#include "features/dashboards/content/dashboardsstore.h"
#include "features/dashboards/content/foldersstore.h"
#include "platform/feature/workerbase.h"

namespace mdash {

struct ContentNode final : NodePart
{
    explicit ContentNode(NodeBase &node)
        : allowsEqualTitles(node.settings->boolean(QStringLiteral("dashboards"), QStringLiteral("allow_equal_titles")))
    {}
    void forget() override { catalogue.clear(); }

    const bool allowsEqualTitles;
    ContentCatalogue catalogue;
};

/// The folder and dashboard stores, shared by the features that implement their business logic.
struct ContentWorker final : WorkerPart
{
    explicit ContentWorker(WorkerBase &worker) : tree(worker.database), folders(worker.database), dashboards(worker.database) {}
    void declareReferences(References &references) override;

    ContentStore tree;
    FoldersStore folders;
    DashboardsStore dashboards;
};

} // namespace mdash
