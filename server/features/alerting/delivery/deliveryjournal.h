#pragma once

#include "base/clock.h"
#include "base/error.h"

#include <map>
#include <mutex>
#include <string>

namespace mdash {

/// Records delivered notifications in a file in the data directory before the database is updated, so that a restarted node does not resend
/// them. Thread-safe.
class DeliveryJournal
{
public:
    static constexpr std::chrono::hours retention{1};

    /// Reads `notify.journal` in @p folder. The file is created on the first write.
    DeliveryJournal(const QString &folder, const Clock &clock);

    /// The entry is on disk when this returns. Fails with Internal if it cannot be written.
    Result<void> add(const std::string &idempotencyKey, int fence);
    [[nodiscard]] bool has(const std::string &idempotencyKey) const;

    struct Entry
    {
        int fence = 0; // fencing token of the claim under which it was delivered
        TimePoint at{};
    };
    /// By idempotency key.
    [[nodiscard]] std::map<std::string, Entry> entries() const;

private:
    Result<void> rewrite(); // requires m_mutex

    const QString m_path;
    const Clock &m_clock;
    mutable std::mutex m_mutex; // guards the members below
    std::map<std::string, Entry> m_entries;
    TimePoint m_rewrittenAt{};
};

} // namespace mdash
