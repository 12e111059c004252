#include "features/outage/mode/journalcursor.h"

#include "base/try.h"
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

void JournalCursor::noteSkipped(OutageJournal &journal, const JournalImport::Skipped &skipped)
{
    m_locked.insert(m_locked.end(), skipped.locked.begin(), skipped.locked.end());
    m_lockedSince = m_locked.empty() ? std::nullopt : std::optional(m_lockedSince.value_or(m_context.boot.now()));
    OutageEntries events;
    for (const OutageEntry &entry : skipped.rejected) {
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
    m_locked.clear();
    m_lockedSince.reset();
    m_retry.forget();
}

/// A node's own transaction holds a row only briefly, so notifications wait for that.
Result<bool> JournalCursor::retryLocked(OutageJournal &journal, const RunOnWorker &workers)
{
    if (!m_retry.isPending())
        m_retried = m_locked.size();
    if (auto retried = m_retry.poll(workers, [entries = m_locked](OutageWork &work) { return work.import.apply(entries); })) {
        const JournalImport::Skipped skipped = TRY(*std::move(retried));
        m_locked.erase(m_locked.begin(), m_locked.begin() + static_cast<std::ptrdiff_t>(m_retried));
        noteSkipped(journal, skipped);
    }
    return m_lockedSince <= m_context.boot.now() - WorkMonitor::patience;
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
        const JournalImport::Skipped skipped = TRY(*std::move(applied));
        noteSkipped(journal, skipped);
        m_waiting.erase(m_waiting.begin(), m_waiting.begin() + std::ssize(batch));
    }
    return m_locked.empty() ? true : retryLocked(journal, workers);
}

} // namespace mdash
