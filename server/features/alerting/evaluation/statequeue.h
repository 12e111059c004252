#pragma once

#include "features/alerting/evaluation/trackedrule.h"

#include <deque>

namespace mdash {

/// The rules whose states wait for a connection. The kinds of change take turns, so that neither many first states nor a rule that keeps
/// failing holds back a page. Thread-safe.
class StateQueue
{
public:
    using Rules = std::vector<std::shared_ptr<TrackedRule>>;

    void add(std::shared_ptr<TrackedRule> rule, TrackedRule::Change change);
    /// The rules for one transaction. While a batch with a retry exists, there is no second one, because each can occupy a connection until
    /// a timeout.
    [[nodiscard]] std::shared_ptr<const Rules> take();
    [[nodiscard]] bool isEmpty() const;

    /// Called by add() for a change that should not wait for others to fill a batch. Set it before the first add().
    std::function<void()> onUrgent = [] {};

private:
    mutable std::mutex m_mutex; // guards the members below
    std::map<TrackedRule::Change, std::deque<std::shared_ptr<TrackedRule>>> m_lines;
    std::set<std::pair<const TrackedRule *, TrackedRule::Change>> m_queued;
    std::size_t m_turn = 0;
    std::weak_ptr<const Rules> m_retry;
};

} // namespace mdash
