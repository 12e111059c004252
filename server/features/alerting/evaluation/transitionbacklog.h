#pragma once

#include "features/alerting/evaluation/alertstateupdate.h"

#include <atomic>

namespace mdash {

/// The memory that the backlogs of all rules share. Thread-safe.
struct BacklogBudget
{
    qint64 maxHistoryBytes = 8 << 20; // beyond this, flapping and alerts that never fired are no longer kept in full
    qint64 maxVanishedBytes = 32 << 20; // for alerts whose series no longer exist
    std::atomic<qint64> bytes{0}, vanishedBytes{0};
    std::atomic<qint64> droppedTransitions{0}, droppedAlerts{0}; // since they were last reported

    [[nodiscard]] static BacklogBudget &ofProcess();
};

/// The state changes of one rule that are not stored yet. Its size depends on the budget and on the rule's present series, but not on how
/// long the changes have waited.
class TransitionBacklog
{
public:
    struct Entry
    {
        std::vector<AlertTransition> transitions; // never empty; each starts in the state that the one before it reached
        AlertInstance instance; // after the last transition
        qint64 bytes = 0;
        bool hasVanished = false; // it appeared and disappeared since the last write

        [[nodiscard]] bool hasFired() const { return std::ranges::any_of(transitions, &AlertTransition::startsFiring); }
    };
    using Entries = std::map<std::string, Entry>; // by label hash

    explicit TransitionBacklog(BacklogBudget &budget) : m_budget(budget) {}
    ~TransitionBacklog() { dropUpTo(TimePoint::max()); }
    Q_DISABLE_COPY_MOVE(TransitionBacklog)

    [[nodiscard]] const Entries &entries() const { return m_entries; }
    /// @p instance has just made @p transition.
    void add(AlertTransition transition, const AlertInstance &instance);
    /// Call after each evaluation with the rule's instances. Drops alerts that have just vanished and do not fit the budget.
    void limit(const AlertInstances &present);
    /// Makes the transitions of @p labelsHash start in @p state.
    void startFrom(const std::string &labelsHash, AlertState state);
    void dropUpTo(TimePoint tick);
    void drop(const std::string &labelsHash);
    /// Drops the alerts that are Normal again, as they were at the last write.
    void dropEnded();

private:
    void charge(Entry &entry, qint64 bytes, bool hasVanished);
    Entries::iterator erase(Entries::iterator entry);
    Entries::iterator discard(Entries::iterator entry);

    BacklogBudget &m_budget;
    Entries m_entries;
};

} // namespace mdash
