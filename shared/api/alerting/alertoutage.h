#pragma once

#include "api/codec/described.h"

#include <QString>

#include <vector>

// GET /api/alerting/simulate

namespace mdash {

/// A live node's role in alerting, now and with some nodes down.
struct NodeInOutage
{
    QString name;
    bool isDown = false;
    bool sends = false; // whether the node sends notifications during the outage
    qint64 shardsBefore = 0, shardsAfter = 0;
    qint64 rulesBefore = 0, rulesAfter = 0; // rules whose states the node writes
};
template<>
inline constexpr auto members<NodeInOutage> = MemberList{member("name", &NodeInOutage::name),
                                                         member("down", &NodeInOutage::isDown),
                                                         member("sends", &NodeInOutage::sends),
                                                         member("shardsBefore", &NodeInOutage::shardsBefore),
                                                         member("shardsAfter", &NodeInOutage::shardsAfter),
                                                         member("rulesBefore", &NodeInOutage::rulesBefore),
                                                         member("rulesAfter", &NodeInOutage::rulesAfter)};

struct GroupInOutage
{
    qint64 orgId = 0;
    QString folderUid, group;
    qint64 rules = 0;
    QString from, to; // node names; empty if there is no owner
};
template<>
inline constexpr auto members<GroupInOutage> =
    MemberList{member("orgId", &GroupInOutage::orgId), member("folderUid", &GroupInOutage::folderUid),
               member("group", &GroupInOutage::group), member("rules", &GroupInOutage::rules),
               member("from", &GroupInOutage::from),   member("to", &GroupInOutage::to)};

struct AlertOutage
{
    QString mode; // as in AlertShardsResponse
    qint64 failoverMs = 0; // maximum time until the shards of a killed node have a new owner
    std::vector<NodeInOutage> nodes;
    std::vector<GroupInOutage> groups; // groups that get a new owner, or are left without one
};
template<>
inline constexpr auto members<AlertOutage> = MemberList{member("mode", &AlertOutage::mode), member("takeOverMs", &AlertOutage::failoverMs),
                                                        member("nodes", &AlertOutage::nodes), member("groups", &AlertOutage::groups)};

} // namespace mdash
