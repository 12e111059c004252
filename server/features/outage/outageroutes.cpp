#include "base/try.h"
#include "features/outage/outagefeature.h"
#include "features/outage/outageservice.h"
#include "features/outage/peers/peerclient.h"
#include "model/failurereason.h"
#include "platform/http/copybackend.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

void OutageWorker::declare(Router &router)
{
    router.add({Method::Get, "/api/cluster/outage", Access::to("cluster:read"), 0, handler(this, &OutageWorker::readiness),
                WithoutDatabase::Remembers});
    const auto status = [this](const Request &, const Principal &) -> Reply {
        return Response::json(jsonOf(OutageStatus{m_outage.m_board->report()}));
    };
    router.add({Method::Get, "/api/outage", Access::signedIn(), 0, status, WithoutDatabase::Remembers});
}

Reply OutageWorker::readiness(const Request &request, const Principal &caller)
{
    const NodeBase &self = m_outage.m_node;
    OutageReadiness report{self.outage.isEnabled || self.outage.isOnCopy()};
    const std::vector<NodeOutageReadiness> findings = m_outage.m_board->findings(
        {.id = self.nodeId, .name = self.name(), .usesPatroni = !self.settings->list(u"database"_s, u"patroni_urls"_s).isEmpty()});
    if (caller.staleFor && request.query("allow") != u"outage"_s) // it would take the missing ages for missing copies
        return tl::unexpected(notPossibleInOutage());
    if (caller.staleFor)
        return Response::json(jsonOf(OutageReadiness{report.enabled, findings}));
    const ClusterFacts facts = TRY(readClusterFacts(m_work.database, {}));
    ClusterRequest check{.kind = ClusterRequest::Kind::PeerConnectivity};
    for (const ListedNode &node : facts.nodes) {
        if (!node.isRunning)
            continue;
        const auto found = std::ranges::find(findings, node.id, &NodeOutageReadiness::id);
        report.nodes.push_back(found == findings.end() ? NodeOutageReadiness{node.id, node.name} : *found);
        const bool isSelf = node.id == self.nodeId && m_outage.m_service;
        if (const qint64 copiedAt = (isSelf ? m_outage.m_service->heartbeat() : node.outage.value_or(OutageHeartbeat())).copiedAt)
            report.nodes.back().copyAgeSeconds = std::max<qint64>(0, facts.time - copiedAt) / 1'000;
        if (node.outage)
            check.to.append(node.id);
    }
    std::ranges::sort(report.nodes, {}, &NodeOutageReadiness::name);
    if (!request.queryBoolean("probe") || check.to.isEmpty())
        return Response::json(jsonOf(report));
    return m_replies.after(check, [report](const ClusterRpc::Responses &responses) mutable {
        for (NodeOutageReadiness &node : report.nodes)
            node.peers = responseOfNode<NodeOutageReadiness>(responses, node.id).value_or(NodeOutageReadiness()).peers;
        return Response::json(jsonOf(report));
    });
}

void OutageWorker::checkPeers(const RespondCallback &respond)
{
    auto facts = readClusterFacts(m_work.database, {});
    if (!facts || !m_outage.m_service)
        return;
    std::vector<ListedNode> &targets = facts->nodes;
    std::erase_if(targets, [this](const ListedNode &node) { return !node.isRunning || node.id == m_outage.m_node.nodeId; });
    std::ranges::sort(targets, {}, &ListedNode::name);
    if (const QString &url = m_outage.m_service->host().loadBalancerUrl; !url.isEmpty())
        targets.push_back(PeerClient::loadBalancerAt(url));
    const auto results = PeerClient(m_outage.m_node.secretKey).statusOf(targets, {.clusterId = facts->clusterId});
    std::vector<PeerCheck> checks;
    for (std::size_t i = 0; i < targets.size(); ++i) {
        UserText error = results[i] ? UserText() : withFailureReason(results[i].error(), true).detail;
        if (results[i] && !targets[i].id.isEmpty() && results[i]->id != targets[i].id)
            error = userText("outage.otherNodeResponded", u"%1 responded instead; check [server] advertise_url"_s, results[i]->name);
        checks.push_back({targets[i].name, targets[i].url, error.isEmpty(), error});
    }
    respond(jsonOf(NodeOutageReadiness{.peers = std::move(checks)}));
}

} // namespace mdash
