#include "features/outage/outagefeature.h"

#include "features/alerting/alertingfeature.h"
#include "features/alerting/delivery/alertdeliveryfeature.h"
#include "features/alerting/evaluation/evaluationfeature.h"
#include "features/alerting/received/receivedalertsfeature.h"
#include "features/identity/permissions/permissionsfeature.h"
#include "features/identity/sessions/sessionsfeature.h"
#include "features/operations/audit/auditfeature.h"
#include "features/operations/dbmigration/dbmigrationstore.h"
#include "features/operations/health/healthfeature.h"
#include "features/outage/codeclaims.h"
#include "features/outage/journal/deliveryentry.h"
#include "features/outage/journal/journalimport.h"
#include "features/outage/journal/journallingauditor.h"
#include "features/outage/journal/outageentries.h"
#include "features/outage/journal/silenceauthors.h"
#include "features/outage/outageservice.h"
#include "platform/cluster/eventbus.h"
#include "platform/cluster/setaside.h"
#include "platform/feature/registeredmetrics.h"

#include <future>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

OutageNode::OutageNode(NodeBase &node, Dependencies deps)
    : m_node(node), m_delivery(deps.get<AlertDeliveryNode>()), m_evaluation(deps.get<EvaluationNode>().peers),
      m_rpc(deps.get<ClusterRpc>()), m_modeGauge(registeredGauge(*node.registry, "md_outage_mode", "1 while this node is in outage mode.")),
      m_copiedAtGauge(registeredGauge(*node.registry, "md_outage_copy_timestamp_seconds",
                                      "When this node last updated its local copy of the database, or 0.")),
      m_board(std::make_shared<StatusBoard>(node.outage, node.boot, node.secretKey)), m_claims(std::make_unique<CodeClaims>(node))
{
    deps.get<HealthNode>().readinessExtension = std::bind_front(&StatusBoard::extendReadiness, m_board);
}

OutageNode::~OutageNode()
{
    end();
}

void OutageNode::begin(OutageHost host, std::shared_ptr<const Succession> succession)
{
    m_board->setSuccession(std::move(succession));
    if (m_node.outage.isEnabled)
        m_service = std::make_unique<OutageService>(m_node, std::move(host), *m_board, m_evaluation, workers());
}

void OutageNode::wake()
{
    if (m_service)
        m_service->wake();
}

void OutageNode::end()
{
    if (m_service)
        m_service->stop();
}

void OutageNode::workFor(const OutageNode &owner)
{
    m_board = owner.m_board;
    m_delivery.journalTo(OutageFiles(OutageSettings::of(*m_node.settings).dataDirectory).workingDirectory,
                         [journal = m_board->journal()](const auto &attempts) { return journal->add(entriesOfAttempts(attempts)); });
}

RunOnWorker OutageNode::workers() const
{
    return [this](std::function<void(OutageWork &)> job, Millis patience) {
        const auto ended = std::make_shared<std::promise<void>>();
        const auto future = ended->get_future();
        const bool isQueued = m_post([job = std::move(job), ended](Worker &worker) {
            job(worker.m_work);
            ended->set_value();
        });
        if (isQueued)
            future.wait_for(patience);
    };
}

bool OutageNode::hasUsableCopy() const
{
    return m_service && m_service->hasUsableCopy();
}

bool OutageNode::lacksRows(Database &database) const
{
    return m_service && m_service->lacksRows(database);
}

Result<void> OutageNode::requireJoinable(Database &database) const
{
    return m_service ? m_service->requireJoinable(database) : Result<void>();
}

void OutageNode::noteEmptied() const
{
    if (m_service)
        m_service->noteEmptied();
}

void OutageNode::declare(DirectRoutes &routes)
{
    routes.addHealth(std::string(PeerCipher::journalPath), std::bind_front(&StatusBoard::serveJournal, m_board));
    routes.addHealth(std::string(PeerCipher::codePath), std::bind_front(&CodeClaims::serve, m_claims.get()));
}

/// Changes of access and membership are copied at once.
void OutageNode::follow(EventBus &bus)
{
    if (!m_service)
        return;
    for (const QString &topic : {u"session"_s, u"permission"_s, u"team"_s, u"org"_s, u"public_dashboard"_s, u"node"_s, dbMigrationTopic})
        bus.subscribe(topic, std::bind_front(&OutageService::onEvent, m_service.get()));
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
    if (m_service)
        heartbeat.rawMember("outage", jsonOf(m_service->heartbeat()));
}

void OutageNode::tick()
{
    m_modeGauge.Set(m_board->report() ? 1 : 0);
    if (m_service)
        m_copiedAtGauge.Set(std::chrono::duration<double>(Millis(m_service->heartbeat().copiedAt)).count());
    if (m_node.boot.now() >= m_cleansUpAt && !m_node.outage.isOnCopy()) {
        m_cleansUpAt = m_node.boot.now() + std::chrono::hours(1);
        removeExpiredSetAside(OutageSettings::of(*m_node.settings).dataDirectory, m_node.clock.now());
    }
}

OutageWorker::OutageWorker(WorkerBase &worker, Dependencies deps)
    : m_outage(deps.get<OutageNode>()), m_replies(worker, deps.get<ClusterRpc>()),
      m_authors(std::make_unique<SilenceAuthors>(worker.database, deps.get<AlertingWorker>().silences,
                                                 deps.get<PermissionsWorker>().authorizer())),
      m_import(std::make_unique<JournalImport>(
          worker.database,
          JournalImport::Services{.configs = deps.get<AlertingWorker>().configs,
                                  .received = deps.get<ReceivedAlertsWorker>().service,
                                  .requireAuthor = std::bind_front(&SilenceAuthors::requireAccess, m_authors.get()),
                                  .now = [&node = worker.node] { return node.clock.now() + node.clockOffset(); },
                                  .logRetention = worker.node.settings->duration(u"unified_alerting"_s, u"notification_log_retention"_s),
                                  .ownerOnCopy = worker.node.outage.isOnCopy() ? worker.node.leases->owner() : QString()})),
      m_work{worker.database, *m_import, worker.node.leases ? worker.node.leases->owner() : QString()}
{
    if (!worker.node.outage.isOnCopy())
        return;
    const auto journal = m_outage.m_board->journal();
    m_auditor = std::make_unique<JournallingAuditor>(deps.get<AuditWorker>().auditor, worker.database, worker.worker, journal);
    deps.get<SessionsWorker>().loginRoutes.useOutageCode = [this, worker, journal](const Secret &code) {
        return m_outage.m_claims->use(worker, *journal, code);
    };
    deps.get<ReceivedAlertsWorker>().service.onPosted = [journal](OrgId orgId, const ReceivedAlerts &alerts, TimePoint time) {
        return journal->add(entriesOfPostedAlerts(orgId, alerts, time));
    };
}

OutageWorker::~OutageWorker() = default;

} // namespace mdash
