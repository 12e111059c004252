#include "features/alerting/delivery/notifier.h"

#include "base/try.h"
#include "features/alerting/delivery/journalrecord.h"
#include "features/alerting/delivery/trialdelivery.h"
#include "features/alerting/integrationtypes/integrationtypes.h"
#include "features/alerting/states/outagerecovery.h"
#include "platform/storage/backoff.h"
#include "platform/storage/sqlfailure.h"
#include "platform/work/work.h"

#include <QLoggingCategory>
#include <QScopeGuard>

using namespace std::chrono_literals;

Q_DECLARE_LOGGING_CATEGORY(lcNotify)

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// Without the database, nothing can guarantee at_most_once.
QString sendableIn(NotifyMode mode)
{
    if (mode == NotifyMode::Normal)
        return {};
    return mode == NotifyMode::Isolated ? QStringLiteral("delivery = 'alo' AND resolved = 0") : QStringLiteral("delivery = 'alo'");
}

/// When a queue must be read again, so that new work gets its turn. A long queue is slow to read, and is therefore read less often.
Millis queueStaleAt(Millis readFrom, Millis readUntil)
{
    return readUntil + std::clamp<Millis>(20 * (readUntil - readFrom), 100ms, Notifier::interval);
}

} // namespace

Notifier::Notifier(Database &database, NotificationOutlet &sender, NotifierDependencies deps)
    : m_database(database), m_sender(sender), m_deps(std::move(deps)), m_flusher(database, withSender(m_deps.node)),
      m_outbox(database, m_deps.node.owner),
      m_reconciler(database,
                   {.journal = sender.journal(), .owner = m_deps.node.owner, .boot = m_deps.boot, .metrics = m_deps.metrics.reconciliation})
{
    m_reporter.watch(database);
}

FlushNode Notifier::withSender(FlushNode node)
{
    node.unsendableReason = [this](const Integration &integration) -> QString { return m_sender.unsendableReason(integration); };
    node.takeSlot = std::bind_front(&Notifier::takeSlot, this);
    node.mode = [this] { return m_mode; };
    return node;
}

bool Notifier::takeSlot(OrgId orgId, const Integration &integration)
{
    if (m_mode != NotifyMode::Normal && !integration.isAtLeastOnce)
        return false;
    const SendSlots::Key key{orgId, integration.uid};
    const bool isMail = integrationTypeOf(integration.type).isMail(), isFree = m_slots.isFree(key, isMail, m_deps.boot.now());
    if (isFree)
        m_slots.take(key, isMail);
    return isFree;
}

Result<bool> Notifier::poll(bool isReady)
{
    OutageControl &control = m_deps.control;
    Result<bool> isMore = false;
    const NotifyMode mode = control.notifyMode();
    // A node that cannot record attempts must leave the notifications to others.
    if (isReady && mode != NotifyMode::Paused && !control.work->isSuspended && !control.work->isFailing(WorkMonitor::Work::Attempts))
        isMore = run(mode);
    else
        control.work->isCatchingUp = isReady;
    if (!isMore)
        m_reporter.report(isMore);
    else if (m_reporter.isWaiting())
        m_reporter.report(tryPoll());
    return isMore;
}

/// All statements of a poll, without an effect. A poll itself does not show that a failure has ended, because it may have nothing to do.
Result<void> Notifier::tryPoll()
{
    TRY(m_flusher.findDue());
    TRY(m_outbox.findDue(false));
    TRY(m_reconciler.tryCheckpoint());
    return tryDelivery(m_database);
}

/// On a slow database, a poll can last longer than its mode.
bool Notifier::mayGoOn() const
{
    return m_deps.control.notifyMode() == m_mode;
}

Result<bool> Notifier::run(NotifyMode mode)
{
    if (m_mode == NotifyMode::Standby)
        m_followsSenderUntil = m_deps.boot.now() + 1min;
    if (std::exchange(m_mode, mode) != mode)
        m_notifications.clear();
    m_pollBy = Millis::max();
    const auto isMore = processDue();
    if (!isMore) {
        m_deps.control.work->isCatchingUp = true;
        m_healthySince.reset();
        m_groups.clear();
        m_notifications.clear();
    }
    return isMore;
}

