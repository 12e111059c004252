#include "client/nodepoller.h"

#include <QDateTime>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

void correctNode(MemberReport &node, const NodeProbeResult &probe, bool isCurrent, bool isOutage)
{
    const bool lacksDatabase = probe.readiness && !probe.readiness->databaseFault.isEmpty();
    if (lacksDatabase || (isOutage && probe.readiness && !probe.readiness->isReady)) {
        node.state = unreadyStateOf(probe.readiness->outage);
        node.waitsFor = probe.readiness->reason;
    } else if (!isCurrent) {
        node.state = u"unknown"_s;
    } else if (node.state != "gone"_L1 && probe.silentSince > 0 && node.heartbeatAt <= probe.silentSince) {
        node.state = u"silent"_s;
    }
}

} // namespace

QString unreadyStateOf(const std::optional<OutageReport> &outage)
{
    return outage && outage->reads ? u"outage"_s : u"unready"_s;
}

ClusterReport correctedReport(ClusterReport report, const NodeProbeResults &probes, bool isCurrent, const QString &databaseFault)
{
    QStringList lost;
    for (MemberReport &node : report.nodes) {
        const bool wasReady = node.state == "ready"_L1;
        correctNode(node, probes.value(node.id), isCurrent, !databaseFault.isEmpty());
        if (wasReady && node.state != "ready"_L1)
            lost.append(node.name);
    }
    if (!databaseFault.isEmpty()) {
        report.health = u"down"_s;
        report.message = {{}, databaseFault, {}};
    } else if (!isCurrent) {
        report.health = u"unknown"_s;
        report.message = {{}, NodePoller::tr("The current status is unknown."), {}};
    } else if (!lost.isEmpty()) {
        report.health = u"degraded"_s;
        report.message = {{}, NodePoller::tr("Not ready or not responding: %1.").arg(lost.join(u", "_s)), {}};
    }
    return report;
}

void applyProbes(std::vector<MemberReport> &nodes, const NodeProbeResults &probes)
{
    for (MemberReport &node : nodes) {
        const NodeProbeResult probe = probes.value(node.id);
        if (probe.readiness) {
            node.state = probe.readiness->isReady ? u"responding"_s : unreadyStateOf(probe.readiness->outage);
            node.waitsFor = probe.readiness->reason;
        } else if (probe.silentSince > 0) {
            node.state = u"unreachable"_s;
        }
    }
}

void NodePoller::setCluster(const ClusterReport &report)
{
    m_nodes = report.nodes;
    m_databaseLeadMs = report.now - QDateTime::currentMSecsSinceEpoch();
    m_probes.removeIf(
        [this](const NodeProbeResults::iterator &each) { return std::ranges::count(m_nodes, each.key(), &MemberReport::id) == 0; });
    for (const MemberReport &node : m_nodes) {
        if (!m_probes.contains(node.id))
            poll(node);
    }
}

void NodePoller::poll()
{
    for (const MemberReport &node : m_nodes)
        poll(node);
}

void NodePoller::poll(const MemberReport &node)
{
    const auto take = [this, id = node.id, name = node.name](const NodeOutcome &outcome) {
        m_polling.remove(id);
        // from this machine, the address may lead to another node
        record(id, outcome.nodeName == name ? readinessIn(outcome) : std::nullopt);
    };
    if (m_polling.contains(node.id))
        return;
    if (m_client.probe(node.url.isEmpty() ? node.address : node.url, this, take))
        m_polling.insert(node.id);
    else if (m_probes.contains(node.id))
        m_probes[node.id].readiness.reset();
}

void NodePoller::recordSilent(const QString &name)
{
    if (const auto node = std::ranges::find(m_nodes, name, &MemberReport::name); node != m_nodes.end())
        record(node->id, std::nullopt);
}

void NodePoller::forgetResponses()
{
    for (NodeProbeResult &probe : m_probes)
        probe.readiness.reset();
}

void NodePoller::record(const QString &id, const std::optional<Readiness> &readiness)
{
    NodeProbeResult &probe = m_probes[id];
    const NodeProbeResult before = probe;
    probe.readiness = readiness;
    probe.wasReached = probe.wasReached || readiness;
    if (readiness)
        probe.silentSince = 0;
    else if (probe.wasReached && probe.silentSince == 0)
        probe.silentSince = QDateTime::currentMSecsSinceEpoch() + m_databaseLeadMs;
    if (probe.readiness != before.readiness || probe.silentSince != before.silentSince)
        Q_EMIT changed();
}

} // namespace mdash::console

#include "moc_nodepoller.cpp"
