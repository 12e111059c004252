#include "features/outage/journal/deliveryimport.h"

#include "base/try.h"
#include "features/alerting/delivery/notificationrepair.h"
#include "features/alerting/outbox/notificationlogstore.h"
#include "platform/storage/batchwrite.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

/// Unlike a repair after lost commits, it orders notifications by time, because two sides of a partition use the same sequence numbers.
class DeliveryImport : private NotificationRepair
{
public:
    DeliveryImport(Database &database, const DeliveryEntry &delivery, bool isOnCopy)
        : NotificationRepair(database, delivery.record), m_delivery(delivery), m_isOnCopy(isOnCopy)
    {}

    Result<bool> isNeeded();
    Result<void> run();

private:
    struct Stored
    {
        NotificationState state = NotificationState::Queued;
        qint64 seq = 0, fence = 0;
    };

    Result<NotificationLogEntry> readLog();
    Result<JournalPosition> findPosition();
    Result<qint64> freeSeq(JournalPosition position, const NotificationLogEntry &log);
    Result<void> writeAsLatest(const NotificationLogEntry &log, qint64 seq);
    Result<void> place(const NotificationLogEntry &log, const std::optional<Stored> &stored);
    Result<void> addAttempt();
    [[nodiscard]] Outcome outcome(bool mayRetry) const;

    const DeliveryEntry &m_delivery;
    const bool m_isOnCopy;
    TimePoint m_now{};
};

Result<bool> DeliveryImport::isNeeded()
{
    return number(u"SELECT COUNT(*) FROM org WHERE id = ? AND NOT EXISTS (SELECT 1 FROM alert_attempt WHERE nkey = ? AND fence = ?"
                  " AND node = ? AND ended_at >= ? AND outcome NOT IN ('lost', 'abandoned'))"_s,
                  {m_message.orgId, m_key, m_message.fence, m_record.owner, epochMillisOf(m_delivery.report.endedAt)})
        .map(anyRow);
}

Result<NotificationLogEntry> DeliveryImport::readLog()
{
    const auto entries = TRY(NotificationLogStore(m_database).of(m_message.groupId));
    const auto found = std::ranges::find(entries, m_message.integrationUid, &NotificationLogEntry::integrationUid);
    return found == entries.end() ? NotificationLogEntry() : *found;
}

/// A later notification makes this one history only if its side knew of all these alerts, and therefore resolves them.
Result<JournalPosition> DeliveryImport::findPosition()
{
    constexpr Millis clockError{250};
    bool isOverlapped = false, isFollowed = false, hasPredecessor = false;
    NotifiedSet unknown = m_record.notifiedSet;
    const auto compare = [&](const Row &row) {
        if (hasPredecessor)
            return;
        // One node's notifications never overlap.
        const Millis margin = row.text(3) == m_record.owner ? -clockError : clockError;
        const TimePoint began = fromEpochMillis(row.integer(0)), ended = fromEpochMillis(row.integer(1));
        hasPredecessor = began < m_message.claimedAt && ended + margin <= m_message.claimedAt;
        isOverlapped |= !hasPredecessor;
        isFollowed |= !hasPredecessor && row.text(4) == "sent"_L1 && began >= m_delivery.report.endedAt + margin;
        const NotifiedSet notified = NotifiedSet::fromBytes(row.bytes(2));
        for (const auto &[alert, isConfirmed] : notified.entries())
            unknown.remove(alert);
    };
    // finished_at is when the result was stored, which can be after the outage.
    TRY(m_database.forEach(
        u"SELECT decided_at, CASE WHEN state IN ('sent', 'unknown') THEN COALESCE((SELECT MAX(a.ended_at) FROM alert_attempt a"
        " WHERE a.nkey = alert_outbox.nkey), finished_at) ELSE decided_at END AS ended_at, tells, owner, state FROM alert_outbox"
        " WHERE group_id = ? AND integration_uid = ? AND nkey <> ? AND (state IN ('claimed', 'sending', 'sent', 'unknown') OR amb > 0)"
        " ORDER BY decided_at DESC LIMIT 32"_s,
        {m_groupId, m_message.integrationUid, m_key}, compare));
    if (!isOverlapped)
        return JournalPosition::Latest;
    const bool isHistory = !m_delivery.mayHaveArrived() || (isFollowed && (unknown.isEmpty() || m_isOnCopy));
    return isHistory ? JournalPosition::Earlier : JournalPosition::Conflicting;
}

Result<qint64> DeliveryImport::freeSeq(JournalPosition position, const NotificationLogEntry &log)
{
    const QString rows = u" FROM alert_outbox WHERE group_id = ? AND integration_uid = ?"_s;
    if (position != JournalPosition::Latest)
        return number(u"SELECT MIN(seq) - 1"_s + rows, {m_groupId, m_message.integrationUid});
    const qint64 highest = TRY(number(u"SELECT COALESCE(MAX(seq), 0)"_s + rows, {m_groupId, m_message.integrationUid}));
    return std::max({m_message.seq, log.seq + 1, highest + 1});
}

