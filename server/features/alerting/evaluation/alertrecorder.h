#pragma once

#include "features/alerting/evaluation/alertstateupdate.h"
#include "features/alerting/routing/policyroutes.h"
#include "features/alerting/states/alertstatesstore.h"
#include "platform/work/worklabel.h"

namespace mdash {

/// The lease for writing the states of a shard's rules. It ends when another node takes over the shard, which increases the epoch.
struct ShardLease
{
    int shard = 0;
    qint64 epoch = 0;
};

/// The data to write for a rule after an evaluation that changed something.
struct AlertRecord
{
    OrgId orgId;
    QString ruleUid;
    int ruleVersion = 0;
    TimePoint tick{};
    qint64 version = 0; // of the row that this record replaces; 0: no row
    std::string health, error;
    NormalInstances normal;
    std::vector<const AlertInstance *> instances; // whose rows change
    std::vector<AlertTransition> transitions; // those of each instance in order
    bool isRegrouped = false; // the policies or the rule changed since the instances were grouped
    OwnRoutes routes;
    bool isMissingNormal = false; // a missing series counts as resolved, as in Prometheus rules
    QString errorReason{}; // see AlertRuleState
    TimePoint regroupedAt{}; // set if no evaluation has caused this record

    [[nodiscard]] TimePoint tickOf(const AlertTransition &one) const { return one.tick == TimePoint() ? tick : one.tick; }
};

/// A record, and what decides whether this node may store it.
struct StateWrite
{
    ShardLease lease{};
    AlertRecord record{};
    NotificationConfigPtr config{}; // null: only the rule's own row is written, with its health
    qint64 configVersion = 0;
    WorkLabelPtr label{};
};

enum class StateClaim {
    Stored,
    Fenced, // another node owns the shard, or a newer version of the rule, its state or the policies exists
    Locked, // another transaction holds the rule's row
};

/// Writes rule states and wakes the groups that need a flush. One per thread.
class AlertRecorder
{
public:
    /// Called on the recorder's thread with what recordAll() has committed.
    using Listener = std::function<void(const AlertRecord &)>;

    /// @p owner is "node id/incarnation", as in alert_shard.
    AlertRecorder(Database &database, QString owner, Listener listener = {})
        : m_database(database), m_owner(std::move(owner)), m_listener(std::move(listener))
    {}

    using Writes = std::vector<const StateWrite *>;

    /// Stores those of @p writes that it can claim, in one transaction. It does not wait for the row of a rule.
    [[nodiscard]] Result<std::vector<StateClaim>> recordAll(const Writes &writes);
    /// Writes only the rules' own rows, in the caller's transaction and without a claim.
    Result<void> writeRuleRows(const Writes &writes);
    /// Writes only instances, groups and history, in the caller's transaction. The caller must prevent concurrent writes to these
    /// instances.
    Result<void> write(const AlertRecord &record, const NotificationConfig &config);
    /// A deleted and recreated rule restarts its version numbers. This allows a state left by the deleted rule to be replaced. Returns
    /// false if the rule's version is no longer @p ruleVersion.
    [[nodiscard]] Result<bool> adopt(OrgId orgId, const QString &ruleUid, int ruleVersion);

private:
    Result<std::vector<StateClaim>> claim(const Writes &writes);
    Result<void> writeInstances(const AlertRecord &record, const NotificationConfig &config);
    Result<void> writeTransitions(const AlertRecord &record);

    Database &m_database;
    const QString m_owner;
    const Listener m_listener;
};

} // namespace mdash
