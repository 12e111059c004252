#include "features/alerting/outbox/notificationlogstore.h"

#include "base/try.h"
#include "features/alerting/outbox/outboxstore.h"
#include "platform/storage/batchwrite.h"
#include "platform/storage/tabledeclaration.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

const DeclaredTables notificationLogTables{{u"alert_told"_s, Copied::Writable, AlertingUse::Updates}};

Result<NotificationLogStore::ByGroup> NotificationLogStore::ofGroups(const SqlValues &groupIds)
{
    static constexpr Columns columns({"t.group_id",
                                      "t.integration_uid",
                                      "t.seq",
                                      "t.told",
                                      "t.told_at",
                                      "o.nkey",
                                      "o.state",
                                      "o.fence",
                                      "o.amb",
                                      "o.config_version",
                                      "o.decided_at",
                                      "o.tells",
                                      "o.waiting_since",
                                      {"sender", "o.group_id"}});
    ByGroup entries;
    const auto read = [&](const Row &row) {
        const auto timeIn = [&](int column) { return fromEpochMillis(row.integer(column)); };
        NotificationLogEntry logEntry{.integrationUid = row.text(columns["integration_uid"]),
                                      .seq = row.integer(columns["seq"]),
                                      .notified = NotifiedSet::fromBytes(row.bytes(columns["told"])),
                                      .notifiedAt = timeIn(columns["told_at"])};
        if (!row.isNull(columns["nkey"]))
            logEntry.last = LastNotification{
                .idempotencyKey = row.utf8(columns["nkey"]),
                .state = notificationStateOf(row.text(columns["state"])),
                .fence = static_cast<int>(row.integer(columns["fence"])),
                .ambiguousAttempts = static_cast<int>(row.integer(columns["amb"])),
                .configVersion = row.integer(columns["config_version"]),
                .decidedAt = timeIn(columns["decided_at"]),
                .notifiedSet = NotifiedSet::fromBytes(row.bytes(columns["tells"])),
                .waitingSince = timeIn(row.integer(columns["waiting_since"]) > 0 ? columns["waiting_since"] : columns["decided_at"]),
                .isOfOtherGroup = row.utf8(columns["sender"]) != row.utf8(columns["group_id"])};
        entries[row.utf8(columns["group_id"])].push_back(std::move(logEntry));
    };
    TRY(selectByKeys(m_database,
                     columns.select(u"FROM alert_told t LEFT JOIN alert_outbox o ON o.nkey = t.open_nkey"
                                    " WHERE t.group_id IN %1 ORDER BY t.integration_uid"_s),
                     {}, groupIds, read));
    return entries;
}

Result<std::vector<NotificationLogEntry>> NotificationLogStore::of(const std::string &groupId)
{
    ByGroup entries = TRY(ofGroups({SqlValue::text(groupId)}));
    return entries.empty() ? std::vector<NotificationLogEntry>() : std::move(entries.begin()->second);
}

Result<void> NotificationLogStore::writeAll(const std::vector<Change> &changes)
{
    std::vector<ColumnValues> rows;
    rows.reserve(changes.size());
    for (const Change &change : changes) {
        rows.push_back({
            {"group_id", SqlValue::text(change.groupId)},
            {"integration_uid", change.integrationUid},
            {"seq", change.seq},
            {"told", change.notified.bytes()},
            {"told_at", change.notifiedAt},
            {"open_nkey", change.idempotencyKey.empty() ? SqlValue(std::nullopt) : SqlValue::text(change.idempotencyKey)},
        });
    }
    return writeRows(m_database, u"alert_told"_s, {.keyColumns = 2, .updatesExisting = true}, rows);
}

Result<void> NotificationLogStore::write(const std::string &groupId, const QString &integrationUid, qint64 seq, const NotifiedSet &notified,
                                         TimePoint notifiedAt, const std::string &idempotencyKey)
{
    return writeAll({{groupId, integrationUid, seq, notified, notifiedAt, idempotencyKey}});
}

Result<void> NotificationLogStore::move(const std::string &from, const std::string &to, const std::vector<quint64> &instances,
                                        const std::function<bool(const QString &)> &isSkipped)
{
    const auto before = TRY(of(from));
    const auto present = TRY(of(to));
    const auto scheduleOrigin = TRY(m_database.selectOne(u"SELECT grid_from FROM alert_group WHERE group_id = ?"_s, {SqlValue::text(to)},
                                                         [](const Row &row) { return row.integer(0); }));
    for (const NotificationLogEntry &known : before) {
        if (isSkipped && isSkipped(known.integrationUid))
            continue;
        const auto there = std::ranges::find(present, known.integrationUid, &NotificationLogEntry::integrationUid);
        const bool isNew = there == present.end();
        const bool isInDoubt = !isNew && known.isInFlight(); // only a new group can wait for the result
        const NotifiedSet active = isInDoubt ? known.notified.mergeUnconfirmed(known.last->notifiedSet) : known.activeAlerts();
        const auto withMoved = [&](NotifiedSet held) {
            for (const quint64 instance : instances) {
                if (active.has(instance))
                    held.add(instance, active.isConfirmed(instance));
            }
            return held;
        };
        if (!isNew && there->last && !there->isNotified()) { // if that notification is delivered, its set replaces the stored one
            TRY(OutboxStore(m_database).setNotifiedSet(there->last->idempotencyKey, withMoved(there->last->notifiedSet)));
            TRY(write(to, known.integrationUid, there->seq, withMoved(there->notified), there->notifiedAt, there->last->idempotencyKey));
            continue;
        }
        const NotifiedSet previous = isNew ? NotifiedSet() : there->activeAlerts(), notified = withMoved(previous);
        // The new group waits for an in-flight notification, as the old one would have.
        const std::string underWay = isNew && known.isInFlight() ? known.last->idempotencyKey : std::string();
        if (notified == previous && underWay.empty())
            continue;
        const TimePoint notifiedAt = std::max(known.lastNotifiedAt(), isNew ? TimePoint() : there->lastNotifiedAt());
        TRY(write(to, known.integrationUid, isNew ? scheduleOrigin.value_or(0) : there->seq, notified, notifiedAt, underWay));
    }
    return {};
}

Result<void> NotificationLogStore::forget(const std::string &groupId, const std::vector<quint64> &instances)
{
    const auto entries = TRY(of(groupId));
    for (const NotificationLogEntry &entry : entries) {
        const bool isOpen = entry.last && !entry.isNotified();
        const NotifiedSet previous = isOpen ? entry.notified : entry.activeAlerts();
        NotifiedSet notified = previous;
        for (const quint64 instance : instances)
            notified.remove(instance);
        if (notified != previous)
            TRY(write(groupId, entry.integrationUid, entry.seq, notified, entry.lastNotifiedAt(),
                      isOpen ? entry.last->idempotencyKey : std::string()));
    }
    return {};
}

} // namespace mdash
