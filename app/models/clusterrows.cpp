#include "models/clusterrows.h"

#include "client/clusterstatusfeed.h"
#include "languages/servertexts.h"
#include "models/texts.h"

#include <QCoreApplication>
#include <QDateTime>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

struct ClusterRows
{
    Q_DECLARE_TR_FUNCTIONS(ClusterRows)
};

/// Whether the metrics in the node's heartbeat are current.
bool isReporting(const MemberReport &node)
{
    return node.state == "ready"_L1 || node.state == "draining"_L1 || node.state == "starting"_L1;
}

/// Whether the node has handed over all its work and requests, and other nodes are ready to do it.
bool isSafeToStop(const MemberReport &node, const ClusterReport &cluster)
{
    return node.state == "draining"_L1 && node.ifLost.isEmpty() && !node.awaitsLoadBalancer && node.shards == 0 &&
           std::ranges::count(cluster.warnings, u"drain-ignored"_s, &ClusterWarningReport::kind) == 0 &&
           std::ranges::count(cluster.leases, node.name, &LeaseReport::node) == 0 &&
           std::ranges::count(cluster.nodes, u"ready"_s, &MemberReport::state) > 0;
}

/// Formats a node metric. No value is shown unless the node is reporting.
Cell formatFigure(const MemberReport &node, std::optional<double> value, int decimals = 0)
{
    const auto shown = isReporting(node) ? value : std::nullopt;
    return {numberText(shown, decimals), shown.value_or(-1)};
}

std::optional<double> times(std::optional<double> value, double factor)
{
    return value ? std::optional(*value * factor) : std::nullopt;
}

} // namespace

Cell stateCell(const MemberReport &node, qint64 now)
{
    if (node.state == "ready"_L1)
        return {ClusterRows::tr("Ready"), 0, State::Ok};
    if (node.state == "starting"_L1)
        return {ClusterRows::tr("Starting"), 1, State::Degraded, node.waitsFor.value_or(QString())};
    if (node.state == "draining"_L1)
        return {ClusterRows::tr("Draining"), 2, State::Degraded};
    if (node.state == "gone"_L1)
        return {ClusterRows::tr("Down for %1").arg(durationText(now - node.heartbeatAt)), 3, State::Down};
    if (node.state == "unready"_L1)
        return {ClusterRows::tr("Not ready"), 3, State::Down, node.waitsFor.value_or(QString())};
    if (node.state == "outage"_L1)
        return {ClusterRows::tr("Serves dashboards"), 2, State::Warning, node.waitsFor.value_or(QString())};
    if (node.state == "silent"_L1)
        return {ClusterRows::tr("Not responding"), 3, State::Warning,
                ClusterRows::tr("The node stopped responding to this console, and has sent no heartbeat since.")};
    if (node.state == "responding"_L1)
        return {ClusterRows::tr("Ready"), 0, State::Info,
                ClusterRows::tr("The node reports that it is ready, but the console is not connected.")};
    if (node.state == "unreachable"_L1)
        return {ClusterRows::tr("Not responding"), 3, State::Down};
    if (node.state == "unknown"_L1)
        return {ClusterRows::tr("Unknown"), 4, State::Unknown, ClusterRows::tr("The console has no current information about this node.")};
    return {node.state, 4, State::Unknown};
}

State stateOfHealth(const QString &health)
{
    return health == "ok"_L1 ? State::Ok : health == "degraded"_L1 ? State::Degraded : health == "down"_L1 ? State::Down : State::Unknown;
}

