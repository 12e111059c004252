#pragma once

#include "base/id.h"

#include <array>
#include <chrono>
#include <deque>
#include <map>
#include <mutex>
#include <string>

namespace mdash {

/// What this node asked of each data source in the last 15 minutes. Thread-safe.
class SourceLoads
{
public:
    using Time = std::chrono::steady_clock::time_point;
    struct Load
    {
        qint64 queries = 0, errors = 0;
        qint64 p95Ms = 0; // up to a fifth too high
    };

    void note(OrgId orgId, const std::string &uid, std::chrono::milliseconds took, bool hasFailed,
              Time now = std::chrono::steady_clock::now());
    [[nodiscard]] Load of(OrgId orgId, const std::string &uid, Time now = std::chrono::steady_clock::now());

private:
    static constexpr std::size_t bucketCount = 80;
    struct Minute
    {
        qint64 number = 0, errors = 0, longestMs = 0;
        std::array<quint32, bucketCount> counts{}; // of queries that took at most 2^(index/4) ms
    };

    void advanceTo(Time now);

    std::mutex m_mutex; // guards the rest
    std::map<std::pair<qint64, std::string>, std::deque<Minute>> m_sources;
    qint64 m_minute = 0;
};

} // namespace mdash
