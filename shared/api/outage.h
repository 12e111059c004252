#pragma once

#include "api/codec/described.h"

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

/// How well a node is prepared for an outage.
struct NodeOutageReadiness
{
    QString id, name;
    std::optional<qint64> copyAgeSeconds{}; // absent without a usable copy
    std::optional<std::vector<PeerCheck>> peers{}; // on request; absent if the node did not respond
};
template<>
inline constexpr auto members<NodeOutageReadiness> =
    MemberList{member("id", &NodeOutageReadiness::id), member("name", &NodeOutageReadiness::name),
               sparse("copyAgeSeconds", &NodeOutageReadiness::copyAgeSeconds), sparse("peers", &NodeOutageReadiness::peers)};

struct OutageReadiness
{
    bool enabled = false;
    std::vector<NodeOutageReadiness> nodes{};
};
template<>
inline constexpr auto members<OutageReadiness> =
    MemberList{member("enabled", &OutageReadiness::enabled), member("nodes", &OutageReadiness::nodes)};

} // namespace mdash
