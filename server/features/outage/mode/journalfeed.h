#pragma once

#include "features/outage/journal/outagejournal.h"
#include "features/outage/mode/workercall.h"

namespace mdash {

/// Journals the changes of one table that no request on the working copy has made. Use from one thread.
class JournalFeed
{
public:
    using Read = Result<OutageEntries> (*)(Database &, TimePoint since);
    /// All copies have what was stored before @p since.
    JournalFeed(Read read, TimePoint since) : m_read(read), m_readTo(since) {}

    /// Call in each round. @p now is by the database's clock.
    void update(const RunOnWorker &workers, OutageJournal &journal, TimePoint now);

private:
    const Read m_read;
    TimePoint m_readTo, m_requestedAt{}, m_dueAt{};
    WorkerCall<OutageEntries> m_call;
};

} // namespace mdash
