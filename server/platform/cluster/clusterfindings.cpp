#include "platform/cluster/clusterfindings.h"

#include "base/json.h"
#include "base/usertextjson.h"
#include "platform/cluster/lossprediction.h"
#include "platform/cluster/mustmatch.h"
#include "platform/cluster/nodeturnover.h"

#include <set>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr qint64 dayMs = 86'400'000;
constexpr qint64 migrationPatienceMs = 300'000;
constexpr qint64 yellowOffsetMs = 500, redOffsetMs = 60'000;

std::vector<const ClusterNode *> liveNodes(const ClusterState &state)
{
    std::vector<const ClusterNode *> live;
    for (const ClusterNode &node : state.nodes) {
        if (node.isLive())
            live.push_back(&node);
    }
    return live;
}

/// With another id: a container that lost its data folder.
bool isBack(const ClusterNode &lost, const ClusterState &state)
{
    return std::any_of(state.nodes.begin(), state.nodes.end(), [&](const ClusterNode &node) {
        return node.isLive() && node.name == lost.name && node.startedAt > lost.heartbeatAt;
    });
}

bool isMissed(const ClusterNode &node, const ClusterState &state)
{
    return node.isLost && !isBack(node, state);
}

void addClocks(std::vector<Finding> &findings, const ClusterState &state)
{
    QStringList nodes;
    qint64 most = 0;
    for (const ClusterNode *node : liveNodes(state)) {
        const qint64 offset = std::abs(node->clockOffset);
        if (offset <= yellowOffsetMs)
            continue;
        nodes.append(node->name);
        most = std::max(most, offset);
    }
    if (nodes.isEmpty())
        return;
    findings.push_back(
        {u"clock-offset"_s,
         most > redOffsetMs ? FindingLevel::Red : FindingLevel::Yellow,
         {},
         nodes,
         userText("cluster.clockOffset", u"The clock of %1 differs from the database clock by up to %2 ms."_s, nodes.join(u", "_s), most),
         userText("cluster.clockOffsetAdvice", u"Synchronise the clocks of the nodes and the database server, for example with chrony."_s),
         0});
}

void addNames(std::vector<Finding> &findings, const ClusterState &state)
{
    std::set<QString> seen;
    QStringList twice;
    for (const ClusterNode *node : liveNodes(state)) {
        if (!seen.insert(node->name).second && !twice.contains(node->name))
            twice.append(node->name);
    }
    if (twice.isEmpty())
        return;
    findings.push_back({u"node-name-twice"_s, FindingLevel::Yellow, u"instance_name"_s, twice,
                        userText("cluster.duplicateNodeName", u"More than one node is named %1."_s, twice.join(u", "_s)),
                        userText("cluster.duplicateNodeNameAdvice", u"Give each node a unique instance_name."_s), 0});
}

void addReleases(std::vector<Finding> &findings, const ClusterState &state)
{
    std::set<int> releases;
    QStringList nodes;
    qint64 lastStart = 0;
    for (const ClusterNode *node : liveNodes(state)) {
        releases.insert(node->release);
        nodes.append(node->name);
        lastStart = std::max(lastStart, node->startedAt);
    }
    if (releases.size() < 2 || lastStart > state.now - dayMs)
        return;
    findings.push_back({u"mixed-releases"_s,
                        FindingLevel::Yellow,
                        {},
                        nodes,
                        userText("cluster.mixedReleases", u"Nodes of releases %1 to %2 have run side by side for a day."_s,
                                 *releases.begin(), *releases.rbegin()),
                        userText("cluster.mixedReleasesAdvice", u"Finish the upgrade: install the same version on all nodes."_s),
                        0});
}

