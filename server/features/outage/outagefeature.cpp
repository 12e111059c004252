#include "features/outage/outagefeature.h"

#include "features/alerting/alertingfeature.h"
#include "features/alerting/delivery/alertdeliveryfeature.h"
#include "features/alerting/received/receivedalertsfeature.h"
#include "features/identity/permissions/permissionsfeature.h"
#include "features/operations/audit/auditfeature.h"
#include "features/operations/dbmigration/dbmigrationstore.h"
#include "features/operations/health/healthfeature.h"
#include "features/outage/journal/deliveryentry.h"
#include "features/outage/journal/journalimport.h"
#include "features/outage/journal/journallingauditor.h"
#include "features/outage/mode/outagecoordinator.h"
#include "platform/cluster/eventbus.h"
#include "platform/feature/registeredmetrics.h"

#include <QFile>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

OutageNode::OutageNode(NodeBase &node, Dependencies deps)
    : m_node(node), m_delivery(deps.get<AlertDeliveryNode>()), m_rpc(deps.get<ClusterRpc>()),
      m_modeGauge(registeredGauge(*node.registry, "md_outage_mode", "1 while this node is in outage mode.")),
      m_copiedAtGauge(registeredGauge(*node.registry, "md_outage_copy_timestamp_seconds",
                                      "When this node last updated its local copy of the database, or 0.")),
      m_board(std::make_shared<StatusBoard>(node))
{
    deps.get<HealthNode>().readinessExtension = std::bind_front(&StatusBoard::extendReadiness, m_board);
}

OutageNode::~OutageNode()
{
    end();
}

void OutageNode::begin(OutageHost host)
{
    if (m_node.outage.isEnabled)
        m_coordinator = std::make_unique<OutageCoordinator>(m_node, std::move(host), *m_board, workers());
}

void OutageNode::wake()
{
    if (m_coordinator)
        m_coordinator->wake();
}

void OutageNode::end()
{
    if (m_coordinator)
        m_coordinator->stop();
}

void OutageNode::workFor(const OutageNode &owner)
{
    m_board = owner.m_board;
    m_delivery.journalTo(OutageFiles(OutageSettings(*m_node.settings).dataDirectory).workingDirectory,
                         [journal = m_board->journal()](const auto &attempts) { return journal->add(entriesOfAttempts(attempts)); });
}

PostTo<OutageWork> OutageNode::workers() const
{
    return [this](const std::function<void(OutageWork &)> &job) { return m_post([job](Worker &worker) { job(worker.m_work); }); };
}

void OutageNode::declare(DirectRoutes &routes)
{
    routes.addHealth(std::string(PeerCipher::journalPath), std::bind_front(&StatusBoard::serveJournal, m_board));
}

/// Changes of access and membership are copied at once.
void OutageNode::follow(EventBus &bus)
{
    if (!m_coordinator)
        return;
    for (const QString &topic : {u"session"_s, u"permission"_s, u"team"_s, u"org"_s, u"public_dashboard"_s, u"node"_s, dbMigrationTopic})
        bus.subscribe(topic, std::bind_front(&OutageCoordinator::onEvent, m_coordinator.get()));
}

void OutageNode::attach(PostTo<Worker> post)
{
    m_post = std::move(post);
    m_rpc.setHandler(ClusterRequest::Kind::PeerConnectivity, [this](const ClusterRequest &, const RespondCallback &respond) {
        m_post([respond](Worker &worker) { worker.checkPeers(respond); });
    });
}

void OutageNode::report(JsonWriter &heartbeat) const
{
    if (m_coordinator)
        heartbeat.rawMember("outage", jsonOf(m_coordinator->heartbeat()));
}

void OutageNode::tick()
{
    m_modeGauge.Set(m_board->report() ? 1 : 0);
    if (m_coordinator)
        m_copiedAtGauge.Set(std::chrono::duration<double>(Millis(m_coordinator->heartbeat().copiedAt)).count());
}

OutageWorker::OutageWorker(WorkerBase &worker, Dependencies deps)
    : m_outage(deps.get<OutageNode>()), m_replies(worker, deps.get<ClusterRpc>()),
      m_import(std::make_unique<JournalImport>(
          worker, JournalImport::Services{deps.get<AlertingWorker>().configs, deps.get<AlertingWorker>().silences,
                                          deps.get<ReceivedAlertsWorker>().service, deps.get<PermissionsWorker>().authorizer()})),
      m_work{worker.node, worker.database, *m_import}
{
    if (!worker.node.outage.isOnCopy())
        return;
    const auto journal = m_outage.m_board->journal();
    m_auditor = std::make_unique<JournallingAuditor>(deps.get<AuditWorker>().auditor, worker.database, journal);
    deps.get<ReceivedAlertsWorker>().service.onPosted = [journal](OrgId orgId, const ReceivedAlerts &alerts, TimePoint time) {
        return journal->add(entriesOfPostedAlerts(orgId, alerts, time));
    };
}

OutageWorker::~OutageWorker() = default;

Result<void> endOutageReads(const QString &dataDirectory)
{
    QFile marker(OutageFiles(dataDirectory).readsEnded);
    if (marker.open(QIODevice::WriteOnly))
        return {};
    return fail(ErrorCode::InvalidInput, u"%1 cannot be created: %2; expected the [paths] data of a node with outage mode"_s.arg(
                                             marker.fileName(), marker.errorString()));
}

} // namespace mdash
