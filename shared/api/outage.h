#pragma once

#include "api/codec/described.h"

#include <map>

namespace mdash {

/// What a node does in outage mode.
struct OutageReport
{
    qint64 since = 0; // epoch ms; when the database became unavailable
    bool reads = false, silences = false; // whether they work on this node
    bool sends = false; // this node sends the notifications
    bool isolated = false; // it reaches neither a peer nor the load balancer
    QString sender{}; // the name of the node that sends; not in /readyz
    bool authorised = false; // it serves users without a majority, after "admin authorise-outage-reads"
    bool alertingOnly = false; // requests still use the database
    friend bool operator==(const OutageReport &, const OutageReport &) = default;
};
template<>
inline constexpr auto members<OutageReport> =
    MemberList{member("since", &OutageReport::since),           member("reads", &OutageReport::reads),
               member("silences", &OutageReport::silences),     member("sends", &OutageReport::sends),
               member("isolated", &OutageReport::isolated),     sparse("sender", &OutageReport::sender),
               sparse("authorised", &OutageReport::authorised), sparse("alertingOnly", &OutageReport::alertingOnly)};

struct OutageStatus
{
    std::optional<OutageReport> outage; // absent outside outage mode
};
template<>
inline constexpr auto members<OutageStatus> = MemberList{sparse("outage", &OutageStatus::outage)};

struct PeerCheck
{
    QString name, url; // the name is empty for the load balancer
    bool reachable = false;
    UserText error{};
};
template<>
inline constexpr auto members<PeerCheck> = MemberList{member("name", &PeerCheck::name), member("url", &PeerCheck::url),
                                                      member("reachable", &PeerCheck::reachable), sparse("error", &PeerCheck::error)};

/// What a node found at one of `[database] host` when it last asked.
struct HostFinding
{
    QString address;
    /// "down", "refusing" (the connection), "foreign" (without this cluster's data), "standby", "outdated" (a standby that has missed a
    /// failover), "read-only" (the last primary), "writable" (but not used), "primary" or "superseded". Later versions may add others.
    QString role;
    bool wasPrimary = false; // the cluster last wrote to this address
    UserText error{}; // of the connection
    qint64 heartbeatAt = 0; // epoch ms; the newest heartbeat in its data
    QString position{}; // of a standby, in the database's notation; empty if unknown
    std::map<QString, qint64> progress{}; // that position as a counter for each source of changes; empty if it cannot be compared
    friend bool operator==(const HostFinding &, const HostFinding &) = default;
};
template<>
inline constexpr auto members<HostFinding> =
    MemberList{member("address", &HostFinding::address),         member("role", &HostFinding::role),
               sparse("wasPrimary", &HostFinding::wasPrimary),   sparse("error", &HostFinding::error),
               sparse("heartbeatAt", &HostFinding::heartbeatAt), sparse("position", &HostFinding::position),
               sparse("progress", &HostFinding::progress)};

/// How well a node is prepared for an outage, and what it finds during one.
struct NodeOutageReadiness
{
    QString id, name;
    std::optional<qint64> copyAgeSeconds{}; // absent without a usable copy
    std::optional<std::vector<PeerCheck>> peers{}; // on request; absent if the node did not respond
    // Other nodes report these only while the database fails. Absent if the node did not respond.
    std::optional<std::vector<HostFinding>> hosts{};
    std::optional<OutageReport> outage{};
    bool usesPatroni = false; // only of the node that responds
};
template<>
inline constexpr auto members<NodeOutageReadiness> = MemberList{member("id", &NodeOutageReadiness::id),
                                                                member("name", &NodeOutageReadiness::name),
                                                                sparse("copyAgeSeconds", &NodeOutageReadiness::copyAgeSeconds),
                                                                sparse("peers", &NodeOutageReadiness::peers),
                                                                sparse("hosts", &NodeOutageReadiness::hosts),
                                                                sparse("outage", &NodeOutageReadiness::outage),
                                                                sparse("patroni", &NodeOutageReadiness::usesPatroni)};

struct OutageReadiness
{
    bool enabled = false;
    std::vector<NodeOutageReadiness> nodes{};
};
template<>
inline constexpr auto members<OutageReadiness> =
    MemberList{member("enabled", &OutageReadiness::enabled), member("nodes", &OutageReadiness::nodes)};

} // namespace mdash
