#pragma once

#include "features/alerting/routing/policyroutes.h"
#include "features/alerting/states/alertinstance.h"
#include "platform/storage/database.h"

#include <set>

namespace mdash {

/// The groups that a record of a rule's state concerns. Used inside its transaction: note what changed, then touch() before anything else
/// is written, then join().
class AlertGrouping
{
public:
    /// alert_group.next_flush_at of a group that has nothing to tell.
    static constexpr qint64 idle = std::numeric_limits<qint64>::max();

    AlertGrouping(Database &database, const NotificationConfig &config, OwnRoutes routes)
        : m_database(database), m_config(config), m_routes(std::move(routes))
    {}

    /// @p instance began or ceased to fire.
    void add(const AlertInstance &instance);
    /// The policies or the rule have changed: members of the rule whose groups they are not any more move, with what was told of them.
    Result<void> regroup(OrgId orgId, const QString &ruleUid);

    /// Locks every group and wakes those that are idle: their first flush is a group wait after @p tick. Ascending, so that two records do
    /// not wait for each other.
    Result<void> touch(qint64 tick);
    /// Makes firing instances members of their groups.
    Result<void> join();

private:
    struct Member
    {
        std::string groupId;
        OrgId orgId;
        QString ruleUid;
        std::string labelsHash;
        friend bool operator<(const Member &a, const Member &b)
        {
            return std::tie(a.groupId, a.orgId, a.ruleUid, a.labelsHash) < std::tie(b.groupId, b.orgId, b.ruleUid, b.labelsHash);
        }
    };
    struct Group
    {
        std::string routeUid;
        Labels labels;
        Millis wait{0};
        std::string ownRoute;
    };
    void note(const std::vector<AlertGroupKey> &keys);
    void move(const Member &member, const std::vector<AlertGroupKey> &keys);
    Result<void> wake(const std::string &groupId, const Group &group, qint64 tick);

    Database &m_database;
    const NotificationConfig &m_config;
    const OwnRoutes m_routes;
    std::map<std::string, Group> m_groups; // by id
    std::set<Member> m_joining, m_leaving;
    /// Hashes of told sets by the group that is left, the one that is joined, and the integrations that are left out.
    std::map<std::tuple<std::string, std::string, QStringList>, std::vector<quint64>> m_moves;
};

} // namespace mdash
