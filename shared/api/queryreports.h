#pragma once

#include "api/codec/described.h"

#include <QString>

#include <optional>

// Reports on data source queries, for server administrators.

namespace mdash {

/// The queries that one panel, rule or request sends to one data source.
struct QueryReport
{
    qint64 id = 0; // increases per node, also across restarts
    qint64 orgId = 0;
    QString sourceType;
    qint64 startedAt = 0; // epoch ms by the node's clock
    qint64 ms = 0; // duration; the time so far if it is still running
    QString state;
    QString sourceUid{}, sourceName{}, text{}; // only for administrators of the query's organisation
};
template<>
inline constexpr auto members<QueryReport> = MemberList{member("id", &QueryReport::id),
                                                        member("orgId", &QueryReport::orgId),
                                                        member("sourceType", &QueryReport::sourceType),
                                                        member("startedAt", &QueryReport::startedAt),
                                                        member("ms", &QueryReport::ms),
                                                        member("state", &QueryReport::state, "running|done|failed|abandoned|cancelled"),
                                                        sparse("sourceUid", &QueryReport::sourceUid),
                                                        sparse("sourceName", &QueryReport::sourceName),
                                                        sparse("text", &QueryReport::text)};

struct NodeQueries
{
    qint64 runningCount = 0;
    std::vector<QueryReport> running; // the 50 longest-running queries, longest first
    std::vector<QueryReport> slow; // the latest 50 finished queries that took at least a second or were cancelled
};
template<>
inline constexpr auto members<NodeQueries> = MemberList{member("runningCount", &NodeQueries::runningCount),
                                                        member("running", &NodeQueries::running), member("slow", &NodeQueries::slow)};

struct QueriesAtNode
{
    QString id, name;
    std::optional<NodeQueries> result;
};
template<>
inline constexpr auto members<QueriesAtNode> =
    MemberList{member("id", &QueriesAtNode::id), member("name", &QueriesAtNode::name), member("answer", &QueriesAtNode::result)};

/// GET /api/cluster/queries.
struct ClusterQueries
{
    std::vector<QueriesAtNode> nodes;
};
template<>
inline constexpr auto members<ClusterQueries> = MemberList{member("nodes", &ClusterQueries::nodes)};

} // namespace mdash
