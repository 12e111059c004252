#pragma once

#include "features/alerting/delivery/groupflusher.h"
#include "features/alerting/delivery/notificationsender.h"
#include "platform/cluster/clockjumpguard.h"

namespace mdash {

struct NotifierDependencies
{
    FlushNode node; // the sender supplies capacity and sendability
    const BootClock &boot;
    DeliveryMetrics &metrics;
};

/// Polls for due work: flushes groups, and claims notifications that are queued or whose claim has expired. Use from one thread, with that
/// thread's connection.
class Notifier
{
public:
    static constexpr Millis interval{1'000};
    static constexpr Millis minHealthyTime{10'000}; // uninterrupted connection time before taking over from other nodes

    Notifier(Database &database, NotificationSender &sender, NotifierDependencies deps);

    /// Polls once. Returns true if more work is due immediately. Fails if the database is unavailable; call again later.
    Result<bool> run();

private:
    Result<bool> processDue();
    Result<void> recover();
    Result<bool> flushDue(const GroupFlusher::DueGroups &due);
    Result<void> postpone(const std::string &groupId, const Error &error);
    Result<bool> claimDue(TimePoint databaseTime);
    Result<void> claim(const std::vector<PendingNotification> &messages);
    Result<void> send(const ClaimedNotification &message);
    [[nodiscard]] bool mayTakeOver(TimePoint databaseTime);

    Database &m_database;
    NotificationSender &m_sender;
    const NotifierDependencies m_deps;
    GroupFlusher m_flusher;
    OutboxStore m_outbox;
    int m_openings = 0; // how often the connection has been opened
    std::optional<Millis> m_healthySince; // by the boot clock; nullopt before the first poll and after a failure
    ClockJumpGuard m_clockJumps;
    bool m_hasRecovered = false;
    std::pair<std::string, int> m_rejected; // a group, and how many of its flushes in a row found the database unavailable
};

} // namespace mdash
