#pragma once

#include "api/alerting/alerthistory.h"

// Statistics of live connections for administrators, and the messages of channels that Grafana does not have.

namespace mdash {

struct LiveChannelStats
{
    QString channel; // includes the organisation
    qint64 subscribers = 0, perMinute = 0;
};
template<>
inline constexpr auto members<LiveChannelStats> =
    MemberList{member("channel", &LiveChannelStats::channel), member("subscribers", &LiveChannelStats::subscribers),
               member("perMinute", &LiveChannelStats::perMinute)};

/// The statistics of one node.
struct LiveStats
{
    qint64 sockets = 0;
    std::optional<qint64> maxSockets; // absent if there is no limit
    qint64 editors = 0, channelCount = 0, subscriptions = 0, perMinute = 0;
    std::vector<LiveChannelStats> channels; // the 200 busiest
};
template<>
inline constexpr auto members<LiveStats> = MemberList{member("sockets", &LiveStats::sockets),
                                                      member("mostSockets", &LiveStats::maxSockets),
                                                      member("editors", &LiveStats::editors),
                                                      member("channelCount", &LiveStats::channelCount),
                                                      member("subscriptions", &LiveStats::subscriptions),
                                                      member("perMinute", &LiveStats::perMinute),
                                                      member("channels", &LiveStats::channels)};

struct LiveAtNode
{
    QString id, name;
    std::optional<LiveStats> result;
};
template<>
inline constexpr auto members<LiveAtNode> =
    MemberList{member("id", &LiveAtNode::id), member("name", &LiveAtNode::name), member("answer", &LiveAtNode::result)};

/// GET /api/cluster/live.
struct ClusterLive
{
    std::vector<LiveAtNode> nodes;
};
template<>
inline constexpr auto members<ClusterLive> = MemberList{member("nodes", &ClusterLive::nodes)};

/// A message on the channel grafana/alerting/states: the state changes from one evaluation of one rule.
struct AlertStateEvent
{
    QString ruleUid;
    QString node; // the node that recorded the changes
    std::vector<StateChange> transitions; // at most 100
    qint64 more = 0; // number of omitted transitions
};
template<>
inline constexpr auto members<AlertStateEvent> =
    MemberList{member("ruleUid", &AlertStateEvent::ruleUid), member("node", &AlertStateEvent::node),
               member("transitions", &AlertStateEvent::transitions), member("more", &AlertStateEvent::more)};

} // namespace mdash
