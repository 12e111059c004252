#include "features/maintenance/maintenancefeature.h"

#include "api/codec/describedjson.h"
#include "base/try.h"
#include "features/maintenance/restart/restartplan.h"
#include "features/maintenance/tasks/backupdownload.h"
#include "features/operations/health/healthfeature.h"
#include "features/operations/nodes/clusterrpc.h"
#include "platform/cluster/eventbus.h"
#include "platform/cluster/nodesstore.h"
#include "platform/storage/databasegate.h"

#include <QScopeGuard>

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash {

MaintenanceNode::MaintenanceNode(NodeBase &node, Dependencies deps) : m_node(node)
{
    ReadinessExtension &extension = deps.get<HealthNode>().readinessExtension;
    extension = [this, other = extension, cipher = PeerCipher(node.secretKey)](const RequestParser::Header &header, JsonWriter &json) {
        if (const std::string challenge = header.list(NetworkProbe::challengeHeader); m_isStarted && !challenge.empty())
            json.member(NetworkProbe::identityField, cipher.seal(PeerCipher::Message::Identity, challenge, m_node.nodeId.toStdString()));
        return other(header, json);
    };
    deps.get<ClusterRpc>().setHandler(ClusterRequest::Kind::RestartPlan, [this](const ClusterRequest &, const RespondCallback &respond) {
        runInBackground([this, respond] { respond(jsonOf(m_restart.plan())); });
    });
}

void MaintenanceNode::runInBackground(std::function<void()> work)
{
    const std::lock_guard lock(m_mutex);
    std::erase_if(m_background, [](const std::future<void> &each) { return each.wait_for(0s) == std::future_status::ready; });
    if (!m_isStopping)
        m_background.push_back(
            std::async(std::launch::async, Work::current().withLabel(makeLabel({.object = "maintenance"})).bind(std::move(work))));
}

void MaintenanceNode::follow(EventBus &bus)
{
    bus.subscribe(u"node"_s, [this](const ReceivedEvent &) { m_isRoundWanted = true; });
}

Result<void> MaintenanceNode::start()
{
    m_monitor.start(m_host.publicUrl, m_host.sendHeartbeat);
    m_isStarted = true;
    return {};
}

void MaintenanceNode::stop()
{
    m_isStopping = true;
    m_monitor.stop();
    const std::lock_guard lock(m_mutex);
    m_background.clear();
}

void MaintenanceNode::report(JsonWriter &heartbeat) const
{
    heartbeat.member(restartableField, true).member(plansRestartField, true);
    heartbeat.member("publicUrl", m_node.database.kind == DatabaseKind::Sqlite ? QString() : m_host.publicUrl);
    heartbeat.member("awaitsSurvey", m_monitor.awaitsSurvey());
    heartbeat.rawMember("network", jsonOf(m_monitor.network()));
}

void MaintenanceNode::tick()
{
    if (!m_isStarted)
        return;
    m_monitor.publish();
    if (m_isInRound)
        return;
    if (!m_node.database.gate->isOpen())
        return m_restart.release();
    if (!m_isRoundWanted && !m_nextRound.hasExpired())
        return;
    m_isInRound = true;
    if (m_post([this](Worker &worker) { runRound(worker); }))
        m_nextRound.setRemainingTime(10s);
    else
        m_isInRound = false;
}

/// A statement that fails is logged, and the next round repeats it.
void MaintenanceNode::runRound(Worker &worker)
{
    Database &database = worker.database;
    const auto end = qScopeGuard([this] { m_isInRound = false; });
    m_isRoundWanted = false;
    if (!followTask(database))
        return m_restart.release();
    if (const auto facts = SurvivalStore(database).facts()) {
        m_monitor.update(*facts);
        static_cast<void>(storeAlerts(worker, *facts));
    }
    static_cast<void>(m_monitor.recordFailover(database));
}

Result<void> MaintenanceNode::storeAlerts(Worker &worker, const SurvivalFacts &survival)
{
    const std::vector<OrgId> organisations = TRY(worker.alerts.organisations());
    if (organisations.empty())
        return {};
    const ProblemFacts facts = TRY(readProblemFacts(worker.database, survival, nullptr));
    TRY(requireCurrentHeartbeat(facts.cluster, m_node.nodeId));
    for (const OrgId orgId : organisations)
        TRY(worker.alerts.store(orgId, problemsOf(facts), fromEpochMillis(facts.cluster.now)));
    return {};
}

Result<void> MaintenanceNode::followTask(Database &database)
{
    TasksStore store(database);
    auto task = TRY(store.running());
    if (!task || task->kind != ClusterTask::restart)
        m_restart.release();
    if (!task)
        return {};
    const ClusterState cluster = TRY(NodesStore(database).state());
    if (task->kind == ClusterTask::restart) {
        m_isRoundWanted = true;
        return m_restart.follow(store, *task, cluster);
    }
    if (task->kind == ClusterTask::backup && Millis(cluster.now - task->updatedAt) > backupAbandonedAfter)
        TRY(store.end(*task, ClusterTask::failed, userText("backup.nodeStopped", u"The node that made the backup has stopped."_s)));
    return {};
}

Response MaintenanceNode::download(const Request &request, const ClusterTask &task)
{
    const auto file = std::make_shared<Download>(request, m_host.dataDirectory);
    // The finished future keeps the function, which must not keep the file.
    runInBackground([this, task, own = file]() mutable { sendBackup({m_node.database, task, std::move(own)}, m_isStopping); });
    return file->response("application/octet-stream", "metrics-dashboard.backup").header("X-MD-Task", std::to_string(task.id));
}

} // namespace mdash
