#include "models/clusterrows.h"

#include "client/servertext.h"
#include "models/texts.h"

#include <QCoreApplication>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

struct ClusterRows
{
    Q_DECLARE_TR_FUNCTIONS(ClusterRows)
};

/// A figure of a live node; others have none.
Cell figure(const MemberReport &node, std::optional<double> value, int decimals = 0)
{
    const auto shown = node.state == "gone"_L1 ? std::nullopt : value;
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
        return {ClusterRows::tr("Gone, %1").arg(durationText(now - node.heartbeatAt)), 3, State::Down};
    return {node.state, 4, State::Unknown};
}

State stateOfHealth(const QString &health)
{
    return health == "ok"_L1 ? State::Ok : health == "degraded"_L1 ? State::Degraded : health == "down"_L1 ? State::Down : State::Unknown;
}

std::vector<Column> nodeColumns()
{
    return {{u"node"_s, ClusterRows::tr("Node")},
            {u"state"_s, ClusterRows::tr("State")},
            {u"shards"_s, ClusterRows::tr("Shards"), true},
            {u"cpu"_s, ClusterRows::tr("CPU, %"), true},
            {u"memory"_s, ClusterRows::tr("Memory, MB"), true},
            {u"requests"_s, ClusterRows::tr("Requests/s"), true},
            {u"p95"_s, ClusterRows::tr("p95, ms"), true},
            {u"heartbeat"_s, ClusterRows::tr("Heartbeat"), true},
            {u"clock"_s, ClusterRows::tr("Clock, ms"), true},
            {u"version"_s, ClusterRows::tr("Version")},
            {u"up"_s, ClusterRows::tr("Up for"), true}};
}

std::vector<Row> nodeRows(const ClusterReport &cluster)
{
    std::vector<Row> rows;
    for (const MemberReport &node : cluster.nodes) {
        const bool isGone = node.state == "gone"_L1;
        const qint64 age = cluster.now - node.heartbeatAt, up = cluster.now - node.startedAt;
        Cell name{node.name, {}, State::None, node.address, static_cast<int>(rows.size())};
        if (node.self)
            name.tip = ClusterRows::tr("%1. You are here.").arg(node.address);
        rows.push_back({node.id,
                        {name,
                         stateCell(node, cluster.now),
                         figure(node, static_cast<double>(node.shards)),
                         figure(node, times(node.load.cpu, 100), 1),
                         figure(node, times(node.load.rssBytes, 1e-6)),
                         figure(node, node.load.requestsPerSecond, 1),
                         figure(node, node.load.p95Ms),
                         {durationText(age), age},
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
    std::vector<Row> rows;
    for (const EventReport &event : events.events) {
        const QString text = serverText(event.text);
        rows.push_back({QString::number(event.id), {{timeText(event.time), event.id}, {event.node, {}}, {text, {}, State::None, text}}});
    }
    return rows;
}

std::vector<Column> findingColumns()
{
    return {{u"finding"_s, ClusterRows::tr("Finding")}, {u"advice"_s, ClusterRows::tr("What to do")}};
}

std::vector<Row> findingRows(const ClusterReport &cluster)
{
    std::vector<Row> rows;
    for (const FindingReport &finding : cluster.findings) {
        const bool isRed = finding.level == "red"_L1;
        const QString text = serverText(finding.text), advice = serverText(finding.advice);
        rows.push_back(
            {finding.id, {{text, isRed ? 0 : 1, isRed ? State::Down : State::Warning, text}, {advice, {}, State::None, advice}}});
    }
    return rows;
}

} // namespace mdash::console
