#pragma once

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
    /// journal for each entry that the database rejects.
    Result<bool> advance(OutageJournal &journal, const RunOnWorker &workers, Millis time);
    void rewind();

private:
    [[nodiscard]] OutageEntries nextBatch() const;
    void noteRejected(OutageJournal &journal, const OutageEntries &rejected) const;

    const OutageContext &m_context;
    const Filter m_isWanted;
    QString m_journalId;
    qint64 m_position = 0;
    OutageEntries m_waiting; // read from before that position, and not applied yet
    WorkerCall<OutageEntries> m_call;
};

} // namespace mdash
