#pragma once

#include "features/alerting/routing/policyroutes.h"
#include "features/alerting/states/alertinstance.h"
#include "platform/storage/database.h"

#include <set>

namespace mdash {

/// The groups affected by recording a rule's state. Use inside that transaction: add the changes, call touch() before writing anything
/// else, then call join().
class AlertGrouping
{
public:
    /// alert_group.next_flush_at of a group with nothing to notify.
    static constexpr TimePoint idle = TimePoint::max();

    AlertGrouping(Database &database, const NotificationConfig &config, OwnRoutes routes)
        : m_database(database), m_config(config), m_routes(std::move(routes))
    {}

    /// @p instance started or stopped firing, first at @p tick. If it @p hasStarted, it joins its groups even if it has ended since.
    void add(const AlertInstance &instance, TimePoint tick, bool hasStarted);
    /// Call after the policies or the rule changed. Moves the rule's instances that now belong to other groups, together with their
    /// notification log entries. The labels of @p unstored replace the stored ones.
    Result<void> regroup(OrgId orgId, const QString &ruleUid, const std::vector<const AlertInstance *> &unstored = {});

    /// Locks every group and wakes the idle ones, whose first flush is one group wait after their first change or @p tick. Locks in
    /// ascending order to avoid deadlocks.
    Result<void> touch(TimePoint tick);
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
        QString receiver{};
        TimePoint changedAt = TimePoint::max(); // the first change of one of its alerts
    };
    struct Grouped
    {
        Labels labels;
        std::map<std::string, Group> groups; // by id
        std::map<std::string, Group> formerGroups; // see Departure
    };
    [[nodiscard]] Result<std::map<std::string, Grouped>> readGrouped(OrgId orgId, const QString &ruleUid);
    [[nodiscard]] bool hasIncidents(const QString &integrationUid) const;
    [[nodiscard]] QStringList integrationsOf(const std::vector<AlertGroupKey> &keys) const;
    Result<void> leave();
    void record(const std::vector<AlertGroupKey> &keys);
    void move(const Member &member, const std::vector<AlertGroupKey> &keys);
    Result<void> lockOrCreate();

    Database &m_database;
    const NotificationConfig &m_config;
    const OwnRoutes m_routes;
    bool m_isPosted = false; // the instances were received from another program
    std::map<std::string, Group> m_groups; // by id
    std::set<Member> m_joining, m_returning;
    std::map<Member, QStringList> m_leaving; // with the integrations that get the instance from now on
    /// Instance hashes, keyed by source group, target group, the integrations of their other groups, and those of the target.
    std::map<std::tuple<std::string, std::string, QStringList, QStringList>, std::vector<quint64>> m_moves;
    std::map<std::string, std::vector<quint64>> m_arriving; // rerouted instances, by the id of their new group
};

} // namespace mdash
