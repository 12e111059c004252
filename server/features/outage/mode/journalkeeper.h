#pragma once

#include "features/outage/mode/journalcursor.h"
#include "features/outage/mode/storeddeliveries.h"
#include "platform/cluster/eventlog.h"

namespace mdash {

/// Owns the outage journal, from its first entry until the database and the local copy both have everything. Use from one thread, unless
/// noted.
class JournalKeeper
{
public:
    explicit JournalKeeper(const OutageContext &context) : m_context(context) {}

    /// Null until open() has succeeded.
    [[nodiscard]] const std::shared_ptr<OutageJournal> &journal() const { return m_journal; }
    [[nodiscard]] bool exists(const QString &clusterId) const;
    Result<void> open(const QString &clusterId);
    /// Call when the database has all entries. If it has rejected one, the file is set aside.
    void remove();
    /// Closes the journal, and sets aside the working copy and the journals of all clusters except @p clusterId.
    void setOthersAside(const QString &clusterId);
    /// Call in each round.
    void warnOfRejectedEntries();

    /// Keeps an event of the topic "session" for a while, in case the database fails before it is copied. Any thread.
    void noteRevocation(const ReceivedEvent &event, TimePoint time);
    Result<void> addRevocations();

    /// Writes all entries back again, because the database may return without what it had.
    void rewind();
    /// Call in each round while the database works. If it has lost commits, the entries of recent outages are due again.
    void followLostCommits();
    // Each returns true when the database has all such entries. Call it again otherwise.
    /// Those that need no table of the alert states. Requests may use the database afterwards.
    bool writeBackChanges(Millis time = usualTime) { return writeBack(m_changes, time); }
    bool writeBackPosts() { return writeBack(m_posts, usualTime); }
    /// All that notifications need. Call once the alert states in the database are current.
    bool writeBackAlerting();
    /// Those are left for later calls of writeBackAlerting().
    [[nodiscard]] bool hasLockedEntries() const { return m_deliveries.hasLockedEntries(); }
    /// The audit log and the cluster's events, for which nothing waits.
    bool writeBackRecords();
    /// True for a while after a part of writeBackAlerting() has kept failing, so that the copies can notify until the next attempt.
    [[nodiscard]] bool isFailing() const { return m_context.boot.now() < m_failure.countsUntil; }

private:
    static constexpr Millis usualTime{1'500};

    static bool isPost(const OutageEntry &entry) { return entry.kind == OutageEntry::postedAlert; }
    [[nodiscard]] QString pathOf(const QString &clusterId) const;
    bool writeBack(JournalCursor &cursor, Millis time);

    const OutageContext &m_context;
    QString m_clusterId;
    std::shared_ptr<OutageJournal> m_journal;
    JournalCursor m_changes{m_context, [](const OutageEntry &entry) {
                                return entry.kind == OutageEntry::silence || entry.kind == OutageEntry::acknowledgement ||
                                       entry.kind == OutageEntry::session || entry.kind == OutageEntry::signIn;
                            }};
    JournalCursor m_records{m_context,
                            [](const OutageEntry &entry) { return entry.kind == OutageEntry::audit || entry.kind == OutageEntry::event; }};
    JournalCursor m_posts{m_context, isPost}, m_postsAgain{m_context, isPost};
    JournalCursor m_deliveries{m_context, [](const OutageEntry &entry) { return entry.kind == OutageEntry::delivery; }};
    struct
    {
        const JournalCursor *cursor = nullptr;
        Millis since{0}, countsUntil{0};
    } m_failure;
    StoredDeliveries m_stored;
    WorkerCall<qint64> m_lossCheck;
    qint64 m_commitsLostAt = 0; // as last read
    Millis m_lossCheckDueAt{0}, m_warnsUntil{0}, m_recordsDueAt{0};
    std::mutex m_mutex; // guards m_revocations
    OutageEntries m_revocations;
};

} // namespace mdash
