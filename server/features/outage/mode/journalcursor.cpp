#include "features/outage/mode/journalcursor.h"

#include "base/try.h"
#include "features/outage/journal/journalimport.h"

#include <QDeadlineTimer>

using namespace std::chrono_literals;

namespace mdash {

Result<bool> JournalCursor::advance(const OutageJournal &journal, const PostTo<OutageWork> &workers)
{
    constexpr std::ptrdiff_t deliveriesPerJob = 8; // each takes about twenty statements
    if (std::exchange(m_journalId, journal.id()) != journal.id())
        m_position = 0;
    const qint64 end = journal.end();
    for (const QDeadlineTimer deadline(2s); m_position < end && !deadline.hasExpired();) {
        JournalPage page = TRY(journal.after(m_position));
        std::erase_if(page.entries, std::not_fn(m_isWanted));
        for (auto first = page.entries.begin(); first != page.entries.end();) {
            std::ptrdiff_t deliveries = 0;
            const auto last = std::find_if(first, page.entries.end(), [&](const OutageEntry &each) {
                return each.kind == OutageEntry::delivery && ++deliveries > deliveriesPerJob;
            });
            TRY(runOnWorker(workers, [batch = OutageEntries(first, last)](OutageWork &work) { return work.import.apply(batch); }));
            first = last;
        }
        m_position = page.end;
    }
    return m_position >= end;
}

} // namespace mdash
