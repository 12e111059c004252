#pragma once

#include "features/operations/nodes/clusterrpcreplies.h"
#include "features/outage/mode/outagehost.h"
#include "platform/feature/nodebase.h"
#include "platform/http/auditor.h"

#include <prometheus/gauge.h>

namespace mdash {

class AlertDeliveryNode;
class CodeClaims;
class EvaluationNode;
struct AlertingWorker;
struct AuditWorker;
struct HealthNode;
class OutageService;
struct OutageWorker;
struct PermissionsWorker;
struct ReceivedAlertsWorker;
struct SessionsWorker;
class SilenceAuthors;
class StatusBoard;

/// Outage mode; see README.md. The node's own set of features coordinates it. The set on the working copy only journals and reports.
class OutageNode final : public NodePartWithWorker<OutageWorker>
{
public:
    using Dependencies = Uses<HealthNode, AlertDeliveryNode, EvaluationNode, ClusterRpc>;
    OutageNode(NodeBase &node, Dependencies deps);
    ~OutageNode() override;

    /// Call before the node connects to its database.
    void begin(OutageHost host, std::shared_ptr<const Succession> succession);
    /// Call when the node has become ready.
    void wake();
    /// Call before the network stops.
    void end();
    /// For the set on the working copy. Call before its workers start.
    void workFor(const OutageNode &owner);
    [[nodiscard]] RunOnWorker workers() const;
    // Any thread; see OutageCoordinator and DatabaseAdmission:
    [[nodiscard]] bool hasUsableCopy() const;
    [[nodiscard]] Result<void> requireJoinable(Database &database) const;
    [[nodiscard]] bool lacksRows(Database &database) const;
    void noteEmptied() const;

    void declare(DirectRoutes &routes) override;
    void follow(EventBus &bus) override;
    void attach(PostTo<Worker> post) override;
    void report(JsonWriter &heartbeat) const override;
    void tick() override;

private:
    friend OutageWorker;

    NodeBase &m_node;
    AlertDeliveryNode &m_delivery;
    PeerEvaluation &m_evaluation;
    ClusterRpc &m_rpc;
    PostTo<Worker> m_post;
    prometheus::Gauge &m_modeGauge, &m_copiedAtGauge;
    std::shared_ptr<StatusBoard> m_board;
    const std::unique_ptr<CodeClaims> m_claims;
    Millis m_cleansUpAt{0}; // by the boot clock
    std::unique_ptr<OutageService> m_service; // null if outage mode is off, and on the working copy
};

struct OutageWorker final : WorkerPart
{
    using Dependencies = Uses<OutageNode, ClusterRpc, PermissionsWorker, AuditWorker, AlertingWorker, ReceivedAlertsWorker, SessionsWorker>;
    OutageWorker(WorkerBase &worker, Dependencies deps);
    ~OutageWorker() override;
    void declare(Router &router) override;

    /// Null except on the working copy.
    [[nodiscard]] Auditor *auditor() const { return m_auditor.get(); }

private:
    friend OutageNode;
    Reply readiness(const Request &request, const Principal &caller);
    /// Blocks for up to 1.5 s.
    void checkPeers(const RespondCallback &respond);

    OutageNode &m_outage;
    ClusterRpcReplies m_replies;
    const std::unique_ptr<SilenceAuthors> m_authors;
    const std::unique_ptr<JournalImport> m_import;
    OutageWork m_work;
    std::unique_ptr<Auditor> m_auditor;
};

} // namespace mdash
