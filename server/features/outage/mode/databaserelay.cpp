#include "features/outage/mode/databaserelay.h"

#include "features/outage/journal/outageentries.h"

using namespace std::chrono_literals;

namespace mdash {

void DatabaseRelay::update(Feed &feed, Read read, OutageJournal &journal, TimePoint now)
{
    constexpr Millis longestTransaction = 30s; // a row's time is older than its commit
    if (now < feed.dueAt)
        return;
    if (!feed.call.isPending())
        feed.requestedAt = now;
    const auto job = [read, since = feed.readTo - longestTransaction](OutageWork &work) { return read(work.database, since); };
    const auto entries = feed.call.poll(m_context.workers, job, 200ms);
    if (entries && *entries && journal.add(**entries))
        feed.readTo = feed.requestedAt;
    else if (entries)
        feed.dueAt = now + (now - feed.requestedAt); // leaves the worker to requests for as long as it has waited
}

void DatabaseRelay::update(OutageJournal &journal, TimePoint now)
{
    update(m_silences, [](Database &database, TimePoint since) { return entriesOfSilences(database, {}, since); }, journal, now);
    update(m_posts, entriesOfStoredPosts, journal, now);
}

} // namespace mdash
