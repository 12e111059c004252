#pragma once

#include "features/maintenance/chain/chainfacts.h"
#include "features/maintenance/checks/survivalmonitor.h"
#include "features/maintenance/problems/clusteralerts.h"
#include "features/maintenance/problems/problemroutes.h"
#include "features/maintenance/restart/restartroutes.h"
#include "features/maintenance/restart/rollingrestart.h"
#include "platform/feature/part.h"
#include "platform/feature/partlist.h"
#include "platform/feature/workerbase.h"
#include "platform/http/router.h"

namespace mdash {

struct AlertingWorker;
struct HealthNode;
struct MaintenanceWorker;
class OutageNode;

/// What this feature needs from the node's runtime. Any thread may call the functions.
struct MaintenanceHost
{
    QString publicUrl, dataDirectory;
    std::function<void()> sendHeartbeat;
    RestartHost process;
};

/// The survival checks, the cluster's own alerts, rolling restarts and backup downloads; see README.md.
class MaintenanceNode final : public NodePartWithWorker<MaintenanceWorker>
{
public:
    using Dependencies = Uses<HealthNode, ClusterRpc, OutageNode>; // it adds to the /readyz fields of the last
    MaintenanceNode(NodeBase &node, Dependencies deps);

    /// Call before the node joins its cluster.
    void setHost(MaintenanceHost host) { m_host = std::move(host); }
    /// Starts sending the backup of @p task.
    Response download(const Request &request, const ClusterTask &task);

    RuleUsesCache ruleUses;

    [[nodiscard]] bool runsOnCopy() const override { return false; }
    void attach(PostTo<Worker> post) override { m_post = std::move(post); }
    void follow(EventBus &bus) override;
    Result<void> start() override;
    void stop() override;
    void tick() override;
    void report(JsonWriter &heartbeat) const override;

private:
    /// On a thread of its own, for which stop() waits.
    void runInBackground(std::function<void()> work);
    void runRound(Worker &worker);
    Result<void> storeAlerts(Worker &worker, const SurvivalFacts &survival);
    Result<void> followTask(Database &database);

    NodeBase &m_node;
    MaintenanceHost m_host;
    PostTo<Worker> m_post;
    SurvivalMonitor m_monitor{m_node};
    RollingRestart m_restart{m_node, m_host.process, m_monitor}; // used by the round, and by tick() between rounds
    QDeadlineTimer m_nextRound{0};
    std::atomic<bool> m_isStarted{false}, m_isStopping{false}, m_isRoundWanted{false}, m_isInRound{false};

    std::mutex m_mutex;
    std::vector<std::future<void>> m_background; // guarded by m_mutex
};

struct MaintenanceWorker final : WorkerPart
{
    using Dependencies = Uses<MaintenanceNode, ClusterRpc, AlertingWorker>;
    MaintenanceWorker(WorkerBase &worker, Dependencies deps);
    void declare(Router &router) override;

    Database &database;
    ClusterAlerts alerts;

private:
    Result<Response> checks(const Request &request, const Principal &caller);
    Result<Response> chain(const Request &request, const Principal &caller);
    Result<Response> timeline(const Request &request, const Principal &caller);
    Result<Response> haStatus(const Request &request, const Principal &caller);
    Result<Response> setHandled(const Request &request, const Principal &caller);
    Result<Response> setExpectedNodes(const Request &request, const Principal &caller);
    Result<Response> tasks(const Request &request, const Principal &caller);
    Result<Response> backUp(const Request &request, const Principal &caller);
    Result<Response> confirm(const Request &request, const Principal &caller);
    Result<Response> cancel(const Request &request, const Principal &caller);
    [[nodiscard]] bool allowsBackup() const;

    const NodeBase &m_node;
    MaintenanceNode &m_maintenance;
    RestartRoutes m_restarts;
    ProblemRoutes m_problems;
};

} // namespace mdash
