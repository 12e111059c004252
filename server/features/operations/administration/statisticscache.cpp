#include "features/operations/administration/statisticscache.h"

#include "base/computation.h"

namespace mdash {

namespace {
constexpr std::chrono::minutes Lifetime{1};
}

std::optional<Statistics> StatisticsCache::get(const std::function<std::optional<Statistics>()> &count)
{
    const std::unique_lock counting(m_counting, std::try_to_lock);
    {
        const std::lock_guard lock(m_mutex);
        if (!counting || (m_last && m_clock.now() < m_countedAt + Lifetime))
            return m_last;
    }
    const Computation withoutLimits({}); // other requests need it too, even if this one ends
    auto counted = count();
    const std::lock_guard lock(m_mutex);
    if (counted) {
        m_last = std::move(counted);
        m_countedAt = m_clock.now();
    }
    return m_last;
}

} // namespace mdash
