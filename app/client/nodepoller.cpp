#include "client/nodewatch.h"

#include <QDateTime>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

void correctNode(MemberReport &node, const NodeSighting &sighting, bool isCurrent, bool isOutage)
{
    const bool lacksDatabase = sighting.readiness && !sighting.readiness->databaseFault.isEmpty();
    if (lacksDatabase || (isOutage && sighting.readiness && !sighting.readiness->isReady)) {
        node.state = u"unready"_s;
        node.waitsFor = sighting.readiness->reason;
    } else if (!isCurrent) {
        node.state = u"unknown"_s;
    } else if (node.state != "gone"_L1 && sighting.silentSince > 0 && node.heartbeatAt <= sighting.silentSince) {
        node.state = u"silent"_s;
    }
}

} // namespace

ClusterReport correctedReport(ClusterReport report, const NodeSightings &sightings, bool isCurrent, const QString &databaseFault)
{
    QStringList lost;
    for (MemberReport &node : report.nodes) {
        const bool wasReady = node.state == "ready"_L1;
        correctNode(node, sightings.value(node.id), isCurrent, !databaseFault.isEmpty());
        if (wasReady && node.state != "ready"_L1)
            lost.append(node.name);
    }
    if (!databaseFault.isEmpty()) {
        report.health = u"down"_s;
        report.sentence = {{}, databaseFault, {}};
    } else if (!isCurrent) {
        report.health = u"unknown"_s;
        report.sentence = {{}, NodeWatch::tr("The current status is unknown."), {}};
    } else if (!lost.isEmpty()) {
        report.health = u"degraded"_s;
        report.sentence = {{}, NodeWatch::tr("Not ready or not responding: %1.").arg(lost.join(u", "_s)), {}};
    }
    return report;
}

void NodeWatch::setCluster(const ClusterReport &report)
{
    m_nodes = report.nodes;
    m_databaseLeadMs = report.now - QDateTime::currentMSecsSinceEpoch();
    m_sightings.removeIf(
        [this](const NodeSightings::iterator &each) { return std::ranges::count(m_nodes, each.key(), &MemberReport::id) == 0; });
    for (const MemberReport &node : m_nodes) {
        if (!m_sightings.contains(node.id))
            poll(node);
    }
}

void NodeWatch::poll()
{
    for (const MemberReport &node : m_nodes)
        poll(node);
}

void NodeWatch::poll(const MemberReport &node)
{
    const auto take = [this, id = node.id, name = node.name](const NodeOutcome &outcome) {
        m_polling.remove(id);
        note(id, outcome.nodeName == name ? readinessIn(outcome) : std::nullopt); // from here, the address may lead to another node
    };
    if (m_polling.contains(node.id))
        return;
    if (m_client.probe(node.url.isEmpty() ? node.address : node.url, this, take))
        m_polling.insert(node.id);
    else if (m_sightings.contains(node.id))
        m_sightings[node.id].readiness.reset();
}

void NodeWatch::noteSilent(const QString &name)
{
    if (const auto node = std::ranges::find(m_nodes, name, &MemberReport::name); node != m_nodes.end())
        note(node->id, std::nullopt);
}

void NodeWatch::forgetResponses()
{
    for (NodeSighting &sighting : m_sightings)
        sighting.readiness.reset();
}

void NodeWatch::note(const QString &id, const std::optional<Readiness> &readiness)
{
    NodeSighting &sighting = m_sightings[id];
    const NodeSighting before = sighting;
    sighting.readiness = readiness;
    sighting.wasReached = sighting.wasReached || readiness;
    if (readiness)
        sighting.silentSince = 0;
    else if (sighting.wasReached && sighting.silentSince == 0)
        sighting.silentSince = QDateTime::currentMSecsSinceEpoch() + m_databaseLeadMs;
    if (sighting.readiness != before.readiness || sighting.silentSince != before.silentSince)
        Q_EMIT changed();
}

} // namespace mdash::console

#include "moc_nodewatch.cpp"
