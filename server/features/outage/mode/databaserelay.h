#pragma once

#include "features/outage/journal/outagejournal.h"
#include "features/outage/mode/workercall.h"

namespace mdash {

/// Journals the silences and posted alerts that a database accepts while the notifications come from copies. Use from one thread.
class DatabaseRelay
{
public:
    /// All copies have what was stored before @p since.
    DatabaseRelay(const OutageContext &context, TimePoint since) : m_context(context), m_silences{since}, m_posts{since} {}

    /// Call in each round. @p now is by the database's clock.
    void update(OutageJournal &journal, TimePoint now);

private:
    struct Feed
    {
        TimePoint readTo, requestedAt{}, dueAt{};
        WorkerCall<OutageEntries> call{};
    };
    using Read = Result<OutageEntries> (*)(Database &, TimePoint since);
    void update(Feed &feed, Read read, OutageJournal &journal, TimePoint now);

    const OutageContext &m_context;
    Feed m_silences, m_posts; // separate, because the table of one may be locked
};

} // namespace mdash
