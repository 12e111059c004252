#pragma once

#include <QString>

#include <chrono>
#include <map>
#include <mutex>

namespace mdash {

/// The tables on which a write that could be omitted has waited for a lock in vain. Thread-safe.
class LockedTables
{
public:
    using Instant = std::chrono::steady_clock::time_point;
    static constexpr std::chrono::seconds pause{30};

    /// For a locked table, true for one caller per pause, so that the others do not wait.
    [[nodiscard]] bool mayTry(const QString &table, Instant now)
    {
        const std::lock_guard lock(m_mutex);
        const auto found = m_retryAt.find(table);
        if (found == m_retryAt.end())
            return true;
        if (now < found->second)
            return false;
        found->second = now + pause;
        return true;
    }
    void record(const QString &table, bool isLocked, Instant now)
    {
        const std::lock_guard lock(m_mutex);
        if (isLocked)
            m_retryAt[table] = now + pause;
        else
            m_retryAt.erase(table);
    }

private:
    std::mutex m_mutex;
    std::map<QString, Instant> m_retryAt; // guarded by m_mutex
};

} // namespace mdash
