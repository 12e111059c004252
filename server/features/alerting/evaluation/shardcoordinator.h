#pragma once

#include "features/alerting/evaluation/alertshards.h"
#include "features/alerting/evaluation/databasetime.h"
#include "features/alerting/evaluation/definitioncheck.h"
#include "features/alerting/evaluation/evaluationcontext.h"
#include "features/alerting/evaluation/evaluationmetrics.h"
#include "features/alerting/evaluation/missingrulescheck.h"
#include "features/alerting/evaluation/ruleregistry.h"
#include "features/alerting/evaluation/sourcealerts.h"

namespace mdash {

/// Runs every two seconds to keep the node's rules current and to ensure that exactly one node writes the state of each. Use from one
/// thread.
class ShardCoordinator
{
public:
    /// The data that the coordinator keeps current for evaluation.
    struct Caches
    {
        EvaluationSharedState &shared;
        RuleRegistry &ruleRegistry;
        AlertShards &shards;
        DatabaseTime &time;
        EvaluationMetrics &metrics;
    };
    using SchedulePersist = std::function<void(std::shared_ptr<TrackedRule>)>;

    /// @p schedulePersist is called for rules that may have results to record.
    ShardCoordinator(Caches caches, const BootClock &clock, SchedulePersist schedulePersist);

    /// @p mayHold is true if the node is ready and evaluates rules.
    Result<void> run(EvaluationContext &context, bool mayHold);
    /// Reloads the rules although none was changed, for example after a folder was renamed. Callable from any thread.
    void reloadRules() { m_areRulesStale = true; }
    /// As of the last round. Callable from any thread.
    [[nodiscard]] EvaluationReport report() const;
    /// Releases the shards of a stopping node, and leaves the alerts that it could not store to their next owners.
    void leave(Database &database);

private:
    /// Updates the leases, the rules and their states.
    Result<AlertClusterSnapshot> sync(EvaluationContext &context, bool mayHold);
    /// What is left of a round while this node cannot or must not store states.
    Result<void> readOnly(EvaluationContext &context);
    /// Does nothing in a round that only reads.
    Result<void> keepLeases(EvaluationContext &context);
    [[nodiscard]] bool mayOnlyRead() const;
    void setDisconnected(bool isDisconnected);
    /// Loads the policies and data sources that evaluation reads from memory.
    Result<void> syncInputs(EvaluationContext &context, const AlertClusterSnapshot &snapshot);
    Result<void> loadInputsOf(EvaluationContext &context, const PreparedRule &rule);
    Result<void> requireRules(EvaluationContext &context);
    Result<void> syncRules(EvaluationContext &context, const AlertClusterSnapshot &snapshot);
    /// Releases the rules whose stored state is not the one that this node wrote, so that they are loaded again.
    Result<void> verifyStates(EvaluationContext &context, const AlertClusterSnapshot &snapshot);
    void noteUnstoredRules(const AlertClusterSnapshot &snapshot);
    /// Up to when the changes of @p rule are stored. Its shard's progress passes a rule whose state cannot be stored.
    [[nodiscard]] TimePoint storedToOf(const TrackedRule &rule, const AlertClusterSnapshot &snapshot) const;
    /// Loads the rule states that this node needs, and releases the rules of lost shards.
    Result<void> syncShards(EvaluationContext &context, const AlertClusterSnapshot &snapshot, bool mayHold);
    Result<void> loadStates(EvaluationContext &context, const AlertClusterSnapshot &snapshot, OrgId orgId, const QStringList &uids);
    /// Schedules the writes that were put off, and ends the recovery from an outage once they are done.
    Result<void> catchUp(EvaluationContext &context, const AlertClusterSnapshot &snapshot);
    void reportBacklog();
    void regroupAfterEdits(const AlertClusterSnapshot &snapshot);
    Result<void> acquire(EvaluationContext &context, const std::shared_ptr<TrackedRule> &rule, std::optional<AlertRuleState> state,
                         TimePoint evaluatedTo, const Handover *handover);
    /// Resolves the alerts of deleted rules.
    Result<void> resolveDeleted(EvaluationContext &context, TimePoint now);
    Result<void> resolveDeleted(EvaluationContext &context, AlertRuleState state, TimePoint now);
    /// Compares the states that other nodes wrote with this node's results for the same evaluation times.
    Result<void> compare(EvaluationContext &context, TimePoint now);
    [[nodiscard]] TimePoint recordedTo(const AlertClusterSnapshot &snapshot) const;

    Caches m_caches;
    const BootClock &m_clock;
    const SchedulePersist m_schedulePersist;
    SourceAlerts m_sourceAlerts{m_caches.shared, m_caches.shards};
    DefinitionCheck m_definitions{m_caches.shared, m_caches.ruleRegistry};
    MissingRulesCheck m_missingRules;
    WorkMonitor::Reporter m_reporter{m_caches.shared.work, WorkMonitor::Work::Shards};
    std::atomic<bool> m_areRulesStale{true};
    qint64 m_rulesChange = 0, m_configChange = 0;
    std::pair<qint64, qint64> m_regroupedFor; // the changes of the policies and of the rules
    bool m_areStatesVerified = false, m_hasWarnedOfDrops = false;
    TimePoint m_connectedAt{};
    std::array<qint64, EvaluationSchedule::shards> m_epochs{};
    Millis m_deletedCheckedAt{0}, m_acquiredAt{0};
    TimePoint m_comparedTo{};
    struct Unstored
    {
        TimePoint storedTo, reportedAt;
    };
    std::map<std::pair<qint64, QString>, Unstored> m_unstored; // by organisation and UID; as the heartbeats report them
    ShardSet m_loadedShards;
    bool m_hasAllRules = false; // of those shards
    mutable std::mutex m_reportMutex;
    EvaluationReport m_report;
};

} // namespace mdash