Cell nodesUpCell(const ClusterStatusFeed &statusFeed)
{
    if (!statusFeed.databaseFault().isEmpty())
        return {ClusterRows::tr("Database unavailable"), {}, State::Down, statusFeed.databaseFault()};
    if (statusFeed.hasLostAllNodes())
        return {ClusterRows::tr("No node is responding"), {}, State::Down, statusFeed.balancer().problem};
    if (statusFeed.balancer().isFailing())
        return {ClusterRows::tr("Load balancer unavailable"), {}, State::Down, statusFeed.balancer().problem};
    if (statusFeed.isCurrent()) {
        const ClusterReport &cluster = *statusFeed.cluster();
        const auto ready = std::ranges::count(cluster.nodes, u"ready"_s, &MemberReport::state);
        return {ClusterRows::tr("%1 of %2 up").arg(ready).arg(cluster.nodes.size()),
                {},
                stateOfHealth(cluster.health),
                serverText(cluster.message.text)};
    }
    const QString reason = statusFeed.error() ? statusFeed.error()->detail : UserText();
    if (statusFeed.error() && statusFeed.error()->code == ErrorCode::Forbidden)
        return {ClusterRows::tr("No permission for the node status"), {}, State::Unknown, reason};
    if (statusFeed.respondedAt() == 0)
        return {ClusterRows::tr("Status unknown"), {}, State::Unknown, reason};
    const QString age = durationText(QDateTime::currentMSecsSinceEpoch() - statusFeed.respondedAt());
    return {ClusterRows::tr("Status unknown for %1").arg(age), {}, State::Unknown, reason};
}

Cell databaseCell(const ClusterStatusFeed &statusFeed)
{
    if (!statusFeed.databaseFault().isEmpty())
        return {ClusterRows::tr("Unavailable"), {}, State::Down, statusFeed.databaseFault()};
    if (!statusFeed.isCurrent())
        return {ClusterRows::tr("Unknown"), {}, State::Unknown};
    return {ClusterRows::tr("Up, latency %1 ms").arg(numberText(statusFeed.cluster()->database.latencyMs, 1)), {}, State::Ok};
}

Cell balancerCell(const ClusterStatusFeed &statusFeed)
{
    const BalancerStatus &balancer = statusFeed.balancer();
    if (balancer.url.isEmpty())
        return {};
    const auto cell = [&balancer](const QString &text, State state) {
        return Cell{text, {}, state, QString(balancer.url.toString() + u'\n' + balancer.problem).trimmed()};
    };
    const bool failsForNodes = statusFeed.isCurrent() && std::ranges::count(statusFeed.cluster()->warnings, u"public-url-unreachable"_s,
                                                                            &ClusterWarningReport::kind) > 0;
    switch (balancer.state) {
    case BalancerStatus::State::Up:
        if (failsForNodes)
            return cell(ClusterRows::tr("Nodes cannot reach it"), State::Warning);
        return cell(statusFeed.isThroughBalancer() ? ClusterRows::tr("Up, you are here") : ClusterRows::tr("Up"), State::Ok);
    case BalancerStatus::State::NoNode: return cell(ClusterRows::tr("Reaches no node"), State::Down);
    case BalancerStatus::State::Unknown:
        if (!failsForNodes)
            return cell(ClusterRows::tr("Unknown"), State::Unknown);
        break;
    case BalancerStatus::State::Down: break;
    }
    return cell(ClusterRows::tr("Not responding"), State::Down);
}

Cell chainPartCell(const ChainPart &part)
{
    static const std::map<ChainPart::State, State> states{{ChainPart::State::Up, State::Ok},
                                                          {ChainPart::State::Unknown, State::Unknown},
                                                          {ChainPart::State::Degraded, State::Warning},
                                                          {ChainPart::State::Down, State::Down}};
    return {serverText(part.status), {}, states.at(part.state)};
}

QString databaseProductText(const QString &kind, const QString &version)
{
    const QString product = kind == "postgres"_L1            ? u"PostgreSQL"_s
                            : version.contains("MariaDB"_L1) ? u"MariaDB"_s
                            : kind == "mysql"_L1             ? u"MySQL"_s
                            : kind.startsWith("sqlite"_L1)   ? u"SQLite"_s
                                                             : kind;
    return product + u' ' + version.section(u'.', 0, 1).section(u' ', 0, 0);
}

