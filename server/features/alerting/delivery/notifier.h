#pragma once

#include "features/alerting/delivery/deliverymetrics.h"
#include "features/alerting/delivery/groupflusher.h"
#include "features/alerting/delivery/notificationoutlet.h"
#include "features/alerting/delivery/reconciler.h"
#include "platform/cluster/clockjumpguard.h"

namespace mdash {

struct NotifierDependencies
{
    FlushNode node; // the sender supplies capacity and sendability
    const BootClock &boot;
    DeliveryMetrics &metrics;
    OutageControl &control;
};

/// Polls for due work: flushes groups, and claims notifications that are queued or whose claim has expired. It reads the front of both
/// queues into memory and takes one batch from each per poll. Use from one thread, with that thread's connection.
class Notifier
{
public:
    static constexpr Millis interval{1'000};
    static constexpr Millis lockTimeout{1'000}; // for its connection, so that a locked row soon makes way for other groups
    static constexpr Millis minHealthyTime{10'000}; // uninterrupted connection time before taking over from other nodes

    Notifier(Database &database, NotificationOutlet &sender, NotifierDependencies deps);

    /// Polls once, unless outage mode forbids that or the node is not ready. Returns true if more work is due immediately. Fails if the
    /// database is unavailable; call again later.
    Result<bool> poll(bool isReady);
    /// How long to wait if no more work is due, unless the sender makes progress.
    [[nodiscard]] Millis takeIdleTime();

private:
    [[nodiscard]] FlushNode withSender(FlushNode node);
    [[nodiscard]] bool takeSlot(OrgId orgId, const Integration &integration);
    Result<bool> run(NotifyMode mode);
    Result<void> tryPoll();
    [[nodiscard]] bool mayGoOn() const;
    Result<bool> processDue();
    Result<void> findGroups();
    Result<void> findNotifications();
    Result<bool> flushBatch();
    Result<int> flushOrSplit(std::span<const std::string> groupIds);
    Result<int> handOver(FlushedGroups flushed);
    [[nodiscard]] std::vector<PendingNotification> takeSendable();
    Result<void> holdBackTakeovers();
    Result<std::vector<ClaimedNotification>> claimOrSplit(const std::vector<PendingNotification> &messages);
    Result<bool> claimBatch();
    void noteSkipped(std::optional<Millis> &since, bool isAllSkipped);
    Result<void> send(std::vector<ClaimedNotification> messages);

    Database &m_database;
    NotificationOutlet &m_sender;
    const NotifierDependencies m_deps;
    GroupFlusher m_flusher;
    OutboxStore m_outbox;
    Reconciler m_reconciler;
    WorkMonitor::Reporter m_reporter{m_deps.control.work, WorkMonitor::Work::Flushes};
    NotifyMode m_mode = NotifyMode::Normal;
    SendSlots m_slots; // the sender's, and those taken for the current batch

    // Times are by the boot clock.
    std::vector<std::string> m_groups;
    std::vector<PendingNotification> m_notifications;
    Millis m_groupsStaleAt{0}, m_notificationsStaleAt{0}, m_followsSenderUntil{0};
    Millis m_pollBy = Millis::max(); // if the last poll found a reason not to wait a whole interval
    bool m_hasMoreGroups = false; // more may be due after those that findGroups() has read

    int m_openings = 0; // how often the connection has been opened
    int m_checkedOpenings = m_database.openings(); // when OutageRecovery was last asked
    std::optional<Millis> m_healthySince; // nullopt before the first poll and after a failure
    ClockJumpGuard m_clockJumps;
    bool m_isClockSteady = false;
    bool m_areStatesStale = false; // as of the last findGroups()
    bool m_hasRecovered = false; // previous incarnations have no claims left
    bool m_wasFlushUnavailable = false; // the last batch found the database unavailable
    std::optional<Millis> m_takesOverAt;
    std::optional<Millis> m_flushesSkippedSince, m_claimsSkippedSince; // while work is due, and none of it could be locked
    std::set<std::string> m_locked; // notifications with an expired claim, at the last poll
};

} // namespace mdash
