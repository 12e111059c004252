#pragma once

#include "base/id.h"

#include <array>
#include <chrono>
#include <deque>
#include <map>
#include <mutex>
#include <string>

namespace mdash {

/// This node's query statistics for each data source over the last 15 minutes. Thread-safe.
class SourceLoads
{
public:
    using Time = std::chrono::steady_clock::time_point;
    struct Load
    {
        qint64 queries = 0, errors = 0;
        qint64 p95Ms = 0; // overestimates by up to 20%
    };

    void record(OrgId orgId, const std::string &uid, std::chrono::milliseconds took, bool hasFailed,
                Time now = std::chrono::steady_clock::now());
    [[nodiscard]] Load of(OrgId orgId, const std::string &uid, Time now = std::chrono::steady_clock::now());

private:
    static constexpr std::size_t bucketCount = 80;
    struct Minute
    {
        qint64 number = 0, errors = 0, maxMs = 0;
        std::array<quint32, bucketCount> counts{}; // queries that took at most 2^(index/4) ms
    };

    void advanceTo(Time now);

    std::mutex m_mutex; // guards the members below
    std::map<std::pair<qint64, std::string>, std::deque<Minute>> m_sources;
    qint64 m_minute = 0;
};

} // namespace mdash
