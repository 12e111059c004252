#pragma once

#include "features/alerting/evaluation/alertrecorder.h"
#include "features/alerting/evaluation/handover.h"

namespace mdash {

/// A rule's state as this node has computed it, and how that differs from the stored state. Not thread-safe.
class LocalRuleState
{
public:
    /// Evaluations that were missed for at most this long count towards the pending period. That covers a takeover and a quick restart.
    static constexpr Millis toleratedGap{20'000};
    /// After a longer gap the pending period starts again, as with Prometheus's `for-outage-tolerance`.
    static constexpr Millis maxGap = std::chrono::hours(1);

    /// @p stored is current up to @p storedTo.
    LocalRuleState(const AlertRuleState &stored, TimePoint storedTo, BacklogBudget &budget);

    [[nodiscard]] TimePoint tick() const { return m_tick; }
    [[nodiscard]] int ruleVersion() const { return m_ruleVersion; }
    [[nodiscard]] const AlertInstances &instances() const { return m_current.instances; }
    [[nodiscard]] bool hasActiveInstances() const;
    /// False while it is only a copy of a stored state.
    [[nodiscard]] bool hasAdvanced() const { return m_hasAdvanced; }
    /// Whether this node has missed evaluations since it last read or wrote the stored state.
    [[nodiscard]] bool hasGap() const { return m_gapFrom.has_value(); }

    /// Call before the next evaluation if the rule was not evaluated for @p gap. Stops the pending timers for that time.
    void skip(Millis gap);
    /// Runs one step of the state machine.
    void advance(TimePoint tick, int ruleVersion, const std::function<AlertStateUpdate(AlertInstances)> &step);
    /// Makes the unstored changes continue from @p stored, which is current up to @p storedTo, a time before tick().
    void rebase(const AlertRuleState &stored, TimePoint storedTo);

    /// Adds what another node could not store. Call right after the constructor.
    void inherit(const Handover &handover);

    /// Whether the difference from @p stored must be written now.
    [[nodiscard]] bool needsWrite(const AlertRuleState &stored, qint64 configVersion) const;
    /// Whether the policies or the rule have changed since the stored instances were grouped.
    [[nodiscard]] bool isRegrouped(const AlertRuleState &stored, qint64 configVersion) const;
    [[nodiscard]] bool changesGroups(const AlertRuleState &stored, qint64 configVersion) const;
    /// Adds the state and its unstored changes to @p record, which is valid until this object changes.
    void fill(AlertRecord &record) const;
    [[nodiscard]] NormalInstances normal() const;
    /// Call when the result of fill() has been committed.
    void markStored();
    [[nodiscard]] TransitionBacklog &backlog() { return m_backlog; }

private:
    void rebaseInstance(const AlertInstance &stored, TimePoint storedTo, bool hasMissedWrites);

    AlertStateUpdate m_current; // `changed` and `hasOtherNormal` accumulate until the next write
    TransitionBacklog m_backlog;
    TimePoint m_tick;
    int m_ruleVersion;
    std::optional<TimePoint> m_gapFrom;
    bool m_hasAdvanced = false, m_hasMovedTimers = false;
};

} // namespace mdash
