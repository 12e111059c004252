#pragma once

#include "api/described.h"

#include <QString>

#include <vector>

// GET /api/alerting/simulate

namespace mdash {

/// A live node's part in alerting, now and with some nodes down.
struct NodeInOutage
{
    QString name;
    bool isDown = false;
    bool sends = false; // afterwards: it is one of those that take messages
    qint64 shardsBefore = 0, shardsAfter = 0;
    qint64 rulesBefore = 0, rulesAfter = 0; // whose states it writes
};
template<>
inline constexpr auto members<NodeInOutage> = std::tuple{member("name", &NodeInOutage::name),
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
    QString from, to; // names of nodes; empty: nobody
};
template<>
inline constexpr auto members<GroupInOutage> =
    std::tuple{member("orgId", &GroupInOutage::orgId), member("folderUid", &GroupInOutage::folderUid),
               member("group", &GroupInOutage::group), member("rules", &GroupInOutage::rules),
               member("from", &GroupInOutage::from),   member("to", &GroupInOutage::to)};

struct AlertOutage
{
    QString mode; // as in AlertShardsAnswer
    qint64 takeOverMs = 0; // at most, until the shards of a killed node have another holder
    std::vector<NodeInOutage> nodes;
    std::vector<GroupInOutage> groups; // that get another holder, or have none afterwards
};
template<>
inline constexpr auto members<AlertOutage> = std::tuple{member("mode", &AlertOutage::mode), member("takeOverMs", &AlertOutage::takeOverMs),
                                                        member("nodes", &AlertOutage::nodes), member("groups", &AlertOutage::groups)};

} // namespace mdash
