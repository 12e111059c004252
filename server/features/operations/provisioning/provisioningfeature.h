#pragma once

#include "features/dashboards/dashboards/dashboardsfeature.h"
#include "features/dashboards/folders/foldersfeature.h"
#include "features/datasources/correlations/correlationsfeature.h"
#include "features/datasources/datasources/datasourcesfeature.h"
#include "features/identity/permissions/permissionsfeature.h"
#include "features/operations/provisioning/provisioningroutes.h"
#include "platform/cluster/mustmatch.h"

namespace mdash {

struct ProvisioningWorker;
struct TrashWorker;

/// Applies the provisioning files on a worker, at startup and whenever they change.
class ProvisioningNode final : public NodePartWithWorker<ProvisioningWorker>
{
public:
    explicit ProvisioningNode(NodeBase &node);
    void attach(PostTo<Worker> post) override { m_post = std::move(post); }
    /// Waits until the files are applied, so that a ready node has their content. This covers only the set of files that the cluster uses.
    Result<void> start() override;
    void stop() override { m_ticks = 0; }
    void tick() override;
    [[nodiscard]] bool runsOnCopy() const override { return false; }
    [[nodiscard]] std::vector<MustMatch> mustMatch() const override;
    void report(JsonWriter &json) const override;
    /// Sidecars may still be writing the first files of this node.
    [[nodiscard]] bool isFilling() const { return expectsSidecars && m_node.boot.now() < m_filledAt; }

    ProvisioningHash hash;
    RelatedFiles related;
    PlanRunner plans;
    const Fingerprints fingerprints;
    const bool expectsSidecars;

private:
    Result<ProvisioningTurn::Outcome> poll(Worker &worker, bool areDashboardsDue);

    NodeBase &m_node;
    const Millis m_filledAt; // by the boot clock
    PostTo<Worker> m_post;
    int m_ticks = 0; // ticks since start(), plus 1
    std::atomic<qint64> m_updateSeconds{usualUpdateSeconds};
    std::mutex m_polling;
    QString m_yamlHash; // guarded by m_polling
};

struct ProvisioningWorker final : WorkerPart
{
    using Dependencies =
        Uses<ProvisioningNode, PermissionsWorker, DataSourcesWorker, CorrelationsWorker, FoldersWorker, DashboardsWorker, TrashWorker>;
    ProvisioningWorker(WorkerBase &worker, Dependencies deps);
    void declare(Router &router) override { routes.declare(router); }
    /// Called by the feature that reads this kind, when its worker part is created.
    void add(ProvisionedKind &kind) { kinds.push_back(&kind); }

    const Fingerprints &fingerprints;
    ProvisionedKinds kinds;
    MissingFiles missingFiles;
    ProvisionedFolders folders;
    DashboardPlaces places;
    FlattenedFolders flattened;
    SourceFiles sources;
    ProvisioningService service;
    ProvisioningTurn turn;
    ProvisioningRoutes routes;
};

} // namespace mdash
