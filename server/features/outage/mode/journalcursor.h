#pragma once

#include "features/outage/journal/journalimport.h"
#include "features/outage/journal/outagejournal.h"
#include "features/outage/mode/workercall.h"

namespace mdash {

/// How far one journal has been applied to one database.
class JournalCursor
{
public:
    /// Called once for each entry. Those for which it returns false are skipped.
    using Filter = std::function<bool(const OutageEntry &)>;
    JournalCursor(const OutageContext &context, Filter isWanted) : m_context(context), m_isWanted(std::move(isWanted)) {}

    /// Applies entries for about the given @p time. Returns true if it has reached what was the end of @p journal. Adds an event to the
    /// journal for each entry that the database rejects. Entries whose rows stay locked are tried again in each call, but no longer count.
    Result<bool> advance(OutageJournal &journal, const RunOnWorker &workers, Millis time);
    [[nodiscard]] bool hasLockedEntries() const { return !m_locked.empty(); }
    void rewind();

private:
    [[nodiscard]] OutageEntries nextBatch() const;
    void noteSkipped(OutageJournal &journal, const JournalImport::Skipped &skipped);
    Result<bool> retryLocked(OutageJournal &journal, const RunOnWorker &workers);

    const OutageContext &m_context;
    const Filter m_isWanted;
    QString m_journalId;
    qint64 m_position = 0;
    OutageEntries m_waiting; // read from before that position, and not applied yet
    OutageEntries m_locked;
    std::size_t m_retried = 0; // the first of them, which m_retry applies
    std::optional<Millis> m_lockedSince;
    WorkerCall<JournalImport::Skipped> m_call, m_retry;
};

} // namespace mdash
