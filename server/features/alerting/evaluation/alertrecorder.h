#pragma once

#include "features/alerting/evaluation/alertprogress.h"
#include "features/alerting/routing/policyroutes.h"
#include "features/alerting/states/alertstatesstore.h"

namespace mdash {

/// The right to write the states of a shard's rules: it ends when another node takes the shard, which makes its epoch grow.
struct ShardHold
{
    int shard = 0;
    qint64 epoch = 0;
};

/// What a node wants to write of a rule after an evaluation that changed something.
struct AlertRecord
{
    OrgId orgId;
    QString ruleUid;
    int ruleVersion = 0;
    qint64 tick = 0;
    qint64 version = 0; // of the row that this follows; 0: there is none
    std::string health, error;
    NormalInstances normal;
    std::vector<const AlertInstance *> instances; // whose rows change
    std::vector<AlertTransition> transitions;
    bool isRegrouped = false; // the policies or the rule are newer than those that its instances are grouped by
    OwnRoutes routes;
    bool isMissingWell = false; // a series that is left out has resolved, as in Prometheus' rules
    QString errorReason{}; // see AlertRuleState
};

/// Writes states of rules, and wakes the groups that have to be told. One per thread that needs it.
class AlertRecorder
{
public:
    /// Is told on the recorder's thread what record() has committed.
    using Listener = std::function<void(const AlertRecord &)>;

    /// @p owner is "node id/incarnation", as in alert_shard.
    AlertRecorder(Database &database, QString owner, Listener listener = {})
        : m_database(database), m_owner(std::move(owner)), m_listener(std::move(listener))
    {}

    /// One transaction. False if another node holds the shard, or somebody knew a newer version of the rule, its state or the policies:
    /// then nothing is written, and what this node knows of the rule is old.
    [[nodiscard]] Result<bool> record(const ShardHold &hold, const AlertRecord &record, const NotificationConfig &config);
    /// Writes only the rule's own row, with its health and error; @p configVersion is the one that the row has. False as for record().
    [[nodiscard]] Result<bool> recordHealth(const ShardHold &hold, const AlertRecord &record, qint64 configVersion);
    /// Whether the database accepts a write to the rule's row now. Changes nothing.
    [[nodiscard]] bool isWritable(OrgId orgId, const QString &ruleUid);
    /// Instances, groups and history alone, in a transaction of the caller, who sees to it that nobody else writes these instances.
    Result<void> write(const AlertRecord &record, const NotificationConfig &config);
    /// A rule that was deleted and made again counts its versions anew: lets a state of its former life be followed. False if the rule has
    /// another version than @p ruleVersion by now.
    [[nodiscard]] Result<bool> adopt(OrgId orgId, const QString &ruleUid, int ruleVersion);

private:
    Result<bool> claim(const ShardHold &hold, const AlertRecord &record, qint64 configVersion);
    /// claim() and @p writeMore in one transaction, which is rolled back if the node is fenced.
    Result<bool> claimed(const ShardHold &hold, const AlertRecord &record, qint64 configVersion,
                         const std::function<Result<void>()> &writeMore);
    Result<void> writeInstances(const AlertRecord &record);
    Result<void> writeTransitions(const AlertRecord &record);

    Database &m_database;
    const QString m_owner;
    const Listener m_listener;
};

} // namespace mdash