void addMigration(std::vector<Finding> &findings, const ClusterState &state)
{
    const qint64 stoodFor = state.now - state.schemaMovedAt;
    if (state.schemaMovedAt == 0 || stoodFor < migrationPatienceMs)
        return;
    findings.push_back(
        {u"migration-stalled"_s,
         FindingLevel::Yellow,
         {},
         {},
         userText("cluster.migrationStalled", u"A schema migration has made no progress for %1 minutes."_s, stoodFor / 60'000),
         userText("cluster.migrationStalledAdvice",
                  u"Search the node logs for \"migration\", and check the database for statements that are waiting for a lock."_s),
         0});
}

void addLost(std::vector<Finding> &findings, const ClusterState &state)
{
    QStringList nodes;
    for (const ClusterNode &node : state.nodes) {
        if (isMissed(node, state))
            nodes.append(node.name);
    }
    if (nodes.isEmpty())
        return;
    findings.push_back(
        {u"node-lost"_s,
         FindingLevel::Yellow,
         {},
         nodes,
         userText("nodes.crashed", u"%1 stopped responding."_s, nodes.join(u", "_s)),
         userText("cluster.nodeDownAdvice", u"Check the log on its machine, and restart the node if it should be running."_s),
         0});
}

/// Waits, because a node that stopped on request is usually being restarted or replaced.
void addNoRedundancy(std::vector<Finding> &findings, const ClusterState &state)
{
    constexpr qint64 patienceMs = 25'000;
    const bool isRecent = std::ranges::any_of(state.absent, [&](const auto &node) { return node.heartbeatAt > state.now - patienceMs; });
    const bool isReported = std::ranges::any_of(state.nodes, [&](const auto &node) { return isMissed(node, state); });
    const int expected = expectedNodeCount(state);
    if (liveNodes(state).size() != 1 || expected < 2 || isRecent || isReported)
        return;
    QStringList nodes;
    for (const ClusterNode &node : state.absent)
        nodes.append(node.name);
    findings.push_back({u"no-redundancy"_s,
                        FindingLevel::Yellow,
                        {},
                        nodes,
                        userText("cluster.noRedundancy", u"Only 1 of %1 nodes is running, so no node can take over."_s, expected),
                        missingNodesAdvice()});
}

void addStoppedEvaluation(std::vector<Finding> &findings, const ClusterState &state)
{
    const LossPrediction present = predictLoss(state);
    QStringList nodes;
    for (const ClusterNode &node : state.nodes) {
        const bool isDrained = node.state == NodeState::Draining && !isShuttingDown(node);
        if ((isDrained || isMissed(node, state)) && canEvaluate(node))
            nodes.append(node.name);
    }
    if (nodes.isEmpty() || present.serving.isEmpty() || !present.evaluating.isEmpty()) // without a ready node, the cluster is down
        return;
    findings.push_back({.kind = u"alert-evaluation-stopped"_s,
                        .level = FindingLevel::Red,
                        .nodes = nodes,
                        .text = userText("cluster.evaluationStopped",
                                         u"No rule is evaluated, because these nodes are drained or lost: %1."_s, nodes.join(u", "_s)),
                        .advice = userText("cluster.evaluationStoppedAdvice",
                                           u"Resume or start one of them, or turn on execute_alerts on another node."_s)});
}

void addOwn(std::vector<Finding> &findings, const ClusterState &state)
{
    for (const ClusterNode *node : liveNodes(state)) {
        for (Finding &own : readOwnFindings(node->detail)) {
            const auto known = std::find_if(findings.begin(), findings.end(), [&](const Finding &each) { return each.id() == own.id(); });
            if (known != findings.end()) {
                known->nodes.append(node->name);
            } else {
                own.nodes = {node->name};
                findings.push_back(std::move(own));
            }
        }
    }
}

ClusterHealth sentence(ClusterHealth health)
{
    const QString names = health.names.join(u", "_s);
    if (health.ready == 0) {
        health.level = ClusterHealth::Level::Down;
        health.messageId = u"cluster.health.down"_s;
        health.text = userText("cluster.noNodeReady", u"No node is ready."_s);
    } else if (health.ready < health.nodes) {
        health.level = ClusterHealth::Level::Degraded;
        health.messageId = u"cluster.health.nodes"_s;
        health.text = userText("cluster.someNodesReady", u"%1 of %2 nodes are ready; not ready: %3."_s, health.ready, health.nodes, names);
    } else if (health.level == ClusterHealth::Level::Degraded) {
        health.messageId = u"cluster.health.findings"_s;
        health.text = userText("cluster.readyWithWarnings", u"All nodes are ready, but there are warnings."_s);
    } else {
        health.messageId = u"cluster.health.ok"_s;
        health.text = health.nodes == 1 ? userText("cluster.singleNodeReady", u"The node is ready."_s)
                                        : userText("cluster.allNodesReady", u"All %1 nodes are ready."_s, health.nodes);
    }
    return health;
}

} // namespace