std::vector<Column> nodeColumns()
{
    return {{u"node"_s, ClusterRows::tr("Node")},
            {u"state"_s, ClusterRows::tr("State")},
            {u"shards"_s, ClusterRows::tr("Shards"), true},
            {u"cpu"_s, ClusterRows::tr("CPU, %"), true},
            {u"memory"_s, ClusterRows::tr("Memory, MB"), true, true},
            {u"requests"_s, ClusterRows::tr("Requests/s"), true},
            {u"p95"_s, ClusterRows::tr("p95, ms"), true, true},
            {u"heartbeat"_s, ClusterRows::tr("Heartbeat"), true},
            {u"clock"_s, ClusterRows::tr("Clock offset, ms"), true, true},
            {u"version"_s, ClusterRows::tr("Version"), false, true},
            {u"up"_s, ClusterRows::tr("Uptime"), true, true}};
}

QStringList goneNodes(const ClusterReport &cluster)
{
    QStringList names;
    for (const MemberReport &node : cluster.nodes) {
        if (node.state == "gone"_L1)
            names.append(node.name);
    }
    return names;
}

QString drainProblemsOf(const ClusterReport &cluster)
{
    QStringList problems;
    for (const MemberReport &node : cluster.nodes) {
        if (node.state == "draining"_L1 && !node.ifLost.isEmpty())
            problems.append(ClusterRows::tr("%1 is not safe to stop. %2").arg(node.name, node.ifLost));
    }
    for (const ClusterWarningReport &warning : cluster.warnings) {
        if (warning.kind == "drain-ignored"_L1)
            problems.append(warning.text + u' ' + warning.advice);
    }
    return problems.join(u' ');
}

std::vector<Row> nodeRows(const ClusterReport &cluster)
{
    std::vector<Row> rows;
    for (const MemberReport &node : cluster.nodes) {
        const bool isGone = !isReporting(node), hasHeartbeat = !isGone || node.state == "gone"_L1 || node.state == "silent"_L1;
        const qint64 age = cluster.now - node.heartbeatAt, up = cluster.now - node.startedAt;
        Cell name{node.name, {}, State::None, node.address, static_cast<int>(rows.size())};
        if (node.self)
            name.tip = ClusterRows::tr("%1. The console is connected to this node.").arg(node.address);
        rows.push_back(
            {node.id,
             {name,
              isSafeToStop(node, cluster) ? Cell{ClusterRows::tr("Drained, safe to stop"), 2, State::Info} : stateCell(node, cluster.now),
              formatFigure(node, static_cast<double>(node.shards)),
              formatFigure(node, times(node.load.cpu, 100), 1),
              formatFigure(node, times(node.load.rssBytes, 1e-6)),
              formatFigure(node, node.load.requestsPerSecond, 1),
              formatFigure(node, node.load.p95Ms),
              hasHeartbeat ? Cell{durationText(age), age} : Cell{u"–"_s, 0},
              isGone ? Cell{u"–"_s, 0} : Cell{signedText(node.clockOffsetMs), node.clockOffsetMs},
              {node.version, {}},
              isGone ? Cell{u"–"_s, 0} : Cell{durationText(up), up}}});
    }
    return rows;
}

std::vector<Column> eventColumns()
{
    return {{u"time"_s, ClusterRows::tr("Time")}, {u"node"_s, ClusterRows::tr("Node")}, {u"event"_s, ClusterRows::tr("Event")}};
}

std::vector<Row> eventRows(const EventList &events)
{
    static const QHash<QString, State> states{{u"database-outage"_s, State::Warning},
                                              {u"database-failover"_s, State::Warning},
                                              {u"node-lost"_s, State::Warning},
                                              {u"node-crashed"_s, State::Down},
                                              {u"refusal-lifted"_s, State::Info}};
    std::vector<Row> rows;
    for (const EventReport &event : events.events) {
        const QString text = serverText(event.text);
        const State state = states.value(event.kind, State::None);
        const QString node = event.kind.startsWith("finding-"_L1) ? QString() : event.node; // that node only recorded the warning
        rows.push_back({QString::number(event.id), {{timeText(event.time), event.time}, {node, {}}, {text, {}, state, text}}});
    }
    return rows;
}

State stateOfLevel(ProblemLevel level)
{
    constexpr std::array states{State::Down, State::Warning, State::Unknown, State::Info, State::Skipped, State::Ok};
    return states.at(static_cast<std::size_t>(level));
}

} // namespace mdash::console
