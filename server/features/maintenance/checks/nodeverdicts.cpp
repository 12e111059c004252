#include "features/maintenance/checks/verdicts.h"

#include "platform/cluster/clusterfindings.h"
#include "platform/cluster/lossprediction.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

std::optional<CheckVerdict> peerProblemOf(const SurvivalFacts &facts)
{
    std::optional<CheckVerdict> problem;
    for (const CheckedNode &node : facts.nodes) {
        const NetworkReport network = node.network.value_or(NetworkReport());
        const QString unreached = nodeNamesWhere(facts, [&](const CheckedNode &peer) { return network.unreachedPeers.contains(peer.id); });
        if (!unreached.isEmpty())
            return peersUnreached(node.name, unreached);
        if (std::ranges::any_of(facts.nodes,
                                [&](const CheckedNode &peer) { return peer.id != node.id && !network.reachedPeers.contains(peer.id); }))
            problem = notProbedYet();
    }
    return problem;
}

UserText describeReadyNodes(qint64 ready, int expected)
{
    if (ready == 0)
        return userText("cluster.noNodeReady", u"No node is ready."_s);
    if (ready >= expected)
        return ready == 1 ? userText("checks.onlyNodeReady", u"Only one node is ready."_s)
                          : userText("checks.nodesReady", u"%1 nodes are ready."_s, ready);
    return ready == 1 ? userText("checks.oneOfNodesReady", u"Only one of the %1 expected nodes is ready."_s, expected)
                      : userText("checks.someOfNodesReady", u"Only %1 of the %2 expected nodes are ready."_s, ready, expected);
}

} // namespace

QString nodeNamesWhere(const SurvivalFacts &facts, const std::function<bool(const CheckedNode &)> &matches)
{
    QStringList found;
    for (const CheckedNode &node : facts.nodes) {
        if (matches(node))
            found.append(node.name);
    }
    return found.join(u", "_s);
}

CheckVerdict peersUnreached(const QString &node, const QString &peers)
{
    return {
        CheckState::Bad, userText("checks.peersUnreached", u"%1 cannot reach %2."_s, node, peers),
        userText(
            "checks.peersAdvice",
            u"Allow connections between the nodes, and check [server] advertise_url. Otherwise an outage ends dashboards and duplicates notifications."_s)};
}

CheckVerdict notProbedYet()
{
    return {CheckState::Unknown, userText("checks.notProbed", u"The nodes have not checked this yet."_s),
            userText("checks.notProbedAdvice", u"Wait a minute. If this remains, upgrade the nodes that run an older version."_s)};
}

CheckVerdict judgeNodeCount(const SurvivalFacts &facts)
{
    const auto ready = std::ranges::count_if(facts.nodes, &CheckedNode::isReady);
    const int expected = std::max(1, expectedNodeCount(facts.cluster));
    const UserText evidence = describeReadyNodes(ready, expected);
    if (ready < expected)
        return {CheckState::Bad, evidence, missingNodesAdvice()};
    if (ready == 1 && facts.cluster.expectedNodes != 1)
        return {CheckState::Bad, evidence,
                userText("checks.oneNodeAdvice", u"Add a node that can take over, or set the expected number of nodes to 1."_s)};
    for (const ClusterNode &node : facts.cluster.nodes) {
        if (const UserText loss = ready > 1 && node.isLive() ? consequenceOfLosing(facts.cluster, node) : UserText(); !loss.isEmpty())
            return {CheckState::Bad, evidence + u' ' + loss,
                    userText("checks.oneEvaluatorAdvice", u"Turn on [unified_alerting] enabled and execute_alerts on another node."_s)};
    }
    return {CheckState::Good,
            ready > 1 ? evidence : userText("checks.oneNodeExpected", u"One node is running, as expected. No node can take over."_s)};
}

CheckVerdict judgeOutageReadiness(const SurvivalFacts &facts)
{
    if (facts.nodes.empty())
        return notProbedYet();
    if (const QString nodes = nodeNamesWhere(facts, [](const CheckedNode &node) { return !node.outage; }); !nodes.isEmpty())
        return {CheckState::Bad, userText("checks.outageModeOff", u"Outage mode is off on %1."_s, nodes),
                userText("checks.turnOutageModeOn", u"Set [database] outage_mode = true."_s)};
    const auto lacksCopy = [&](const CheckedNode &node) {
        return node.outage && Millis(facts.cluster.now - node.outage->copiedAt) > oldestCurrentCopy;
    };
    if (const QString nodes = nodeNamesWhere(facts, lacksCopy); !nodes.isEmpty())
        return {
            CheckState::Bad, userText("checks.noCopy", u"There is no current copy of the database on %1."_s, nodes),
            userText(
                "checks.noCopyAdvice",
                u"A new node needs a moment for it. Otherwise see the cluster warnings, and check the free space in the data directory."_s)};
    const auto lacksRoom = [](const CheckedNode &node) { return node.outage && node.outage->lacksRoom; };
    if (const QString nodes = nodeNamesWhere(facts, lacksRoom); !nodes.isEmpty())
        return {CheckState::Bad, userText("checks.noRoom", u"There is no room for the working copy on %1."_s, nodes),
                userText("checks.noRoomAdvice", u"Free some space in the data directory. The cluster warning says how much is needed."_s)};
    return peerProblemOf(facts).value_or(CheckVerdict{
        CheckState::Good,
        userText("checks.outageReady", u"Each running node has a current copy of the database and reaches the others that run."_s)});
}

CheckVerdict judgeNotifications(const SurvivalFacts &facts)
{
    constexpr qsizetype mostNamed = 10;
    qint64 total = 0;
    QStringList organisations, ids;
    for (const UndeliveredNotifications &each : facts.undelivered) {
        total += each.count;
        ids.append(u"organisation %1"_s.arg(each.orgId));
        if (organisations.size() <= mostNamed)
            organisations.append(organisations.size() < mostNamed ? each.orgName : u"…"_s);
    }
    if (total == 0)
        return {CheckState::Good, userText("checks.delivered", u"No organisation has a failed or overdue notification."_s)};
    const QString owners = organisations.join(u", "_s);
    return {
        CheckState::Bad,
        total == 1 ? userText("checks.oneUndelivered", u"A notification of %1 has failed or is overdue."_s, owners)
                   : userText("checks.severalUndelivered", u"%1 notifications of %2 have failed or are overdue."_s, total, owners),
        userText(
            "checks.repairReceiverAdvice",
            u"Find the error in that organisation's notifications, and repair the contact point. Overdue notifications are then sent automatically; retry or dismiss the failed ones."_s),
        false, ids};
}

} // namespace mdash
