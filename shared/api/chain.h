#pragma once

#include "api/codec/described.h"
#include "base/usertext.h"

#include <vector>

namespace mdash {

// GET /api/cluster/chain: everything between a user or a data source and a receiver, and what the loss of each part would do.

enum class ServiceLevel { Full, Limited, None }; // from best to worst
template<>
inline constexpr auto names<ServiceLevel> =
    std::array{named(ServiceLevel::Full, "full"), named(ServiceLevel::Limited, "limited"), named(ServiceLevel::None, "none")};

struct LossOutcome
{
    ServiceLevel users = ServiceLevel::Full, rules = ServiceLevel::Full, notifications = ServiceLevel::Full;
    UserTextList effects{}, assumptions{}; // sentences
    friend bool operator==(const LossOutcome &, const LossOutcome &) = default;
};
template<>
inline constexpr auto members<LossOutcome> =
    MemberList{member("users", &LossOutcome::users), member("rules", &LossOutcome::rules),
               member("notifications", &LossOutcome::notifications), member("effects", &LossOutcome::effects),
               member("assumptions", &LossOutcome::assumptions)};

struct ChainPart
{
    enum class Kind { LoadBalancer, Node, Database, Source, Replica, Receiver };
    enum class State { Up, Unknown, Degraded, Down };

    QString id; // the value for the parameter `lost`
    Kind kind = Kind::Node;
    QString name;
    QString object{}; // the id of a node, the uid of a data source, also for its replicas, or the name of a contact point
    State state = State::Unknown;
    UserText status{};
    bool isSinglePoint = false; // its loss alone would stop work that is done now
    LossOutcome ifLost{};
    friend bool operator==(const ChainPart &, const ChainPart &) = default;
};
template<>
inline constexpr auto names<ChainPart::Kind> = std::array{named(ChainPart::Kind::LoadBalancer, "load-balancer"),
                                                          named(ChainPart::Kind::Node, "node"),
                                                          named(ChainPart::Kind::Database, "database"),
                                                          named(ChainPart::Kind::Source, "data-source"),
                                                          named(ChainPart::Kind::Replica, "replica"),
                                                          named(ChainPart::Kind::Receiver, "contact-point")};
template<>
inline constexpr auto names<ChainPart::State> =
    std::array{named(ChainPart::State::Up, "up"), named(ChainPart::State::Unknown, "unknown"),
               named(ChainPart::State::Degraded, "degraded"), named(ChainPart::State::Down, "down")};
template<>
inline constexpr auto members<ChainPart> = MemberList{member("id", &ChainPart::id),
                                                      member("kind", &ChainPart::kind),
                                                      member("name", &ChainPart::name),
                                                      sparse("object", &ChainPart::object),
                                                      member("state", &ChainPart::state),
                                                      member("status", &ChainPart::status),
                                                      member("singlePoint", &ChainPart::isSinglePoint),
                                                      member("ifLost", &ChainPart::ifLost)};

struct ChainReport
{
    std::vector<ChainPart> parts; // by kind; replicas follow their data source
    LossOutcome outcome; // without all the parts in `lost`
    UserTextList notes{}; // what the report leaves out
};
template<>
inline constexpr auto members<ChainReport> =
    MemberList{member("parts", &ChainReport::parts), member("outcome", &ChainReport::outcome), member("notes", &ChainReport::notes)};

// GET /api/cluster/timeline: the last day. Times are epoch ms by the database's clock.

struct TimelineSpan
{
    enum class Kind { Up, Draining, Stopped, Down, OutageMode, Failover, Late, Unknown };

    Kind kind = Kind::Up;
    qint64 from = 0, to = 0; // equal for an instant
    QString detail{}; // the new primary of a failover, or the number of late notifications
};
template<>
inline constexpr auto names<TimelineSpan::Kind> = std::array{named(TimelineSpan::Kind::Up, "up"),
                                                             named(TimelineSpan::Kind::Draining, "draining"),
                                                             named(TimelineSpan::Kind::Stopped, "stopped"),
                                                             named(TimelineSpan::Kind::Down, "down"),
                                                             named(TimelineSpan::Kind::OutageMode, "outage-mode"),
                                                             named(TimelineSpan::Kind::Failover, "failover"),
                                                             named(TimelineSpan::Kind::Late, "late"),
                                                             named(TimelineSpan::Kind::Unknown, "unknown")};
template<>
inline constexpr auto members<TimelineSpan> = MemberList{member("kind", &TimelineSpan::kind), member("from", &TimelineSpan::from),
                                                         member("to", &TimelineSpan::to), sparse("detail", &TimelineSpan::detail)};

/// A span covers the earlier ones in its list.
using TimelineSpans = std::vector<TimelineSpan>;

struct NodeTimeline
{
    QString name;
    TimelineSpans spans;
};
template<>
inline constexpr auto members<NodeTimeline> = MemberList{member("name", &NodeTimeline::name), member("spans", &NodeTimeline::spans)};

struct ClusterTimeline
{
    qint64 from = 0, to = 0;
    std::vector<NodeTimeline> nodes{};
    TimelineSpans database{}, notifications{};
};
template<>
inline constexpr auto members<ClusterTimeline> =
    MemberList{member("from", &ClusterTimeline::from), member("to", &ClusterTimeline::to), member("nodes", &ClusterTimeline::nodes),
               member("database", &ClusterTimeline::database), member("notifications", &ClusterTimeline::notifications)};

} // namespace mdash
