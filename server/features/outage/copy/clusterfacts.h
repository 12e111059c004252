#pragma once

#include "api/codec/described.h"
#include "base/clock.h"
#include "platform/storage/database.h"

namespace mdash {

/// The field "outage" of a node's heartbeat. Times are epoch ms by the database's clock.
struct OutageHeartbeat
{
    qint64 copiedAt = 0; // 0: it has no usable copy
    bool isWritingBack = false; // it has been in outage mode, and the database may lack what it did
    bool isDiskFull = false; // the database's
    bool isBlocked = false; // it has the database, but cannot use it for alerting
    bool lacksRoom = false; // for the working copy
    bool refusesReads = false; // from the copy, by `[database] serve_stale`
};
template<>
inline constexpr auto members<OutageHeartbeat> =
    MemberList{sparse("copiedAt", &OutageHeartbeat::copiedAt),   sparse("writingBack", &OutageHeartbeat::isWritingBack),
               sparse("diskFull", &OutageHeartbeat::isDiskFull), sparse("blocked", &OutageHeartbeat::isBlocked),
               sparse("lacksRoom", &OutageHeartbeat::lacksRoom), sparse("refusesReads", &OutageHeartbeat::refusesReads)};

/// A node that has not left the cluster.
struct ListedNode
{
    QString id, name, url;
    bool isRunning = false; // no other node has declared it lost
    bool hasDatabase = false; // its last heartbeat was on time
    std::optional<OutageHeartbeat> outage{}; // absent if it has no outage mode
    bool isAlerting = false; // it is ready, evaluates rules, and can use the database for that
    qint64 heartbeatAt = 0;

    [[nodiscard]] bool isWritingBack() const { return hasDatabase && outage && outage->isWritingBack; }
};
template<>
inline constexpr auto members<ListedNode> = MemberList{member("id", &ListedNode::id),
                                                       member("name", &ListedNode::name),
                                                       member("url", &ListedNode::url),
                                                       member("running", &ListedNode::isRunning),
                                                       member("hasDatabase", &ListedNode::hasDatabase),
                                                       sparse("outage", &ListedNode::outage),
                                                       sparse("alerting", &ListedNode::isAlerting),
                                                       sparse("heartbeatAt", &ListedNode::heartbeatAt)};

/// The cluster at one time.
struct ClusterFacts
{
    QString clusterId, keyCheck;
    qint64 time = 0, clockOffset = 0; // the database's clock, and by how many ms it is ahead of this node's
    qint64 lastEvent = 0;
    std::vector<ListedNode> nodes;
};
template<>
inline constexpr auto members<ClusterFacts> =
    MemberList{member("clusterId", &ClusterFacts::clusterId), member("keyCheck", &ClusterFacts::keyCheck),
               member("time", &ClusterFacts::time),           member("clockOffset", &ClusterFacts::clockOffset),
               member("lastEvent", &ClusterFacts::lastEvent), member("nodes", &ClusterFacts::nodes)};

[[nodiscard]] Result<ClusterFacts> readClusterFacts(Database &database, Millis clockOffset);

} // namespace mdash
