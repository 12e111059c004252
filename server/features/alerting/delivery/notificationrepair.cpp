#include "features/alerting/delivery/notificationrepair.h"

#include "features/alerting/delivery/alertstaterepair.h"
#include "features/alerting/outbox/notificationlogstore.h"
#include "features/alerting/states/storabletext.h"
#include "platform/storage/batchwrite.h"

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash {
namespace {

/// After lost commits, the group's other notifications may be further on in the journal, or in that of another node.
constexpr Millis flushDelayAfterLoss = 5s;
/// An older record, such as after a restore with the database's own tools, may list alerts that have ended. It is not sent again, and its
/// group waits until they have been evaluated.
constexpr Millis recordStaleAfter = 2min, flushDelayAfterStaleRepair = 1min;

/// The steps of a repair, within its transaction.
class NotificationRepair
{
public:
    NotificationRepair(Database &database, const JournalledAttempt &attempt, RepairCause cause)
        : m_database(database), m_attempt(attempt), m_cause(cause)
    {}

    Result<bool> isNeeded();
    Result<bool> run();
    Result<void> mergeIfOvertaken();

private:
    struct Stored
    {
        NotificationState state = NotificationState::Queued;
        qint64 seq = 0, fence = 0;
        QString owner;
        TimePoint deliveredAt{};
        QByteArray notifiedSet;
    };

    Result<qint64> number(const QString &sql, const SqlValues &values);
    Result<void> lockGroup();
    Result<NotificationLogEntry> readLog();
    Result<std::optional<Stored>> readStored();
    Result<void> scheduleFlush(Millis delay);
    Result<JournalPosition> findPosition(const std::optional<Stored> &stored);
    Result<qint64> freeSeq(JournalPosition position, const NotificationLogEntry &log);
    Result<void> writeNotification(qint64 seq, const NotifiedSet &notifiedSet, bool mayRetry);
    [[nodiscard]] bool omitsUnheardAlertOf(const NotificationLogEntry &log) const;
    Result<void> writeAsLatest(const NotificationLogEntry &log, qint64 seq, bool mayRetry);
    Result<void> mergeIntoLog(const NotificationLogEntry &log);
    Result<void> writeRules();
    Result<void> place(const NotificationLogEntry &log, const std::optional<Stored> &stored);
    Result<void> addAttempt();

    Database &m_database;
    const JournalledAttempt &m_attempt;
    const RepairCause m_cause;
    const JournalRecord &m_record = m_attempt.record;
    const DeliveryReport &m_report = m_attempt.report;
    const ClaimedNotification &m_message = m_record.message;
    const SqlValue m_key = SqlValue::text(m_message.idempotencyKey), m_groupId = SqlValue::text(m_message.groupId);
    OutboxStore m_outbox{m_database};
    AlertStateRepair m_states{m_database, m_record};
    TimePoint m_now{};
};

Result<qint64> NotificationRepair::number(const QString &sql, const SqlValues &values)
{
    const auto found = TRY(m_database.selectOne(sql, values, [](const Row &row) { return row.integer(0); }));
    return found.value_or(0);
}

Result<bool> NotificationRepair::isNeeded()
{
    return number(u"SELECT COUNT(*) FROM org WHERE id = ? AND NOT EXISTS (SELECT 1 FROM alert_attempt WHERE nkey = ? AND fence = ?"
                  " AND node = ? AND ended_at >= ? AND outcome NOT IN ('lost', 'abandoned'))"_s,
                  {m_message.orgId, m_key, m_message.fence, m_record.owner, epochMillisOf(m_report.endedAt)})
        .map(anyRow);
}

/// Creates the group if it was lost too.
Result<void> NotificationRepair::lockGroup()
{
    TRY(m_states.lockRules());
    const ColumnValues row{
        {"group_id", m_groupId},
        {"org_id", m_message.orgId},
        {"route_uid", SqlValue::text(m_record.routeUid)},
        {"group_labels", SqlValue::text(m_record.groupLabels)},
        {"grid_from", m_record.scheduleOrigin},
        {"next_flush_at", neverFlushed},
        {"flushes", 0},
        {"last_why", QString()},
        {"own_route", SqlValue::text(m_record.ownRoute)},
    };
    TRY(writeRows(m_database, u"alert_group"_s, {}, {row}));
    TRY(number(u"SELECT 1 FROM alert_group WHERE group_id = ? {forupdate}"_s, {m_groupId}));
    return {};
}

Result<NotificationLogEntry> NotificationRepair::readLog()
{
    const auto entries = TRY(NotificationLogStore(m_database).of(m_message.groupId));
    const auto found = std::ranges::find(entries, m_message.integrationUid, &NotificationLogEntry::integrationUid);
    return found == entries.end() ? NotificationLogEntry() : *found;
}

Result<std::optional<NotificationRepair::Stored>> NotificationRepair::readStored()
{
    return m_database.selectOne(
        u"SELECT state, seq, fence, owner, COALESCE((SELECT MAX(a.ended_at) FROM alert_attempt a WHERE a.nkey = alert_outbox.nkey"
        " AND a.outcome = 'delivered'), 0), tells FROM alert_outbox WHERE nkey = ?"_s,
        {m_key}, [](const Row &row) {
            return Stored{notificationStateOf(row.text(0)), row.integer(1), row.integer(2), row.text(3),
                          fromEpochMillis(row.integer(4)),  row.bytes(5)};
        });
}

/// Without a delay, a flush that is overdue keeps its place in the queue.
Result<void> NotificationRepair::scheduleFlush(Millis delay)
{
    return m_database.defer(u"UPDATE alert_group SET next_flush_at = DBNOW + ?, slot_at = 0 WHERE group_id = ?%1"_s.arg(
                                delay == 0ms ? " AND next_flush_at > DBNOW"_L1 : ""_L1),
                            {static_cast<qint64>(delay.count()), m_groupId});
}

/// The rule for ordering: the attempt is the latest if every other notification that may have arrived had ended before it began. Otherwise
/// it is history only if a later one was delivered whose sender knew of all its alerts, and has therefore resolved those that ended.
/// Sequence numbers cannot decide that, because both sides of a partition or a failover use the same ones.
Result<JournalPosition> NotificationRepair::findPosition(const std::optional<Stored> &stored)
{
    constexpr Millis clockError{250};
    bool isOverlapped = false, isFollowed = false, hasPredecessor = false;
    const bool isSentByOtherSide =
        stored && stored->state == NotificationState::Sent && stored->notifiedSet == m_record.notifiedSet.bytes();
    bool isKnown = m_cause == RepairCause::OutageOnCopy || isSentByOtherSide;
    NotifiedSet unknown = m_record.notifiedSet;
    const auto compare = [&](const Row &row) {
        if (hasPredecessor)
            return;
        // Neither one node nor the shared database lets notifications overlap.
        const Millis margin = row.text(3) == m_record.owner || !m_attempt.isInOutage ? -clockError : clockError;
        const TimePoint began = fromEpochMillis(row.integer(0)), ended = fromEpochMillis(row.integer(1));
        const bool isRenumbered = row.truth(6) && m_cause != RepairCause::LostCommits;
        const bool mayPrecede = m_attempt.isInOutage || isRenumbered ? began < m_message.claimedAt
                                                                     : began <= m_message.claimedAt && row.integer(5) < m_message.seq;
        hasPredecessor = mayPrecede && ended + margin <= m_message.claimedAt;
        // A copy lacks finished notifications, so it takes a retained journal's for new, even while a later one is in flight.
        const bool counts = row.text(4) == "sent"_L1 || m_cause == RepairCause::OutageOnCopy;
        const bool follows = !hasPredecessor && counts && began >= m_report.endedAt + margin;
        isOverlapped |= !hasPredecessor;
        isFollowed |= follows;
        isKnown |= follows && row.truth(6) && m_cause == RepairCause::LostCommits; // it was lost together with this one
        const NotifiedSet notified = NotifiedSet::fromBytes(row.bytes(2));
        for (const auto &[alert, isConfirmed] : notified.entries())
            unknown.remove(alert);
    };
    // finished_at is when the result was stored, which can be after the outage. A node other than the owner may have repeated it.
    TRY(m_database.forEach(
        u"SELECT decided_at, CASE WHEN state IN ('sent', 'unknown') THEN COALESCE((SELECT MAX(a.ended_at) FROM alert_attempt a"
        " WHERE a.nkey = alert_outbox.nkey), finished_at) ELSE decided_at END AS ended_at, tells,"
        " COALESCE((SELECT a.node FROM alert_attempt a WHERE a.nkey = alert_outbox.nkey AND alert_outbox.state = 'sent'"
        " ORDER BY a.ended_at DESC LIMIT 1), owner), state, seq, from_journal"
        " FROM alert_outbox WHERE group_id = ? AND integration_uid = ? AND nkey <> ?"
        " AND (state IN ('claimed', 'sending', 'sent', 'unknown') OR amb > 0) ORDER BY decided_at DESC, seq DESC LIMIT 32"_s,
        {m_groupId, m_message.integrationUid, m_key}, compare));
    if (!isOverlapped)
        return JournalPosition::Latest;
    const bool mayHaveArrived = m_report.result == DeliveryResult::Delivered || m_report.result == DeliveryResult::Ambiguous;
    return !mayHaveArrived || (isFollowed && (isKnown || unknown.isEmpty())) ? JournalPosition::Earlier : JournalPosition::Conflicting;
}

Result<qint64> NotificationRepair::freeSeq(JournalPosition position, const NotificationLogEntry &log)
{
    const QString rows = u" FROM alert_outbox WHERE group_id = ? AND integration_uid = ?"_s;
    if (position != JournalPosition::Latest)
        return number(u"SELECT MIN(seq) - 1"_s + rows, {m_groupId, m_message.integrationUid});
    const qint64 highest = TRY(number(u"SELECT COALESCE(MAX(seq), 0)"_s + rows, {m_groupId, m_message.integrationUid}));
    return std::max({m_message.seq, log.seq + 1, highest + 1});
}

Result<void> NotificationRepair::writeNotification(qint64 seq, const NotifiedSet &notifiedSet, bool mayRetry)
{
    constexpr Millis flushTime{2'000}; // a flush must get the chance to supersede a retry
    NotificationState state = stateAfter({m_message, m_report});
    if (state == NotificationState::Queued && !mayRetry)
        state = NotificationState::Superseded;
    const ColumnValues row{
        {"nkey", m_key},
        {"org_id", m_message.orgId},
        {"group_id", m_groupId},
        {"integration_uid", m_message.integrationUid},
        {"seq", seq},
        {"kind", m_record.kind},
        {"delivery", m_message.isAtMostOnce ? u"amo"_s : u"alo"_s},
        {"config_version", m_message.configVersion},
        {"payload", SqlValue::text(m_message.payload)},
        {"tells", notifiedSet.bytes()},
        {"state", QString(nameOf(state))},
        {"owner", m_record.owner},
        {"fence", m_message.fence},
        {"lease_ms", 0},
        {"lease_until", 0},
        {"attempt", m_message.attempt + 1},
        {"amb", m_message.ambiguousAttempts + (m_report.result == DeliveryResult::Ambiguous && !m_message.isAtMostOnce ? 1 : 0)},
        {"available_at", std::max<TimePoint>(m_now + flushTime, m_report.endedAt + m_report.retryAfter)},
        {"decided_at", m_message.decidedAt},
        {"decided_by", m_record.decidedBy},
        {"finished_at", state == NotificationState::Queued ? SqlValue(std::nullopt) : SqlValue(epochMillisOf(m_report.endedAt))},
        {"last_error", m_report.detail},
        {"receiver", m_record.receiver},
        {"title", m_record.title},
        {"firing", m_record.firing},
        {"resolved", m_record.resolved},
        {"in_place_of", m_record.fallbackFor},
        {"grid_from", m_record.scheduleOrigin},
        {"integration_name", m_record.integrationName},
        {"receipt", SqlValue::text(m_attempt.receipt)},
        {"from_journal", true},
    };
    return m_outbox.insertOrReplace(row);
}

/// Whether the logged notification is the last to list an ended alert as firing, which the receiver has never confirmed. The sender's
/// flush has then marked it as failed, but only attempts are journalled.
bool NotificationRepair::omitsUnheardAlertOf(const NotificationLogEntry &log) const
{
    NotifiedSet ended = log.last->notifiedSet;
    for (const JournalRecord::Member &member : m_record.members) {
        if (member.instance.isFiring())
            ended.remove(instanceHashOf(member.instance));
    }
    return std::ranges::any_of(ended.entries(), [&](const auto &entry) {
        const auto &[alert, isListed] = entry;
        return isListed && !log.notified.isConfirmed(alert) && !m_record.previousSet.isConfirmed(alert) &&
               !m_record.notifiedSet.isConfirmed(alert);
    });
}

/// The receiver may still hold alerts of which the sender did not know.
Result<void> NotificationRepair::writeAsLatest(const NotificationLogEntry &log, qint64 seq, bool mayRetry)
{
    const bool isLogged = log.last && log.last->idempotencyKey == m_message.idempotencyKey;
    // A sender that used the shared database knew of all earlier notifications, even if they are restored later.
    const NotifiedSet before = m_cause == RepairCause::LostCommits ? m_record.previousSet
                               : isLogged                          ? log.notified
                               : log.last && log.isInFlight()      ? log.notified.mergeUnconfirmed(log.last->notifiedSet)
                                                                   : log.activeAlerts();
    NotifiedSet after = m_record.notifiedSet;
    for (const auto &[alert, isConfirmed] : before.entries()) {
        if (!after.has(alert) && !m_record.previousSet.has(alert))
            after.add(alert, false);
    }
    if (log.last && !isLogged && omitsUnheardAlertOf(log))
        TRY(m_outbox.cancelLapsed({SqlValue::text(log.last->idempotencyKey)}));
    TRY(m_outbox.supersedePending(m_message.groupId, m_message.integrationUid));
    TRY(writeNotification(seq, after, mayRetry));
    return NotificationLogStore(m_database)
        .write(m_message.groupId, m_message.integrationUid, std::max(log.seq, seq), before,
               std::max(m_record.previousAt, isLogged ? log.notifiedAt : log.lastNotifiedAt()), m_message.idempotencyKey);
}

/// The receiver may hold the attempt's set or the logged one.
Result<void> NotificationRepair::mergeIntoLog(const NotificationLogEntry &log)
{
    const auto write = [&](const NotifiedSet &notified, TimePoint notifiedAt, const std::string &followedBy) {
        return NotificationLogStore(m_database)
            .write(m_message.groupId, m_message.integrationUid, std::max(log.seq, m_message.seq),
                   notified.mergeUnconfirmed(m_record.notifiedSet), notifiedAt, followedBy);
    };
    if (!log.last || log.isNotified())
        return write(log.activeAlerts(), log.lastNotifiedAt(), {});
    // Once the pending notification is delivered, its set replaces the stored one.
    TRY(m_outbox.setNotifiedSet(log.last->idempotencyKey, log.last->notifiedSet.mergeUnconfirmed(m_record.notifiedSet)));
    return write(log.notified, log.notifiedAt, log.last->idempotencyKey);
}

Result<void> NotificationRepair::writeRules()
{
    constexpr qsizetype maxRuleTitle = 190;
    std::map<QString, QString> titles;
    for (const JournalRecord::Member &member : m_record.members)
        titles.try_emplace(member.instance.ruleUid, alertNameOf(member.instance.labels).left(maxRuleTitle));
    std::vector<ColumnValues> rows;
    for (const QString &uid : m_record.ruleUids) {
        const SqlValue title = SqlValue::text(storableText(titles[uid].toStdString()));
        rows.push_back({{"nkey", m_key}, {"rule_uid", uid}, {"org_id", m_message.orgId}, {"rule_title", title}});
    }
    return writeRows(m_database, u"alert_message_rule"_s, {.keyColumns = 2}, rows);
}

Result<void> NotificationRepair::place(const NotificationLogEntry &log, const std::optional<Stored> &stored)
{
    const JournalPosition position = TRY(findPosition(stored));
    const qint64 seq = TRY(stored ? stored->seq : freeSeq(position, log));
    const bool isLoss = m_cause == RepairCause::LostCommits;
    const bool isStale = isLoss && position == JournalPosition::Latest && m_now - m_report.endedAt > recordStaleAfter;
    TRY(position == JournalPosition::Latest ? writeAsLatest(log, seq, !isStale) : writeNotification(seq, m_record.notifiedSet, false));
    TRY(writeRules());
    if (position == JournalPosition::Earlier) { // a later flush must not arrive at the same key
        TRY(m_database.defer(u"UPDATE alert_told SET seq = ? WHERE group_id = ? AND integration_uid = ? AND seq < ?"_s,
                             {m_message.seq, m_groupId, m_message.integrationUid, m_message.seq}));
        return isLoss ? m_states.restoreMembers(position) : Result<void>();
    }
    if (position == JournalPosition::Conflicting) {
        const NotificationLogEntry current = TRY(readLog());
        TRY(mergeIntoLog(current));
    }
    TRY(scheduleFlush(isStale ? flushDelayAfterStaleRepair : isLoss ? flushDelayAfterLoss : 0ms));
    return m_states.restoreMembers(position);
}

/// Two sides of a partition can make the same attempt at the same notification. The log shows both.
Result<void> NotificationRepair::addAttempt()
{
    TRY(m_database.execute(u"DELETE FROM alert_attempt WHERE nkey = ? AND fence = ? AND node = ?"_s,
                           {m_key, m_message.fence, m_record.owner}));
    const qint64 next =
        TRY(number(u"SELECT COALESCE(MAX(attempt) + 1, 0) FROM alert_attempt WHERE nkey = ? AND fence = ?"_s, {m_key, m_message.fence}));
    const ClaimedNotification message{.idempotencyKey = m_message.idempotencyKey,
                                      .fence = m_message.fence,
                                      .attempt = std::max(m_message.attempt, static_cast<int>(next) - (m_report.armedAt ? 1 : 0))};
    DeliveryReport report = m_report;
    if (m_cause == RepairCause::LostCommits)
        report.detail =
            userText("notifications.restoredFromJournal", u"restored from the node's journal after the database lost commits"_s);
    return insertRows(m_database, u"alert_attempt"_s, {finishedAttemptRow({message, report}, m_record.owner, true)});
}

Result<bool> NotificationRepair::run()
{
    const bool isLoss = m_cause == RepairCause::LostCommits;
    if (!isLoss)
        TRY(m_states.keepEvaluatedStates());
    TRY(lockGroup());
    const bool isStillNeeded = TRY(isNeeded());
    const NotificationLogEntry log = TRY(readLog());
    const auto stored = TRY(readStored());
    const bool isOlderThanCopy = !isLoss && !m_attempt.isInOutage && !stored && log.seq >= m_message.seq;
    if (!isStillNeeded || isOlderThanCopy)
        return false;
    m_now = TRY(number(u"SELECT DBNOW"_s, {}).map([](qint64 now) { return fromEpochMillis(now); }));
    const bool isLast = log.last && log.last->idempotencyKey == m_message.idempotencyKey;
    // The other side of a partition may have delivered the same notification again after a newer one.
    const bool isDelivered = m_report.result == DeliveryResult::Delivered;
    const bool isStoredAttempt = stored && stored->owner == m_record.owner && stored->fence == m_message.fence;
    const bool isDeliveredAgain = stored && isDelivered && !isLast && !isStoredAttempt && m_report.endedAt > stored->deliveredAt;
    const bool isPlaced =
        !stored || (stored->state == NotificationState::Sent ? isDeliveredAgain : isDelivered || stored->fence <= m_message.fence);
    if (isPlaced)
        TRY(place(log, stored));
    TRY(addAttempt());
    return isPlaced;
}

Result<void> NotificationRepair::mergeIfOvertaken()
{
    const qint64 newer = TRY(
        number(u"SELECT COUNT(*) FROM alert_outbox WHERE group_id = ? AND integration_uid = ? AND seq > ?"
               " AND tells <> ? AND decided_at <= ? AND (state IN ('sending', 'sent', 'unknown') OR amb > 0)"_s,
               {m_groupId, m_message.integrationUid, m_message.seq, m_record.notifiedSet.bytes(), epochMillisOf(m_report.endedAt + 1s)}));
    if (newer == 0)
        return {};
    TRY(lockGroup());
    TRY(scheduleFlush(0ms));
    const NotificationLogEntry log = TRY(readLog());
    TRY(mergeIntoLog(log));
    return m_states.restoreMembers(JournalPosition::Conflicting);
}

} // namespace

Result<bool> repairNotification(Database &database, const JournalledAttempt &attempt, RepairCause cause)
{
    const bool isNeeded = TRY(NotificationRepair(database, attempt, cause).isNeeded());
    return isNeeded ? database.transact([&](Transaction &) { return NotificationRepair(database, attempt, cause).run(); }) : false;
}

Result<void> reconcileLateDelivery(Database &database, const ClaimedNotification &message, TimePoint endedAt)
{
    auto record = JournalRecord::fromBytes(message.journalRecord);
    if (!record)
        return {};
    const JournalledAttempt attempt{*std::move(record), {.endedAt = endedAt}};
    return database.transact(
        [&](Transaction &) { return NotificationRepair(database, attempt, RepairCause::LostCommits).mergeIfOvertaken(); });
}

} // namespace mdash
