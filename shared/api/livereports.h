#pragma once

#include "api/alerthistory.h"

// What administrators learn of live connections, and messages of channels that are ours alone.

namespace mdash {

struct LiveChannelFigures
{
    QString channel; // with its organisation
    qint64 subscribers = 0, perMinute = 0;
};
template<>
inline constexpr auto members<LiveChannelFigures> =
    std::tuple{member("channel", &LiveChannelFigures::channel), member("subscribers", &LiveChannelFigures::subscribers),
               member("perMinute", &LiveChannelFigures::perMinute)};

/// Of one node.
struct LiveFigures
{
    qint64 sockets = 0;
    std::optional<qint64> mostSockets; // absent: no limit
    qint64 editors = 0, channelCount = 0, subscriptions = 0, perMinute = 0;
    std::vector<LiveChannelFigures> channels; // the 200 busiest
};
template<>
inline constexpr auto members<LiveFigures> = std::tuple{member("sockets", &LiveFigures::sockets),
                                                        member("mostSockets", &LiveFigures::mostSockets),
                                                        member("editors", &LiveFigures::editors),
                                                        member("channelCount", &LiveFigures::channelCount),
                                                        member("subscriptions", &LiveFigures::subscriptions),
                                                        member("perMinute", &LiveFigures::perMinute),
                                                        member("channels", &LiveFigures::channels)};

struct LiveAtNode
{
    QString id, name;
    std::optional<LiveFigures> answer;
};
template<>
inline constexpr auto members<LiveAtNode> =
    std::tuple{member("id", &LiveAtNode::id), member("name", &LiveAtNode::name), member("answer", &LiveAtNode::answer)};

/// GET /api/cluster/live.
struct ClusterLive
{
    std::vector<LiveAtNode> nodes;
};
template<>
inline constexpr auto members<ClusterLive> = std::tuple{member("nodes", &ClusterLive::nodes)};

/// A message of the channel grafana/alerting/states: what one evaluation of one rule changed.
struct AlertStateNews
{
    QString ruleUid;
    QString node; // that recorded it
    std::vector<StateChange> transitions; // at most 100
    qint64 more = 0; // that were left out
};
template<>
inline constexpr auto members<AlertStateNews> =
    std::tuple{member("ruleUid", &AlertStateNews::ruleUid), member("node", &AlertStateNews::node),
               member("transitions", &AlertStateNews::transitions), member("more", &AlertStateNews::more)};

} // namespace mdash