int expectedNodeCount(const ClusterState &state)
{
    const auto isExpected = [&](const ClusterNode &node) {
        return node.isLive() ? !isShuttingDown(node)
                             : isMissed(node, state) || std::ranges::count(state.absent, node.id, &ClusterNode::id) > 0;
    };
    return state.expectedNodes > 0 ? state.expectedNodes : static_cast<int>(std::ranges::count_if(state.nodes, isExpected));
}

UserText missingNodesAdvice()
{
    return userText(
        "cluster.missingNodesAdvice",
        u"Start or resume the other nodes. If they were removed on purpose, retire them or set the expected number of nodes."_s);
}

std::vector<Finding> findingsOf(const ClusterState &state)
{
    std::vector<Finding> findings = differingSettings(state);
    addClocks(findings, state);
    addNames(findings, state);
    addReleases(findings, state);
    addMigration(findings, state);
    addLost(findings, state);
    addNoRedundancy(findings, state);
    addStoppedEvaluation(findings, state);
    addOwn(findings, state);
    for (Finding &finding : findings)
        finding.since = state.openFindings.value(finding.id());
    std::stable_sort(findings.begin(), findings.end(), [](const Finding &a, const Finding &b) {
        return std::pair(a.level == FindingLevel::Yellow, a.id()) < std::pair(b.level == FindingLevel::Yellow, b.id());
    });
    return findings;
}

ClusterHealth healthOf(const ClusterState &state, const std::vector<Finding> &findings)
{
    ClusterHealth health;
    for (const ClusterNode &node : state.nodes) {
        if (node.isLive() ? isShuttingDown(node) : !isMissed(node, state))
            continue;
        ++health.nodes;
        if (node.state == NodeState::Ready)
            ++health.ready;
        else
            health.names.append(node.name);
    }
    if (std::any_of(findings.begin(), findings.end(), [](const Finding &finding) { return finding.level == FindingLevel::Red; }))
        health.level = ClusterHealth::Level::Degraded;
    if (const auto alone = std::ranges::find(findings, u"no-redundancy"_s, &Finding::kind); alone != findings.end() && health.ready == 1)
        return {ClusterHealth::Level::Degraded, u"cluster.health.alone"_s, alone->text, 1, expectedNodeCount(state), alone->nodes};
    return sentence(std::move(health));
}

std::string writeOwnFindings(const std::vector<Finding> &findings)
{
    std::string text;
    JsonWriter json(text);
    json.beginArray();
    for (const Finding &finding : findings) {
        json.beginObject().member("kind", finding.kind).member("level", finding.level == FindingLevel::Red ? "red" : "yellow");
        writeUserText(json.member("key", finding.key), "text", finding.text);
        writeUserText(json, "advice", finding.advice).endObject();
    }
    json.endArray();
    return text;
}

std::vector<Finding> readOwnFindings(const QString &detail)
{
    std::vector<Finding> findings;
    const auto document = JsonDocument::parse(detail.toStdString());
    if (!document)
        return findings;
    for (const JsonValue &one : document->root()["findings"].elements())
        findings.push_back({one["kind"].text(),
                            one["level"].string() == "red" ? FindingLevel::Red : FindingLevel::Yellow,
                            one["key"].text(),
                            {},
                            readUserText(one, "text"),
                            readUserText(one, "advice"),
                            0});
    return findings;
}

} // namespace mdash
