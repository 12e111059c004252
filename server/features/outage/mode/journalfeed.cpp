#include "features/outage/mode/journalfeed.h"

using namespace std::chrono_literals;

namespace mdash {

void JournalFeed::update(const RunOnWorker &workers, OutageJournal &journal, TimePoint now)
{
    constexpr Millis longestTransaction = 30s; // a row's time is older than its commit
    if (now < m_dueAt)
        return;
    if (!m_call.isPending())
        m_requestedAt = now;
    const auto job = [read = m_read, since = m_readTo - longestTransaction](OutageWork &work) { return read(work.database, since); };
    const auto entries = m_call.poll(workers, job, 200ms);
    if (entries && *entries && journal.add(**entries))
        m_readTo = m_requestedAt;
    else if (entries)
        m_dueAt = now + (now - m_requestedAt); // leaves the worker to requests for as long as it has waited
}

} // namespace mdash
