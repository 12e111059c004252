#include "features/operations/nodes/nodesservice.h"

#include "base/json.h"
#include "base/try.h"
#include "platform/cluster/nodesettings.h"
#include "platform/cluster/nodeturnover.h"
#include "platform/storage/sqlfailure.h"

#include <QLoggingCategory>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Q_LOGGING_CATEGORY(lcAudit, "mdash.audit", QtInfoMsg)

namespace {

Error unknownNode(const QString &id)
{
    return {ErrorCode::NotFound, userText("nodes.notFound", u"Node \"%1\" not found"_s, id), u"cluster.nodeNotFound"_s, {}};
}

struct Published
{
    QString value; // masked if it is a secret
    QString print; // tells it apart
};

struct OtherNode
{
    QString name; // which may be there twice
    bool hasSameKey; // prints under another secret key tell nothing
    QMap<QString, Published> values;
};

/// Published settings of one node by name.
QMap<QString, Published> publishedBy(const QString &settings)
{
    QMap<QString, Published> values;
    const auto document = JsonDocument::parse(settings.toStdString());
    if (!document)
        return values;
    for (const JsonValue &one : document->root().elements())
        values.insert(one["section"].text() + u'.' + one["key"].text(), {one["value"].text(), one["print"].text(one["value"].text())});
    return values;
}

/// This warning cannot travel through the database, and a missing heartbeat says nothing about a node while it applies.
void addWriteFailure(ClusterOverview &overview, WriteMonitor::State writes)
{
    if (writes == WriteMonitor::State::Ok)
        return;
    std::vector<Finding> &findings = overview.findings;
    std::erase_if(findings, [](const Finding &finding) { return finding.kind == "node-lost"_L1; });
    const Finding unwritable{
        u"database-unwritable"_s,
        FindingLevel::Red,
        {},
        {},
        toError(failureOfWrites(writes)).detail,
        userText(
            "cluster.databaseUnwritableAdvice",
            u"Check whether the database is read-only, and its free disk space and its standbys. Meanwhile, running nodes may be shown as down."_s)};
    findings.insert(findings.begin(), unwritable);
    overview.health.level = ClusterHealth::Level::Degraded;
    overview.health.messageId = u"cluster.health.findings"_s;
    overview.health.text = unwritable.text;
}

} // namespace

Result<ClusterOverview> NodesService::health()
{
    ClusterOverview all;
    all.state = TRY(m_store.state());
    all.state = TRY(withoutRetiredNodes(std::move(all.state), m_store));
    all.state = TRY(withSettingsToCompare(std::move(all.state), m_store));
    all.findings = findingsOf(all.state);
    all.health = healthOf(all.state, all.findings);
    if (m_gate)
        addWriteFailure(all, m_gate->writes.state());
    return all;
}

Result<ClusterOverview> NodesService::overview()
{
    ClusterOverview all = TRY(health());
    all.database = TRY(m_store.database());
    all.leases = TRY(m_store.leases());
    all.shards = TRY(m_store.shardCounts());
    all.jobs = TRY(m_store.jobs());
    return all;
}

