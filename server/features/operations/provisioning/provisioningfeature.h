#pragma once

#include "features/dashboards/dashboardsfeature.h"
#include "features/datasources/datasourcesfeature.h"
#include "features/folders/foldersfeature.h"
#include "features/provisioning/provisioningroutes.h"
#include "platform/cluster/mustmatch.h"

namespace mdash {

struct ProvisioningWorker;
struct TrashWorker;

/// Has a worker apply the provisioning files: at the start, and when they have changed.
class ProvisioningNode
{
public:
    using Worker = ProvisioningWorker;

    explicit ProvisioningNode(NodeBase &node) : prints(node.secretKey), m_node(node) {}
    void attach(PostTo<Worker> post) { m_post = std::move(post); }
    /// Waits until the files are applied, so that a node that is ready has what they say: as far as they are the cluster's.
    Result<void> start();
    void stop() { m_ticks = 0; }
    void tick();
    [[nodiscard]] std::vector<MustMatch> mustMatch() const;

    ProvisioningHash hash;
    const Fingerprints prints;

private:
    Result<ProvisioningTurn::Outcome> look(Worker &worker, bool areDashboardsDue);

    NodeBase &m_node;
    PostTo<Worker> m_post;
    int m_ticks = 0; // since start(), and 1
    std::atomic<qint64> m_updateSeconds{usualUpdateSeconds};
    std::mutex m_looking;
    QString m_yamlHash; // guarded by m_looking
};

struct ProvisioningWorker
{
    using Needs = Uses<ProvisioningNode, DataSourcesWorker, FoldersWorker, DashboardsWorker, TrashWorker>;
    ProvisioningWorker(WorkerBase &worker, Needs needs);
    void declare(Router &router) { routes.declare(router); }
    /// Called by the feature that reads them, when its worker part is made.
    void add(ProvisionedKind &kind) { kinds.push_back(&kind); }

    ProvisionedKinds kinds;
    MissingFiles missingFiles;
    ProvisioningService service;
    ProvisioningTurn turn;
    ProvisioningRoutes routes;
};

} // namespace mdash
