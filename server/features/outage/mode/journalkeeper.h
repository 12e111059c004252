#pragma once

#include "features/outage/copy/copyfile.h"
#include "features/outage/mode/journalcursor.h"
#include "platform/cluster/eventlog.h"

namespace mdash {

/// Owns the outage journal, from its first entry until the database and the local copy both have everything. Use from one thread, unless
/// noted.
class JournalKeeper
{
public:
    JournalKeeper(const OutageFiles &files, PostTo<OutageWork> workers) : m_files(files), m_workers(std::move(workers)) {}

    /// Null until open() has succeeded.
    [[nodiscard]] const std::shared_ptr<OutageJournal> &journal() const { return m_journal; }
    [[nodiscard]] bool exists(const QString &clusterId) const;
    /// Closes the journal of another cluster, and leaves its file.
    Result<void> open(const QString &clusterId);
    void remove();

    /// Keeps an event of the topic "session" for a minute, in case the database fails before it is copied. Any thread.
    void noteRevocation(const ReceivedEvent &event, TimePoint time);
    Result<void> addRevocations();

    // Each returns true when the database has all such entries. Call it again otherwise.
    /// Everything except deliveries. Requests may use the database afterwards.
    bool writeBackChanges() { return writeBack(m_changes); }
    /// Call once the alert states in the database are current.
    bool writeBackDeliveries() { return writeBack(m_deliveries); }

private:
    [[nodiscard]] QString pathOf(const QString &clusterId) const;
    bool writeBack(JournalCursor &cursor) { return !m_journal || cursor.advance(*m_journal, m_workers).value_or(false); }

    const OutageFiles &m_files;
    const PostTo<OutageWork> m_workers;
    QString m_clusterId;
    std::shared_ptr<OutageJournal> m_journal;
    JournalCursor m_changes{[](const OutageEntry &entry) { return entry.kind != OutageEntry::delivery; }};
    JournalCursor m_deliveries{[](const OutageEntry &entry) { return entry.kind == OutageEntry::delivery; }};
    std::mutex m_mutex; // guards m_revocations
    OutageEntries m_revocations;
};

} // namespace mdash
