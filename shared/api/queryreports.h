#pragma once

#include "api/described.h"

#include <QString>

#include <optional>

// What server administrators learn of queries to data sources.

namespace mdash {

/// What one panel, rule or request asks of one data source.
struct QueryReport
{
    qint64 id = 0; // of its node; grows, also over restarts
    qint64 orgId = 0;
    QString sourceType;
    qint64 startedAt = 0; // epoch ms of the node's clock
    qint64 ms = 0; // so far, while it runs
    QString state;
    QString sourceUid{}, sourceName{}, text{}; // only for administrators of its organisation
};
template<>
inline constexpr auto members<QueryReport> = std::tuple{member("id", &QueryReport::id),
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
    std::vector<QueryReport> running; // the 50 that have run longest, in that order
    std::vector<QueryReport> slow; // the 50 that ended last of those that took a second or more, or were cancelled
};
template<>
inline constexpr auto members<NodeQueries> = std::tuple{member("runningCount", &NodeQueries::runningCount),
                                                        member("running", &NodeQueries::running), member("slow", &NodeQueries::slow)};

struct QueriesAtNode
{
    QString id, name;
    std::optional<NodeQueries> answer;
};
template<>
inline constexpr auto members<QueriesAtNode> =
    std::tuple{member("id", &QueriesAtNode::id), member("name", &QueriesAtNode::name), member("answer", &QueriesAtNode::answer)};

/// GET /api/cluster/queries.
struct ClusterQueries
{
    std::vector<QueriesAtNode> nodes;
};
template<>
inline constexpr auto members<ClusterQueries> = std::tuple{member("nodes", &ClusterQueries::nodes)};

} // namespace mdash
