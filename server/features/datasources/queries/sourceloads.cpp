#include "features/datasources/queries/sourceloads.h"

#include <algorithm>
#include <cmath>
#include <numeric>

namespace mdash {

void SourceLoads::advanceTo(Time now)
{
    const qint64 minute = std::chrono::duration_cast<std::chrono::minutes>(now.time_since_epoch()).count();
    if (minute <= m_minute)
        return;
    m_minute = minute;
    for (auto &[source, minutes] : m_sources)
        std::erase_if(minutes, [minute](const Minute &each) { return each.number <= minute - 15; });
    std::erase_if(m_sources, [](const auto &entry) { return entry.second.empty(); });
}

void SourceLoads::record(OrgId orgId, const std::string &uid, std::chrono::milliseconds took, bool hasFailed, Time now)
{
    const auto bucket = static_cast<std::size_t>(std::ceil(4 * std::log2(std::max(1.0, static_cast<double>(took.count())))));
    const std::lock_guard lock(m_mutex);
    advanceTo(now);
    std::deque<Minute> &minutes = m_sources[{orgId.value, uid}];
    if (minutes.empty() || minutes.back().number != m_minute)
        minutes.push_back({.number = m_minute});
    Minute &newest = minutes.back();
    ++newest.counts.at(std::min(bucket, bucketCount - 1));
    newest.errors += hasFailed ? 1 : 0;
    newest.maxMs = std::max<qint64>(newest.maxMs, took.count());
}

SourceLoads::Load SourceLoads::of(OrgId orgId, const std::string &uid, Time now)
{
    const std::lock_guard lock(m_mutex);
    advanceTo(now);
    const auto found = m_sources.find({orgId.value, uid});
    if (found == m_sources.end())
        return {};
    std::array<qint64, bucketCount> upTo{};
    qint64 errors = 0, maxMs = 0;
    for (const Minute &minute : found->second) {
        std::ranges::transform(upTo, minute.counts, upTo.begin(), std::plus());
        errors += minute.errors;
        maxMs = std::max(maxMs, minute.maxMs);
    }
    std::partial_sum(upTo.begin(), upTo.end(), upTo.begin());
    const auto bucket = std::ranges::lower_bound(upTo, (upTo.back() * 95 + 99) / 100) - upTo.begin();
    return {upTo.back(), errors, std::min(maxMs, static_cast<qint64>(std::exp2(static_cast<double>(bucket) / 4)))};
}

} // namespace mdash