Millis Notifier::takeIdleTime()
{
    const Millis longest = withJitter(interval, 30);
    return std::clamp<Millis>(std::exchange(m_pollBy, Millis::max()) - m_deps.boot.now(), 10ms, longest);
}

Result<bool> Notifier::processDue()
{
    if (m_openings != m_database.openings()) { // the connection was lost in the meantime, perhaps in a failover
        m_openings = m_database.openings();
        m_healthySince.reset();
        m_hasRecovered = false;
        m_notifications.clear();
    }
    const bool mayProceed = TRY(m_reconciler.run());
    if (!m_healthySince)
        m_healthySince = m_deps.boot.now();
    if (!mayProceed || !mayGoOn())
        return false;
    TRY(findGroups());
    TRY(findNotifications());
    if (m_openings != m_database.openings()) // a read has reconnected, so reconciliation must come first
        return true;
    const bool hasMoreGroups = TRY(mayGoOn() ? flushBatch() : false); // first, because it may supersede queued notifications
    const bool hasMoreNotifications = TRY(mayGoOn() ? claimBatch() : false);
    if (!m_areStatesStale)
        m_deps.control.work->isCatchingUp = false;
    return hasMoreGroups || hasMoreNotifications;
}

Result<void> Notifier::findGroups()
{
    const Millis before = m_deps.boot.now();
    if (!m_groups.empty() && before < m_groupsStaleAt)
        return {};
    DueGroups due = TRY(m_flusher.findDue());
    const Millis now = m_deps.boot.now();
    m_groups = std::move(due.ids);
    m_groupsStaleAt = queueStaleAt(before, now);
    m_hasMoreGroups = m_groups.size() > GroupFlusher::batchSize;
    if (due.nextPostedIn)
        m_pollBy = now + *due.nextPostedIn;
    // A slow response would look like a jump.
    m_isClockSteady = now - before < ClockJumpGuard::tolerance && m_clockJumps.allowsTakeover(due.now, before);
    m_deps.metrics.oldestPending.Set(std::chrono::duration<double>(due.longestDelay).count());
    const bool wasDisconnected = m_checkedOpenings != m_database.openings();
    if (m_groups.empty() && !wasDisconnected && !m_areStatesStale)
        return {};
    m_areStatesStale = TRY(OutageRecovery(m_database).isInProgress(wasDisconnected));
    m_checkedOpenings = m_database.openings();
    if (m_areStatesStale)
        m_groups.clear();
    return {};
}

/// A claim also expires if a lock keeps its owner from storing the result. A notification that may have arrived is therefore taken over
/// only a second after that would have been possible, which lets the owner come first.
Result<void> Notifier::holdBackTakeovers()
{
    const auto mayHaveArrived = [](const PendingNotification &each) { return each.state == NotificationState::Sending; };
    if (std::ranges::none_of(m_notifications, mayHaveArrived) || m_mode != NotifyMode::Normal) {
        m_takesOverAt.reset();
        return {};
    }
    SqlValues keys;
    for (const PendingNotification &each : m_notifications) {
        if (mayHaveArrived(each))
            keys.push_back(SqlValue::text(each.idempotencyKey));
    }
    const auto locked = TRY(OutboxStore::lockedAmong(m_database, keys));
    std::erase_if(m_notifications, [&](const PendingNotification &each) { return locked.contains(each.idempotencyKey); });
    if (!std::ranges::includes(locked, std::exchange(m_locked, locked)) || !m_takesOverAt) {
        TRY(tryDelivery(m_database));
        m_takesOverAt = m_pollBy = m_deps.boot.now() + 1s;
    }
    if (m_deps.boot.now() < *m_takesOverAt)
        std::erase_if(m_notifications, mayHaveArrived);
    return {};
}

