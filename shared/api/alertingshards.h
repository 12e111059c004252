#pragma once

#include "api/described.h"

#include <QString>

#include <vector>

namespace mdash {

/// A node that evaluates alert rules.
struct AlertEvaluator
{
    QString id, name;
    qint64 shards = 0; // of 64: it writes the states of their rules
    qint64 rules = 0;
};

/// The rules of a group are evaluated together, and one node writes their states.
struct AlertGroupHolder
{
    qint64 orgId = 0;
    QString folderUid, group;
    qint64 rules = 0;
    qint64 shard = 0;
    QString node; // name of the holder; empty while there is none
    qint64 evaluatedTo = 0; // ms since 1970 UTC, by the database's clock: nothing before it is missing
};

/// GET /api/alerting/shards
struct AlertShardsAnswer
{
    QString mode; // all: every node evaluates every rule; shard: each those that it holds; single: one node all
    std::vector<AlertEvaluator> nodes;
    std::vector<AlertGroupHolder> groups;
};

template<>
inline constexpr auto members<AlertEvaluator> =
    std::tuple{member("id", &AlertEvaluator::id), member("name", &AlertEvaluator::name), member("shards", &AlertEvaluator::shards),
               member("rules", &AlertEvaluator::rules)};
template<>
inline constexpr auto members<AlertGroupHolder> = std::tuple{member("orgId", &AlertGroupHolder::orgId),
                                                             member("folderUid", &AlertGroupHolder::folderUid),
                                                             member("group", &AlertGroupHolder::group),
                                                             member("rules", &AlertGroupHolder::rules),
                                                             member("shard", &AlertGroupHolder::shard),
                                                             member("node", &AlertGroupHolder::node),
                                                             member("evaluatedTo", &AlertGroupHolder::evaluatedTo)};
template<>
inline constexpr auto members<AlertShardsAnswer> =
    std::tuple{member("mode", &AlertShardsAnswer::mode, "all|shard|single"), member("nodes", &AlertShardsAnswer::nodes),
               member("groups", &AlertShardsAnswer::groups)};

} // namespace mdash
