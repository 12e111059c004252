#pragma once

#include "base/clock.h"
#include "base/error.h"
#include "features/alerting/outbox/outboxstore.h"

#include <array>
#include <map>
#include <mutex>
#include <span>

namespace mdash {

/// Records notifications in the data directory before their result is stored in the database. A restarted node then does not resend them,
/// and Reconciler can write them again if the database loses them. Thread-safe.
///
/// Two files take turns: when one is full or older than `retention`, the other is emptied and continues. Damaged lines are skipped.
class DeliveryJournal
{
public:
    static constexpr std::chrono::hours retention{1};
    static constexpr qint64 defaultFileBytes = 16 << 20;

    /// Reads the files in @p folder. They are created on the first write. A file exceeds @p maxFileBytes by at most one batch.
    DeliveryJournal(QString folder, const Clock &clock, qint64 maxFileBytes = defaultFileBytes);

    struct Delivery
    {
        const ClaimedNotification *message = nullptr;
        TimePoint endedAt{}; // by the database's clock
        std::string receipt{};
        bool isConfirmed = true; // false: it may or may not have arrived
    };
    /// The entries are on disk when this returns, after one fsync. If it fails with Internal, they are kept in memory.
    Result<void> add(std::span<const Delivery> deliveries);
    /// Whether the notification's delivery was confirmed.
    [[nodiscard]] bool has(const std::string &idempotencyKey) const;
    /// Continues with empty files.
    void setAside();

    struct Entry
    {
        std::string idempotencyKey;
        int fence = 0; // fencing token of the claim under which it was sent
        TimePoint addedAt{}; // by this node's clock
        TimePoint claimedAt{}, endedAt{}; // by the database's clock
        bool isConfirmed = true;
        std::string receipt{};
        qint64 number = 0; // rises with each entry; valid within this process

        [[nodiscard]] DeliveryReport report() const
        {
            return {
                .result = isConfirmed ? DeliveryResult::Delivered : DeliveryResult::Ambiguous, .armedAt = claimedAt, .endedAt = endedAt};
        }
    };
    /// The last attempt at each notification, if its number is above @p number. Newest first.
    [[nodiscard]] std::vector<Entry> entriesAfter(qint64 number) const;
    /// ClaimedNotification::journalRecord. Empty if it has expired or is damaged.
    [[nodiscard]] QByteArray recordOf(const std::string &idempotencyKey) const;

    /// The last row that this node committed to alert_checkpoint.
    struct Checkpoint
    {
        QString timelineId, nodeId;
        TimePoint writtenAt{};
    };
    /// Empty if none is stored.
    [[nodiscard]] Checkpoint checkpoint() const;
    /// Neither waits for the disk nor fails, because an older checkpoint is still true.
    void setCheckpoint(const Checkpoint &checkpoint);

private:
    struct Stored
    {
        Entry entry;
        std::size_t file = 0;
        qint64 offset = -1; // of its line; -1: it has none
        QByteArray unwrittenRecord{};
    };
    struct File
    {
        qint64 bytes = 0; // including those that could not be written
        TimePoint startedAt{};
    };

    [[nodiscard]] QString pathOf(std::size_t file) const;
    // These require m_mutex:
    void load(std::size_t file);
    void remember(Stored stored);
    void switchFiles();

    const QString m_folder, m_checkpointPath;
    const Clock &m_clock;
    const qint64 m_maxFileBytes;
    mutable std::mutex m_mutex; // guards the members below
    std::map<std::string, Stored> m_entries; // by idempotency key
    std::array<File, 2> m_files;
    std::size_t m_current = 0;
    qint64 m_lastNumber = 0;
};

} // namespace mdash
