#pragma once

#include "features/outage/journal/outagejournal.h"

#include <deque>

namespace mdash {

/// The deliveries of recent outages, after the database has stored them. A failover to a standby that was still catching up loses them
/// again, and no delivery journal has them. They are kept in memory, within that journal's limits of time and size.
class StoredDeliveries
{
public:
    /// Times are by the boot clock.
    Result<void> add(const OutageJournal &journal, Millis now);
    void prune(Millis now);
    [[nodiscard]] bool isEmpty() const { return m_entries.empty(); }
    /// Afterwards this is empty.
    Result<void> moveTo(OutageJournal &journal);

private:
    std::deque<std::pair<Millis, OutageEntry>> m_entries; // oldest first
    qint64 m_bytes = 0;
};

} // namespace mdash