Result<void> Notifier::findNotifications()
{
    if (m_mode == NotifyMode::Standby)
        return {};
    const Millis before = m_deps.boot.now();
    if (!m_notifications.empty() && before < m_notificationsStaleAt) {
        m_pollBy = std::min(m_pollBy, m_notificationsStaleAt);
        return {};
    }
    // A claim on a copy is never renewed, so one whose body has not left is as good as queued.
    const bool isSettled = m_isClockSteady && before - *m_healthySince >= minHealthyTime;
    m_notifications = TRY(m_outbox.findDue(isSettled || m_mode != NotifyMode::Normal, sendableIn(m_mode)));
    if (!isSettled)
        std::erase_if(m_notifications, [](const PendingNotification &each) { return each.state == NotificationState::Sending; });
    TRY(holdBackTakeovers());
    if (!m_hasRecovered) {
        const auto abandoned = TRY(m_outbox.findOfPreviousIncarnations(sendableIn(m_mode)));
        m_notifications.insert(m_notifications.begin(), abandoned.begin(), abandoned.end());
        m_hasRecovered = abandoned.empty();
    }
    // The sender may only be late with a renewal.
    std::erase_if(m_notifications, [&](const PendingNotification &each) {
        return each.state != NotificationState::Queued && m_sender.isSending(each.idempotencyKey);
    });
    m_notificationsStaleAt = queueStaleAt(before, m_deps.boot.now());
    return {};
}

/// Flushes and claims skip locked rows without an error, because another node usually has them. The probe tells whether that is so.
void Notifier::noteSkipped(std::optional<Millis> &since, bool isAllSkipped)
{
    const Millis now = m_deps.boot.now();
    since = isAllSkipped ? std::optional(since.value_or(now)) : std::nullopt;
    if (since && now - *since >= WorkMonitor::patience)
        m_deps.control.work->hasSkippedLockedRows = true;
}

Result<bool> Notifier::flushBatch()
{
    if (m_groups.empty()) {
        m_flushesSkippedSince.reset();
        return false;
    }
    const auto end = m_groups.begin() + static_cast<qsizetype>(std::min(m_groups.size(), GroupFlusher::batchSize));
    const std::vector<std::string> batch(m_groups.begin(), end);
    m_groups.erase(m_groups.begin(), end);
    const int flushed = TRY(flushOrSplit(batch));
    noteSkipped(m_flushesSkippedSince, flushed == 0);
    m_wasFlushUnavailable &= flushed == 0; // another node may have held the groups
    return !m_groups.empty() || (flushed > 0 && m_hasMoreGroups);
}

/// Splits a batch that fails, until the group at fault is found and postponed. A timeout may have passed, so the first one only ends the
/// poll. Returns the number of groups that are no longer due.
Result<int> Notifier::flushOrSplit(std::span<const std::string> groupIds)
{
    m_slots = m_sender.currentSlots();
    for (const PendingNotification &older : m_notifications) // new notifications queue behind them
        m_slots.pause({older.orgId, older.integrationUid}, Millis::max());
    auto flushed = contained(makeLabel({.object = "alert-flush"}), [&] { return m_flusher.flushAll(groupIds); });
    if (flushed)
        return handOver(*std::move(flushed));
    const bool isBatchLocked = isLocked(flushed.error()) && groupIds.size() > 1;
    if (flushed.error().code == ErrorCode::Unavailable && !std::exchange(m_wasFlushUnavailable, true) && !isBatchLocked)
        return tl::unexpected(flushed.error());
    TRY(requireFaultOfItem(m_database, flushed.error()));
    m_reporter.report(Result<void>());
    if (groupIds.size() == 1)
        return m_flusher.postpone(groupIds.front(), flushed.error()).and_then(std::bind_front(&Notifier::handOver, this));
    const std::size_t size = isBatchLocked ? 1 : (groupIds.size() + 1) / 2; // each halving would wait for the lock again
    int done = 0;
    for (std::size_t first = 0; first < groupIds.size() && mayGoOn(); first += size) {
        const int ofPart = TRY(flushOrSplit(groupIds.subspan(first, std::min(size, groupIds.size() - first))));
        done += ofPart;
    }
    return done;
}

Result<int> Notifier::handOver(FlushedGroups flushed)
{
    m_deps.metrics.decided.Increment(flushed.decided);
    m_deps.metrics.superseded.Increment(flushed.superseded);
    m_deps.metrics.failedPermanently.Increment(flushed.unsendable);
    for (const auto &[groupId, error, retryIn] : flushed.failures) {
        m_deps.metrics.flushFailures.Increment();
        qCCritical(lcNotify).noquote() << "failed to flush alert group"
                                       << "group" << QString::fromStdString(groupId) << "retry_seconds" << retryIn.count() / 1'000
                                       << "reason" << error.detail;
    }
    m_groups.insert(m_groups.begin(), flushed.remaining.begin(), flushed.remaining.end());
    if (m_mode != NotifyMode::Standby)
        std::ranges::move(flushed.queued, std::back_inserter(m_notifications));
    TRY(send(std::move(flushed.messages)));
    return flushed.groups;
}