Result<NodeConfig> NodesService::config(const QString &nodeId)
{
    const auto state = m_store.state();
    if (!state)
        return tl::unexpected(state.error());
    const auto configs = m_store.configs();
    if (!configs)
        return tl::unexpected(configs.error());
    const auto node = std::find_if(state->nodes.begin(), state->nodes.end(), [&](const ClusterNode &each) { return each.id == nodeId; });
    const auto own = std::find_if(configs->begin(), configs->end(), [&](const auto &config) { return config.nodeId == nodeId; });
    if (node == state->nodes.end() || own == configs->end())
        return tl::unexpected(unknownNode(nodeId));
    std::vector<OtherNode> others;
    for (const ClusterNode &other : state->nodes) {
        const auto theirs = std::find_if(configs->begin(), configs->end(), [&](const auto &config) { return config.nodeId == other.id; });
        if (other.isLive() && other.id != nodeId && theirs != configs->end())
            others.push_back({other.name, secretKeyCheckOf(other) == secretKeyCheckOf(*node), publishedBy(theirs->settings)});
    }
    NodeConfig answer{*node, own->updatedAt, {}};
    const auto document = JsonDocument::parse(own->settings.toStdString());
    if (!document)
        return tl::unexpected(document.error());
    const auto values = publishedBy(own->settings);
    for (const JsonValue &one : document->root().elements()) {
        NodeConfig::Setting setting{one["section"].text(), one["key"].text(), one["value"].text(), one["origin"].text(), {}};
        const QString name = setting.section + u'.' + setting.key;
        for (const OtherNode &other : others) {
            const auto theirs = other.values.constFind(name);
            const bool isComparable = other.hasSameKey || name == secretKeyName();
            if (theirs != other.values.constEnd() && (isComparable ? theirs->print != values[name].print : theirs->value != setting.value))
                setting.others.emplace_back(other.name, theirs->value);
        }
        answer.settings.push_back(std::move(setting));
    }
    return answer;
}

Result<std::vector<ClusterEventRow>> NodesService::events(std::optional<qint64> after, qint64 limit)
{
    return m_store.events(after, limit);
}

Result<ClusterNode> NodesService::living(const QString &nodeId)
{
    const auto node = m_store.node(nodeId);
    if (!node)
        return tl::unexpected(node.error());
    if (!*node)
        return tl::unexpected(unknownNode(nodeId));
    if ((*node)->state == NodeState::Gone || (*node)->state == NodeState::Starting)
        return fail(ErrorCode::Conflict,
                    userText("nodes.wrongState", u"%1 is %2; expected a node that is ready or draining"_s, (*node)->name,
                             nodeStateName((*node)->state)),
                    u"cluster.nodeNotServing"_s);
    return **node;
}

Result<void> NodesService::order(const Principal &caller, const QString &nodeId, bool drain)
{
    const auto node = living(nodeId);
    if (!node)
        return tl::unexpected(node.error());
    const QString verb = drain ? u"drain"_s : u"resume"_s;
    const auto ordered = m_store.order(*node, drain, caller.login);
    if (ordered)
        qCInfo(lcAudit).noquote() << "node" << verb << "requested"
                                  << "node" << node->name << "by" << caller.login;
    return ordered;
}

Result<void> NodesService::retire(const Principal &caller, const QString &nodeId)
{
    const auto node = TRY(m_store.node(nodeId));
    if (!node)
        return tl::unexpected(unknownNode(nodeId));
    const bool isRetired = TRY(node->isLive() ? Result<bool>(false) : m_store.retire(*node, caller.login));
    if (!isRetired)
        return fail(ErrorCode::Conflict, userText("nodes.stillRunning", u"%1 is running; stop it before you retire it"_s, node->name));
    return {};
}

Result<void> NodesService::runJob(const Principal &caller, const QString &name)
{
    const auto jobs = m_store.jobs();
    if (!jobs)
        return tl::unexpected(jobs.error());
    const auto job = std::find_if(jobs->begin(), jobs->end(), [&](const ClusterJob &each) { return each.name == name; });
    if (job == jobs->end())
        return fail(ErrorCode::NotFound, userText("nodes.jobNotFound", u"Job \"%1\" not found"_s, name), u"cluster.jobNotFound"_s);
    if (job->isRunning)
        return fail(ErrorCode::Conflict, userText("nodes.jobRunning", u"Job \"%1\" is running on %2"_s, name, job->runner),
                    u"cluster.jobRunning"_s);
    const auto due = m_store.makeDue(name);
    if (due)
        qCInfo(lcAudit).noquote() << "job run requested"
                                  << "job" << name << "by" << caller.login;
    return due.map([](bool) {});
}

} // namespace mdash
