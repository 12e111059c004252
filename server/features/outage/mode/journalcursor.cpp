#include "features/outage/mode/journalcursor.h"

#include "base/try.h"
#include "features/outage/journal/journalimport.h"
#include "features/outage/journal/outageentries.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

OutageEntries JournalCursor::nextBatch() const
{
    constexpr int deliveriesPerJob = 8; // each takes about twenty statements
    int deliveries = 0;
    return {m_waiting.begin(), std::ranges::find_if(m_waiting, [&](const OutageEntry &each) {
                return each.kind == OutageEntry::delivery && ++deliveries > deliveriesPerJob;
            })};
}

void JournalCursor::noteRejected(OutageJournal &journal, const OutageEntries &rejected) const
{
    OutageEntries events;
    for (const OutageEntry &entry : rejected) {
        journal.hasRejectedEntries = true;
        if (entry.kind != OutageEntry::event)
            events.push_back(entryOfEvent(u"outage-entry-rejected"_s, m_context.settings.nodeName, fromEpochMillis(entry.time),
                                          entry.kind + u' ' + entry.key));
    }
    static_cast<void>(journal.add(events)); // the failed statement is logged
}

void JournalCursor::rewind()
{
    m_position = 0;
    m_waiting.clear();
    m_call.forget();
}

Result<bool> JournalCursor::advance(OutageJournal &journal, const RunOnWorker &workers, Millis time)
{
    if (std::exchange(m_journalId, journal.id()) != journal.id())
        rewind();
    const qint64 end = journal.end();
    for (const Millis deadline = m_context.boot.now() + time; m_position < end || !m_waiting.empty();) {
        if (m_context.boot.now() >= deadline)
            return false;
        if (m_waiting.empty()) {
            JournalPage page = TRY(journal.after(m_position));
            std::erase_if(page.entries, std::not_fn(m_isWanted));
            // A peer's older notification would look like a conflict after a newer one, which would then be repeated.
            std::ranges::stable_sort(page.entries, {}, &OutageEntry::time);
            m_waiting = std::move(page.entries);
            m_position = page.end;
            continue;
        }
        const OutageEntries batch = nextBatch();
        auto applied = m_call.poll(workers, [batch](OutageWork &work) { return work.import.apply(batch); }, time);
        if (!applied)
            return false;
        const OutageEntries rejected = TRY(*std::move(applied));
        noteRejected(journal, rejected);
        m_waiting.erase(m_waiting.begin(), m_waiting.begin() + std::ssize(batch));
    }
    return true;
}

} // namespace mdash
