#pragma once

#include "features/alerting/evaluation/shardcoordinator.h"

namespace mdash {

/// Stores the states in the StateQueue on one connection. If that fails, it finds out whether a rule or the database is at fault. Use from
/// one thread.
class StateWriter
{
public:
    StateWriter(ShardCoordinator::Caches caches, EvaluationContext &context, const BootClock &clock);

    /// Stores one batch. Returns false if there was none, or if the database fails. Call it at least once a second.
    bool run();

private:
    struct Pending
    {
        std::shared_ptr<TrackedRule> rule;
        StateWrite write;
    };

    [[nodiscard]] bool worksForOthers(const QString &suspect);
    [[nodiscard]] std::optional<Pending> begin(const std::shared_ptr<TrackedRule> &rule);
    void store(std::span<Pending> batch);
    void handleFailure(std::span<Pending> batch, const Error &error);
    void blame(const Pending &pending, const Error &error);

    ShardCoordinator::Caches m_caches;
    EvaluationContext &m_context;
    const BootClock &m_clock;
    WorkMonitor::Reporter m_reporter{m_caches.shared.work, WorkMonitor::Work::States};
    Millis m_nextTrialAt{0};
};

} // namespace mdash
