#include "features/alerting/evaluation/statequeue.h"

namespace mdash {

void StateQueue::add(std::shared_ptr<TrackedRule> rule, TrackedRule::Change change)
{
    if (const std::lock_guard lock(m_mutex); m_queued.emplace(rule.get(), change).second)
        m_lines[change].push_back(std::move(rule));
    if (change == TrackedRule::Change::Groups)
        onUrgent();
}

std::shared_ptr<const StateQueue::Rules> StateQueue::take()
{
    using enum TrackedRule::Change;
    constexpr std::array turns{Groups, Groups, Groups, Groups, OwnRows, Retry};
    constexpr std::size_t batchSize = 256;
    const std::lock_guard lock(m_mutex);
    const auto rules = std::make_shared<Rules>();
    for (std::size_t i = 0; i < turns.size() && rules->empty(); ++i) {
        const TrackedRule::Change change = turns.at(m_turn++ % turns.size());
        // Nodes share groups, and two batches would lock them in different orders.
        const std::size_t limit = change == OwnRows ? batchSize : change == Groups || m_retry.expired() ? 1 : 0;
        for (auto &line = m_lines[change]; !line.empty() && rules->size() < limit; line.pop_front()) {
            m_queued.erase({line.front().get(), change});
            rules->push_back(std::move(line.front()));
            if (change == Retry)
                m_retry = rules;
        }
    }
    return rules;
}

bool StateQueue::isEmpty() const
{
    const std::lock_guard lock(m_mutex);
    return m_queued.empty();
}

} // namespace mdash
