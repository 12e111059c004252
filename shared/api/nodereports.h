#pragma once

#include "api/cluster.h"
#include "api/livereports.h"
#include "api/outage.h"

// What individual nodes report about themselves under /api/cluster.

namespace mdash {

/// The body of /readyz.
struct ReadinessReport
{
    QString state, database, schema;
    UserText waitingFor;
    double eventLagSeconds = 0;
    /// Empty, starting, draining, stopping, or "database-" plus unreachable, read-only, stalled, full or emptied.
    QString reason = {};
    std::optional<OutageReport> outage = {};
};
template<>
inline constexpr auto members<ReadinessReport> = MemberList{member("state", &ReadinessReport::state),
                                                            member("database", &ReadinessReport::database, "ok|failing"),
                                                            member("schema", &ReadinessReport::schema),
                                                            member("waitingFor", &ReadinessReport::waitingFor),
                                                            member("eventLagSeconds", &ReadinessReport::eventLagSeconds),
                                                            sparse("reason", &ReadinessReport::reason),
                                                            sparse("outage", &ReadinessReport::outage)};

struct NodeLogLine
{
    qint64 number = 0; // increases with each line, also across restarts
    qint64 time = 0; // epoch ms by the node's clock
    QString level, logger, message;
};
template<>
inline constexpr auto members<NodeLogLine> = MemberList{member("number", &NodeLogLine::number), member("time", &NodeLogLine::time),
                                                        member("level", &NodeLogLine::level, "debug|info|warn|error"),
                                                        member("logger", &NodeLogLine::logger), member("message", &NodeLogLine::message)};

/// GET /api/cluster/nodes/:id/log.
struct NodeLogReport
{
    std::vector<NodeLogLine> lines; // oldest first
    bool skipped = false; // older lines were omitted because of the limit
};
template<>
inline constexpr auto members<NodeLogReport> =
    MemberList{member("lines", &NodeLogReport::lines), member("skipped", &NodeLogReport::skipped)};

struct NodeConnectivity
{
    std::optional<double> databaseMs; // absent if the database does not respond
    QString redis;
    QStringList reachablePeers; // ids of the other nodes whose messages arrived in the last 10 s
};
template<>
inline constexpr auto members<NodeConnectivity> =
    MemberList{member("databaseMs", &NodeConnectivity::databaseMs), member("redis", &NodeConnectivity::redis, "off|ok|failing"),
               member("hears", &NodeConnectivity::reachablePeers)};

struct ConnectivityAtNode
{
    QString id, name;
    std::optional<NodeConnectivity> result;
};
template<>
inline constexpr auto members<ConnectivityAtNode> = MemberList{
    member("id", &ConnectivityAtNode::id), member("name", &ConnectivityAtNode::name), member("answer", &ConnectivityAtNode::result)};

/// GET /api/cluster/connectivity.
struct ClusterConnectivity
{
    std::vector<ConnectivityAtNode> nodes;
};
template<>
inline constexpr auto members<ClusterConnectivity> = MemberList{member("nodes", &ClusterConnectivity::nodes)};

struct ValueAtOtherNode
{
    QString node, value;
};
template<>
inline constexpr auto members<ValueAtOtherNode> =
    MemberList{member("node", &ValueAtOtherNode::node), member("value", &ValueAtOtherNode::value)};

struct NodeSettingReport
{
    QString section, key, value, origin; // a secret's value is masked
    bool differs = false;
    std::vector<ValueAtOtherNode> others; // live nodes that have a different value
};
template<>
inline constexpr auto members<NodeSettingReport> =
    MemberList{member("section", &NodeSettingReport::section), member("key", &NodeSettingReport::key),
               member("value", &NodeSettingReport::value),     member("origin", &NodeSettingReport::origin),
               member("differs", &NodeSettingReport::differs), member("others", &NodeSettingReport::others)};

struct NamedNode
{
    QString id, name;
};
template<>
inline constexpr auto members<NamedNode> = MemberList{member("id", &NamedNode::id), member("name", &NamedNode::name)};

/// GET /api/cluster/nodes/:id/config.
struct NodeSettingsReport
{
    NamedNode node;
    qint64 updatedAt = 0;
    std::vector<NodeSettingReport> settings;
};
template<>
inline constexpr auto members<NodeSettingsReport> =
    MemberList{member("node", &NodeSettingsReport::node), member("updatedAt", &NodeSettingsReport::updatedAt),
               member("settings", &NodeSettingsReport::settings)};

/// The part of the diagnostics that only the node itself can provide.
struct NodeInternals
{
    ReadinessReport readiness;
    NodeConnectivity connectivity;
    LiveStats live;
    NodeLogReport log;
};
template<>
inline constexpr auto members<NodeInternals> =
    MemberList{member("readiness", &NodeInternals::readiness), member("reach", &NodeInternals::connectivity),
               member("live", &NodeInternals::live), member("log", &NodeInternals::log)};

/// GET /api/cluster/nodes/:id/diagnostics.
struct NodeDiagnostics
{
    NodeSettingsReport config;
    ClusterReport cluster;
    std::vector<EventReport> events;
    std::optional<NodeInternals> result;
};
template<>
inline constexpr auto members<NodeDiagnostics> =
    MemberList{member("config", &NodeDiagnostics::config), member("cluster", &NodeDiagnostics::cluster),
               member("events", &NodeDiagnostics::events), member("answer", &NodeDiagnostics::result)};

} // namespace mdash