NotificationRepair::Outcome DeliveryImport::outcome(bool mayRetry) const
{
    constexpr Millis flushTime{2'000}; // a flush must get the chance to supersede it
    const DeliveryReport &report = m_delivery.report;
    const NotificationState state = stateAfter(m_delivery.attempt());
    return {.state = state == NotificationState::Queued && !mayRetry ? NotificationState::Superseded : state,
            .isAmbiguous = report.result == DeliveryResult::Ambiguous,
            .endedAt = report.endedAt,
            .retryAt = std::max(m_now + flushTime, report.endedAt + report.retryAfter),
            .receipt = m_delivery.receipt,
            .error = report.detail};
}

/// The receiver may still hold alerts of which the sender did not know.
Result<void> DeliveryImport::writeAsLatest(const NotificationLogEntry &log, qint64 seq)
{
    const bool isLogged = log.last && log.last->idempotencyKey == m_message.idempotencyKey;
    const NotifiedSet before = isLogged                       ? log.notified
                               : log.last && log.isInFlight() ? log.notified.mergeUnconfirmed(log.last->notifiedSet)
                                                              : log.activeAlerts();
    NotifiedSet after = m_record.notifiedSet;
    for (const auto &[alert, isConfirmed] : before.entries()) {
        if (!after.has(alert) && !m_record.previousSet.has(alert))
            after.add(alert, false);
    }
    TRY(m_database.execute(u"UPDATE alert_outbox SET state = 'superseded', finished_at = DBNOW WHERE group_id = ? AND integration_uid = ?"
                           " AND state IN ('queued', 'claimed', 'sending')"_s,
                           {m_groupId, m_message.integrationUid}));
    TRY(writeNotification(outcome(true), seq, after));
    return NotificationLogStore(m_database)
        .write(m_message.groupId, m_message.integrationUid, std::max(log.seq, seq), before,
               isLogged ? log.notifiedAt : log.lastNotifiedAt(), m_message.idempotencyKey);
}

Result<void> DeliveryImport::place(const NotificationLogEntry &log, const std::optional<Stored> &stored)
{
    const JournalPosition position = TRY(findPosition());
    const qint64 seq = TRY(stored ? stored->seq : freeSeq(position, log));
    if (position == JournalPosition::Latest) {
        TRY(writeAsLatest(log, seq));
    } else {
        TRY(writeNotification(outcome(false), seq, m_record.notifiedSet));
        TRY(updateLog(position));
        // A later flush must not arrive at the same key.
        TRY(m_database.execute(u"UPDATE alert_told SET seq = ? WHERE group_id = ? AND integration_uid = ? AND seq < ?"_s,
                               {m_message.seq, m_groupId, m_message.integrationUid, m_message.seq}));
    }
    TRY(writeRules());
    if (position == JournalPosition::Earlier)
        return {};
    TRY(m_database.execute(u"UPDATE alert_group SET next_flush_at = DBNOW, slot_at = 0 WHERE group_id = ? AND next_flush_at > DBNOW"_s,
                           {m_groupId}));
    return m_states.restoreMembers(position);
}

/// Two sides of a partition can make the same attempt at the same notification. The log shows both.
Result<void> DeliveryImport::addAttempt()
{
    TRY(m_database.execute(u"DELETE FROM alert_attempt WHERE nkey = ? AND fence = ? AND node = ?"_s,
                           {m_key, m_message.fence, m_record.owner}));
    const qint64 next =
        TRY(number(u"SELECT COALESCE(MAX(attempt) + 1, 0) FROM alert_attempt WHERE nkey = ? AND fence = ?"_s, {m_key, m_message.fence}));
    const ClaimedNotification message{.idempotencyKey = m_message.idempotencyKey,
                                      .fence = m_message.fence,
                                      .attempt = std::max(m_message.attempt, static_cast<int>(next) - (m_delivery.report.armedAt ? 1 : 0))};
    return insertRows(m_database, u"alert_attempt"_s, {finishedAttemptRow({message, m_delivery.report}, m_record.owner, true)});
}

Result<void> DeliveryImport::run()
{
    TRY(m_states.keepEvaluatedStates());
    TRY(lockGroup());
    const bool isStillNeeded = TRY(isNeeded());
    const NotificationLogEntry log = TRY(readLog());
    const auto stored =
        TRY(m_database.selectOne(u"SELECT state, seq, fence FROM alert_outbox WHERE nkey = ?"_s, {m_key},
                                 [](const Row &row) { return Stored{notificationStateOf(row.text(0)), row.integer(1), row.integer(2)}; }));
    const bool isOlderThanCopy = !m_delivery.isInOutage && !stored && log.seq >= m_message.seq;
    if (!isStillNeeded || isOlderThanCopy)
        return {};
    m_now = TRY(number(u"SELECT DBNOW"_s, {}).map([](qint64 now) { return fromEpochMillis(now); }));
    const bool isLast = log.last && log.last->idempotencyKey == m_message.idempotencyKey;
    // The other side of a partition may have delivered the same notification again after a newer one.
    const bool isDelivered = m_delivery.report.result == DeliveryResult::Delivered;
    if (!stored || (stored->state == NotificationState::Sent ? isDelivered && !isLast : isDelivered || stored->fence <= m_message.fence))
        TRY(place(log, stored));
    return addAttempt();
}

} // namespace

Result<void> importDelivery(Database &database, const DeliveryEntry &delivery, bool isOnCopy)
{
    const bool isNeeded = TRY(DeliveryImport(database, delivery, isOnCopy).isNeeded());
    return isNeeded ? database.transact([&](Transaction &) { return DeliveryImport(database, delivery, isOnCopy).run(); }) : Result<void>();
}

} // namespace mdash