/// Removes the notifications for which the sender has a slot from the queue in memory.
std::vector<PendingNotification> Notifier::takeSendable()
{
    m_slots = m_sender.currentSlots();
    const Millis now = m_deps.boot.now();
    std::vector<PendingNotification> sendable, others;
    std::map<OrgId, NotificationConfigPtr> configs;
    const auto hasSlot = [&](const PendingNotification &message) {
        if (!m_slots.isFree({message.orgId, message.integrationUid}, false, now))
            return false;
        if (!configs.contains(message.orgId))
            configs[message.orgId] = m_deps.node.configOf(message.orgId, message.configVersion).value_or(nullptr); // send() reports it
        const NotificationConfigPtr &config = configs[message.orgId];
        const Integration *integration = config ? findIntegration(*config, message.integrationUid).second : nullptr;
        return integration ? takeSlot(message.orgId, *integration) : takeSlot(message.orgId, {.uid = message.integrationUid});
    };
    for (PendingNotification &message : m_notifications)
        (hasSlot(message) ? sendable : others).push_back(std::move(message));
    m_notifications = std::move(others);
    return sendable;
}

/// A notification that the database refuses stays in the queue, where it is shown as overdue.
Result<std::vector<ClaimedNotification>> Notifier::claimOrSplit(const std::vector<PendingNotification> &messages)
{
    auto claimed = m_outbox.claimAll(messages);
    if (claimed || claimed.error().code == ErrorCode::Unavailable)
        return claimed;
    TRY(requireFaultOfItem(m_database, claimed.error()));
    if (messages.size() == 1)
        return std::vector<ClaimedNotification>();
    const auto middle = messages.begin() + std::ssize(messages) / 2;
    auto first = TRY(claimOrSplit({messages.begin(), middle}));
    auto second = TRY(claimOrSplit({middle, messages.end()}));
    std::ranges::move(second, std::back_inserter(first));
    return first;
}

Result<bool> Notifier::claimBatch()
{
    const auto sendable = takeSendable();
    auto claimed = TRY(sendable.empty() ? std::vector<ClaimedNotification>() : claimOrSplit(sendable));
    noteSkipped(m_claimsSkippedSince, claimed.empty() && !sendable.empty());
    if (sendable.empty())
        return false;
    for (const PendingNotification &each : sendable) {
        if (each.state != NotificationState::Queued &&
            std::ranges::count(claimed, each.idempotencyKey, &ClaimedNotification::idempotencyKey) > 0)
            (each.state == NotificationState::Sending ? m_deps.metrics.armedTakeOvers : m_deps.metrics.takeOvers).Increment();
    }
    const bool hasSlotsLeft = claimed.size() < sendable.size();
    TRY(send(std::move(claimed)));
    return hasSlotsLeft && !m_notifications.empty();
}

/// A notification that is not sent here is retried when its claim has expired.
Result<void> Notifier::send(std::vector<ClaimedNotification> messages)
{
    TRY(prepareForJournal(m_database, messages));
    std::vector<NotificationOutlet::Order> orders;
    for (ClaimedNotification &message : messages) {
        message.isInOutage = m_mode != NotifyMode::Normal;
        message.followsOtherSender = message.isInOutage && m_deps.boot.now() < m_followsSenderUntil;
        auto config = m_deps.node.configOf(message.orgId, message.configVersion);
        if (config)
            orders.push_back({std::move(message), *std::move(config)});
        else if (config.error().code == ErrorCode::Unavailable)
            return tl::unexpected(config.error());
        else
            qCCritical(lcNotify).noquote() << "failed to send notification"
                                           << "nkey" << QString::fromStdString(message.idempotencyKey) << "reason" << config.error().detail;
    }
    // Only this counts as a delivery, because peers wait for those, and the statements before it can hang.
    ++m_deps.control.deliveriesInProgress;
    const auto ended = qScopeGuard([this] { --m_deps.control.deliveriesInProgress; });
    if (const NotifyMode mode = m_deps.control.notifyMode(); mode != NotifyMode::Paused && mode != NotifyMode::Standby)
        m_sender.send(orders);
    return {};
}

} // namespace mdash
