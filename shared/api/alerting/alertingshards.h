#pragma once

#include "api/codec/described.h"

#include <QString>

#include <vector>

namespace mdash {

/// A node that evaluates alert rules.
struct AlertEvaluator
{
    QString id, name;
    qint64 shards = 0; // out of 64; the node writes the states of the rules in these shards
    qint64 rules = 0;
};

/// The rules of a group are evaluated together, and one node writes their states.
struct AlertGroupOwner
{
    qint64 orgId = 0;
    QString folderUid, group;
    qint64 rules = 0;
    qint64 shard = 0;
    QString node; // name of the owning node; empty if there is none
    qint64 evaluatedTo = 0; // epoch ms by the database clock; no evaluation before this time is missing
};

/// GET /api/alerting/shards
struct AlertShardsResponse
{
    // all: every node evaluates every rule; shard: each node evaluates the rules that it owns; single: one node evaluates all rules
    QString mode;
    std::vector<AlertEvaluator> nodes;
    std::vector<AlertGroupOwner> groups;
};

template<>
inline constexpr auto members<AlertEvaluator> =
    MemberList{member("id", &AlertEvaluator::id), member("name", &AlertEvaluator::name), member("shards", &AlertEvaluator::shards),
               member("rules", &AlertEvaluator::rules)};
template<>
inline constexpr auto members<AlertGroupOwner> = MemberList{member("orgId", &AlertGroupOwner::orgId),
                                                            member("folderUid", &AlertGroupOwner::folderUid),
                                                            member("group", &AlertGroupOwner::group),
                                                            member("rules", &AlertGroupOwner::rules),
                                                            member("shard", &AlertGroupOwner::shard),
                                                            member("node", &AlertGroupOwner::node),
                                                            member("evaluatedTo", &AlertGroupOwner::evaluatedTo)};
template<>
inline constexpr auto members<AlertShardsResponse> =
    MemberList{member("mode", &AlertShardsResponse::mode, "all|shard|single"), member("nodes", &AlertShardsResponse::nodes),
               member("groups", &AlertShardsResponse::groups)};

} // namespace mdash
