#include "features/alerting/delivery/notificationrepair.h"

#include "features/alerting/delivery/alertstaterepair.h"
#include "features/alerting/outbox/notificationlogstore.h"
#include "features/alerting/states/storabletext.h"
#include "platform/storage/batchwrite.h"

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash {
namespace {

/// The group's other notifications may be further on in the journal, or in that of another node.
constexpr Millis flushDelayAfterRepair = 5s;
/// An older record, such as after a restore with the database's own tools, may list alerts that have ended. It is not sent again, and its
/// group waits until they have been evaluated.
constexpr Millis recordStaleAfter = 2min, flushDelayAfterStaleRepair = 1min;

} // namespace

Result<qint64> NotificationRepair::number(const QString &sql, const SqlValues &values)
{
    const auto found = TRY(m_database.selectOne(sql, values, [](const Row &row) { return row.integer(0); }));
    return found.value_or(0);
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

Result<void> NotificationRepair::scheduleFlush(Millis delay)
{
    TRY(m_database.execute(u"UPDATE alert_group SET next_flush_at = DBNOW + ?, slot_at = 0 WHERE group_id = ?"_s,
                           {static_cast<qint64>(delay.count()), m_groupId}));
    return {};
}

Result<NotificationRepair::Placement> NotificationRepair::findPlacement()
{
    Placement placement{.seq = m_message.seq};
    bool isSeqTaken = false, hasSuccessor = false;
    TRY(m_database.forEach(u"SELECT seq, decided_at, from_journal FROM alert_outbox WHERE group_id = ? AND integration_uid = ?"
                           " AND nkey <> ? AND (seq >= ? OR decided_at > ?)"_s,
                           {m_groupId, m_message.integrationUid, m_key, m_message.seq, epochMillisOf(m_message.decidedAt)},
                           [&](const Row &row) {
                               placement.position = JournalPosition::Conflicting;
                               isSeqTaken |= row.integer(0) == m_message.seq;
                               hasSuccessor |= row.truth(2) && fromEpochMillis(row.integer(1)) >= m_message.decidedAt;
                           }));
    if (hasSuccessor)
        placement.position = JournalPosition::Earlier;
    if (isSeqTaken) {
        placement.seq = TRY(number(u"SELECT MIN(seq) - 1 FROM alert_outbox WHERE group_id = ? AND integration_uid = ?"_s,
                                   {m_groupId, m_message.integrationUid}));
    }
    return placement;
}

Result<void> NotificationRepair::writeNotification(const Outcome &outcome, qint64 seq, const NotifiedSet &notifiedSet)
{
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
        {"state", QString(nameOf(outcome.state))},
        {"owner", m_record.owner},
        {"fence", m_message.fence},
        {"lease_ms", 0},
        {"lease_until", 0},
        {"attempt", m_message.attempt + 1},
        {"amb", m_message.ambiguousAttempts + (outcome.isAmbiguous && !m_message.isAtMostOnce ? 1 : 0)},
        {"available_at", outcome.retryAt},
        {"decided_at", m_message.decidedAt},
        {"decided_by", m_record.decidedBy},
        {"finished_at", outcome.state == NotificationState::Queued ? SqlValue(std::nullopt) : SqlValue(epochMillisOf(outcome.endedAt))},
        {"last_error", outcome.error},
        {"receiver", m_record.receiver},
        {"title", m_record.title},
        {"firing", m_record.firing},
        {"resolved", m_record.resolved},
        {"in_place_of", m_record.fallbackFor},
        {"grid_from", m_record.scheduleOrigin},
        {"integration_name", m_record.integrationName},
        {"receipt", SqlValue::text(outcome.receipt)},
        {"from_journal", true},
    };
    return writeRows(m_database, u"alert_outbox"_s, {.updatesExisting = true}, {row});
}

Result<void> NotificationRepair::writeAttempt(const DeliveryJournal::Entry &attempt)
{
    const ColumnValues row{
        {"nkey", m_key},
        {"fence", m_message.fence},
        {"attempt", m_message.attempt + 1},
        {"node", m_record.owner},
        {"armed_at", m_message.claimedAt},
        {"ended_at", attempt.endedAt},
        {"outcome", attempt.isConfirmed ? u"delivered"_s : u"unsure"_s},
        {"detail", userText("notifications.restoredFromJournal", u"restored from the node's journal after the database lost commits"_s)},
    };
    return writeRows(m_database, u"alert_attempt"_s, {.keyColumns = 3, .updatesExisting = true}, {row});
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

Result<void> NotificationRepair::updateLog(JournalPosition position)
{
    if (position == JournalPosition::Earlier)
        return {};
    NotificationLogStore log(m_database);
    const auto entries = TRY(log.of(m_message.groupId));
    const auto found = std::ranges::find(entries, m_message.integrationUid, &NotificationLogEntry::integrationUid);
    const NotificationLogEntry stored = found == entries.end() ? NotificationLogEntry() : *found;
    const auto write = [&](const NotifiedSet &notified, TimePoint notifiedAt, const std::string &followedBy) {
        return log.write(m_message.groupId, m_message.integrationUid, std::max(stored.seq, m_message.seq), notified, notifiedAt,
                         followedBy);
    };
    if (position == JournalPosition::Latest) {
        TRY(m_database.execute(u"UPDATE alert_outbox SET state = 'superseded', finished_at = DBNOW WHERE group_id = ?"
                               " AND integration_uid = ? AND seq < ? AND state IN ('queued', 'claimed', 'sending')"_s,
                               {m_groupId, m_message.integrationUid, m_message.seq}));
        return write(m_record.previousSet, m_record.previousAt, m_message.idempotencyKey);
    }
    if (!stored.last || stored.isNotified())
        return write(stored.activeAlerts().mergeUnconfirmed(m_record.notifiedSet), stored.lastNotifiedAt(), {});
    // Once the pending notification is delivered, its set replaces the stored one.
    TRY(m_database.execute(
        u"UPDATE alert_outbox SET tells = ? WHERE nkey = ?"_s,
        {stored.last->notifiedSet.mergeUnconfirmed(m_record.notifiedSet).bytes(), SqlValue::text(stored.last->idempotencyKey)}));
    return write(stored.notified.mergeUnconfirmed(m_record.notifiedSet), stored.notifiedAt, stored.last->idempotencyKey);
}

Result<bool> NotificationRepair::restore(const DeliveryJournal::Entry &attempt)
{
    const qint64 organisations = TRY(number(u"SELECT COUNT(*) FROM org WHERE id = ?"_s, {m_message.orgId}));
    if (organisations == 0)
        return false;
    TRY(lockGroup());
    const qint64 present =
        TRY(number(u"SELECT COUNT(*) FROM alert_outbox WHERE nkey = ? AND (state = 'sent' OR fence >= ?)"_s, {m_key, m_message.fence}));
    if (present > 0)
        return false;
    const Placement placement = TRY(findPlacement());
    const qint64 now = TRY(number(u"SELECT DBNOW"_s, {}));
    const bool isLatest = placement.position == JournalPosition::Latest,
               isStale = fromEpochMillis(now) - attempt.endedAt > recordStaleAfter;
    if (placement.position != JournalPosition::Earlier)
        TRY(scheduleFlush(isLatest && isStale ? flushDelayAfterStaleRepair : flushDelayAfterRepair));
    const NotificationState state = attempt.isConfirmed      ? NotificationState::Sent
                                    : m_message.isAtMostOnce ? NotificationState::Unknown
                                    : isLatest && !isStale   ? NotificationState::Queued
                                                             : NotificationState::Superseded;
    TRY(writeNotification({state, !attempt.isConfirmed, attempt.endedAt, attempt.endedAt, attempt.receipt}, placement.seq,
                          m_record.notifiedSet));
    TRY(writeAttempt(attempt));
    TRY(writeRules());
    TRY(updateLog(placement.position));
    TRY(m_states.restoreMembers(placement.position));
    return true;
}

Result<void> NotificationRepair::mergeIfOvertaken()
{
    const qint64 newer = TRY(number(u"SELECT COUNT(*) FROM alert_outbox WHERE group_id = ? AND integration_uid = ? AND seq > ?"
                                    " AND tells <> ? AND (state IN ('sending', 'sent', 'unknown') OR amb > 0)"_s,
                                    {m_groupId, m_message.integrationUid, m_message.seq, m_record.notifiedSet.bytes()}));
    if (newer == 0)
        return {};
    TRY(lockGroup());
    TRY(scheduleFlush(0ms));
    TRY(updateLog(JournalPosition::Conflicting));
    return m_states.restoreMembers(JournalPosition::Conflicting);
}

Result<bool> repairNotification(Database &database, const JournalRecord &record, const DeliveryJournal::Entry &attempt)
{
    return database.transact([&](Transaction &) { return NotificationRepair(database, record).restore(attempt); });
}

Result<void> reconcileLateDelivery(Database &database, const ClaimedNotification &message)
{
    const auto record = JournalRecord::fromBytes(message.journalRecord);
    if (!record)
        return {};
    return database.transact([&](Transaction &) { return NotificationRepair(database, *record).mergeIfOvertaken(); });
}

} // namespace mdash
