#include "features/alerting/outbox/outboxstore.h"

#include "base/try.h"
#include "platform/storage/columns.h"
#include "platform/storage/dialect.h"

#include <QRandomGenerator>

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash {
namespace {

constexpr Millis retryDeadline = 24h;

QString placeholders(qsizetype count)
{
    return QStringList(count, u"?"_s).join(u',');
}

QString nodeOf(const QString &owner)
{
    return owner.section(u'/', 0, 0);
}

QLatin1StringView nameOf(const DeliveryReport &report)
{
    switch (report.result) {
    case DeliveryResult::Delivered: return "delivered"_L1;
    case DeliveryResult::NotDelivered: return "failed"_L1;
    case DeliveryResult::Rejected: return "rejected"_L1;
    case DeliveryResult::Ambiguous: break;
    }
    return "unsure"_L1;
}

} // namespace

Millis deliveryBackoff(int attempts)
{
    constexpr int maxDoublings = 6;
    const auto wait = std::min<Millis>(1'000ms * (1 << std::clamp(attempts - 1, 0, maxDoublings)), 60'000ms);
    return wait * QRandomGenerator::global()->bounded(80, 121) / 100;
}

Result<std::vector<PendingNotification>> OutboxStore::find(const QString &where, const SqlValues &values)
{
    static constexpr Columns columns({"nkey", "integration_uid", "state", "owner", "fence", "attempt", "delivery"});
    return m_database.select(columns.select(u"FROM %1 WHERE %2 ORDER BY decided_at LIMIT %3"_s).arg(m_messages, where).arg(maxFound),
                             values, [](const Row &row) {
                                 return PendingNotification{.idempotencyKey = row.utf8(columns["nkey"]),
                                                            .integrationUid = row.text(columns["integration_uid"]),
                                                            .state = notificationStateOf(row.text(columns["state"])),
                                                            .owner = row.text(columns["owner"]),
                                                            .fence = static_cast<int>(row.integer(columns["fence"])),
                                                            .attempt = static_cast<int>(row.integer(columns["attempt"])),
                                                            .isAtMostOnce = row.text(columns["delivery"]) == "amo"_L1};
                             });
}

Result<std::vector<PendingNotification>> OutboxStore::findDue(const QStringList &busyIntegrations, bool mayTakeOver)
{
    QString where = u"(state = 'queued' AND available_at <= SCANNOW)"_s;
    if (mayTakeOver)
        where = u"(%1 OR (state IN ('claimed', 'sending') AND lease_until < SCANNOW))"_s.arg(where);
    if (!busyIntegrations.isEmpty())
        where += u" AND integration_uid NOT IN (%1)"_s.arg(placeholders(busyIntegrations.size()));
    return find(where, {busyIntegrations.begin(), busyIntegrations.end()});
}

Result<std::vector<PendingNotification>> OutboxStore::findOfPreviousIncarnations()
{
    return find(u"state IN ('claimed', 'sending') AND owner LIKE ? AND owner <> ?"_s, {nodeOf(m_owner) + u"/%"_s, m_owner});
}

Result<void> OutboxStore::writeLostAttempt(const PendingNotification &message)
{
    const bool mayHaveArrived = message.state == NotificationState::Sending;
    const ColumnValues row{
        {"nkey", SqlValue::text(message.idempotencyKey)},
        {"fence", message.fence},
        {"attempt", message.attempt},
        {"node", message.owner},
        {"armed_at", 0},
        {"ended_at", SqlExpression("DBNOW")},
        {"outcome", mayHaveArrived ? u"lost"_s : u"abandoned"_s},
        {"detail", mayHaveArrived ? userText("notifications.nodeLostDuringDelivery",
                                             u"the node stopped, hung or lost its database connection during delivery"_s)
                                  : userText("notifications.nodeLostBeforeDelivery",
                                             u"the node stopped, hung or lost its database connection before delivery"_s)},
    };
    TRY(m_database.execute(row.insertInto(m_attempts) + u" {ifabsent nkey}"_s, row.values()));
    return {};
}

Result<std::optional<ClaimedNotification>> OutboxStore::claim(const PendingNotification &message)
{
    // Claimed by a previous incarnation of this node, which must have stopped, because only one process can lock the data directory.
    const bool isOwned = message.owner != m_owner && nodeOf(message.owner) == nodeOf(m_owner);
    const SqlValue previous = isOwned ? SqlValue(message.owner) : SqlValue(u"-"_s);
    const SqlValues which{SqlValue::text(message.idempotencyKey), message.fence};
    if (message.state == NotificationState::Sending && message.isAtMostOnce) {
        return m_database.transact([&](Transaction &) -> Result<std::optional<ClaimedNotification>> {
            const auto ended = TRY(m_database.execute(
                u"UPDATE %1 SET state = 'unknown', finished_at = DBNOW, last_error = ? WHERE nkey = ?"
                " AND fence = ? AND state = 'sending' AND delivery = 'amo' AND (lease_until < DBNOW OR owner = ?)"_s.arg(m_messages),
                {userText("notifications.notRetriedAtMostOnce", u"delivery status unknown; not retried (at_most_once)"_s), which[0],
                 which[1], previous}));
            if (ended > 0)
                TRY(writeLostAttempt(message));
            return std::optional<ClaimedNotification>();
        });
    }
    return m_database.transact([&](Transaction &) -> Result<std::optional<ClaimedNotification>> {
        // amb comes first, because MySQL assigns from left to right.
        const auto taken =
            TRY(m_database.execute(u"UPDATE %1 SET amb = amb + (CASE WHEN state = 'sending' THEN 1 ELSE 0 END), fence = fence + 1,"
                                   " owner = ?, state = 'claimed', lease_until = DBNOW + ? WHERE nkey = ? AND fence = ?"
                                   " AND ((state = 'queued' AND available_at <= DBNOW)"
                                   " OR (state = 'claimed' AND (lease_until < DBNOW OR owner = ?))"
                                   " OR (state = 'sending' AND delivery = 'alo' AND (lease_until < DBNOW OR owner = ?)))"_s.arg(m_messages),
                                   {m_owner, static_cast<qint64>(claimDuration.count()), which[0], which[1], previous, previous}));
        if (taken == 0)
            return std::nullopt;
        if (message.state != NotificationState::Queued)
            TRY(writeLostAttempt(message));
        static constexpr Columns columns(
            {"org_id",
             "group_id",
             "seq",
             "payload",
             "fence",
             "attempt",
             "amb",
             "decided_at",
             {"now", "DBNOW"},
             {"config_version", "(SELECT MAX(version) FROM alert_config WHERE alert_config.org_id = %1.org_id)"}});
        return m_database.selectOne(columns.select(u"FROM %1 WHERE nkey = ?"_s).arg(m_messages), {which[0]}, [&](const Row &row) {
            return ClaimedNotification{.idempotencyKey = message.idempotencyKey,
                                       .orgId = row.id<OrgId>(columns["org_id"]),
                                       .groupId = row.utf8(columns["group_id"]),
                                       .integrationUid = message.integrationUid,
                                       .seq = row.integer(columns["seq"]),
                                       .isAtMostOnce = message.isAtMostOnce,
                                       .payload = row.utf8(columns["payload"]),
                                       .fence = static_cast<int>(row.integer(columns["fence"])),
                                       .attempt = static_cast<int>(row.integer(columns["attempt"])),
                                       .ambiguousAttempts = static_cast<int>(row.integer(columns["amb"])),
                                       .decidedAt = fromEpochMillis(row.integer(columns["decided_at"])),
                                       .claimedAt = fromEpochMillis(row.integer(columns["now"])),
                                       .configVersion = row.integer(columns["config_version"])};
        });
    });
}

Result<bool> OutboxStore::renew(const ClaimedNotification &message, Millis lease)
{
    return m_database
        .execute(
            u"UPDATE %1 SET lease_until = DBNOW + ? WHERE nkey = ? AND owner = ? AND fence = ? AND state = 'claimed'"_s.arg(m_messages),
            {static_cast<qint64>(lease.count()), SqlValue::text(message.idempotencyKey), m_owner, message.fence})
        .map(anyRow);
}

Result<bool> OutboxStore::arm(const ClaimedNotification &message, Millis lease)
{
    const auto time = static_cast<qint64>(lease.count());
    return m_database
        .execute(u"UPDATE %1 SET state = 'sending', attempt = attempt + 1, lease_ms = ?, lease_until = DBNOW + ?"
                 " WHERE nkey = ? AND owner = ? AND fence = ? AND state = 'claimed' AND lease_until > DBNOW"_s.arg(m_messages),
                 {time, time, SqlValue::text(message.idempotencyKey), m_owner, message.fence})
        .map(anyRow);
}

Result<bool> OutboxStore::update(const ClaimedNotification &message, const DeliveryReport &report)
{
    const QString ours = u" WHERE nkey = ? AND owner = ? AND fence = ? AND state IN (%1)"_s;
    SqlValues values{report.detail, SqlValue::text(message.idempotencyKey), m_owner, message.fence};
    const auto run = [&](const QString &change, const QString &states) {
        return m_database.execute(u"UPDATE %1 SET "_s.arg(m_messages) + change + ours.arg(states), values).map(anyRow);
    };
    const QString underWay = u"'claimed', 'sending'"_s;
    if (report.result == DeliveryResult::Delivered)
        return run(u"state = 'sent', finished_at = DBNOW, last_error = ?"_s, underWay + u", 'unknown'"_s);
    if (report.result == DeliveryResult::Ambiguous && message.isAtMostOnce)
        return run(u"state = 'unknown', finished_at = DBNOW, last_error = ?"_s, underWay);
    const bool isOver = message.claimedAt - message.decidedAt > retryDeadline;
    const QString ambiguousIncrement = report.result == DeliveryResult::Ambiguous ? u"amb = amb + 1, "_s : QString();
    if (report.result == DeliveryResult::Rejected || isOver)
        return run(ambiguousIncrement + u"state = 'dead', finished_at = DBNOW, last_error = ?"_s, underWay);
    values.insert(values.begin() + 1, static_cast<qint64>(std::max(report.retryAfter, deliveryBackoff(message.fence)).count()));
    return run(ambiguousIncrement + u"state = 'queued', last_error = ?, available_at = DBNOW + ?"_s, underWay);
}

Result<bool> OutboxStore::finish(const ClaimedNotification &message, const DeliveryReport &report)
{
    return m_database.transact([&](Transaction &) -> Result<bool> {
        const auto counted = TRY(update(message, report));
        const int attempt = message.attempt + (report.armedAt ? 1 : 0);
        const QString detail = counted || report.result != DeliveryResult::Delivered
                                   ? report.detail
                                   : userText("notifications.deliveredAfterTakeover", u"delivered after another node had taken over"_s);
        // A node that took over the notification has already recorded this attempt as lost.
        const ColumnValues row{
            {"nkey", SqlValue::text(message.idempotencyKey)},
            {"fence", message.fence},
            {"attempt", attempt},
            {"node", m_owner},
            {"armed_at", report.armedAt.value_or(TimePoint())},
            {"ended_at", report.endedAt},
            {"outcome", QString(nameOf(report))},
            {"detail", detail},
            {"reason", report.reason},
        };
        TRY(m_database.execute(row.upsertInto(m_database.dialect(), m_attempts, {.keyColumns = 3, .updatesExisting = true}), row.values()));
        return counted;
    });
}

Result<bool> OutboxStore::finishDelivered(const std::string &idempotencyKey, int fence)
{
    return m_database
        .execute(u"UPDATE %1 SET state = 'sent', finished_at = DBNOW, last_error = '' WHERE nkey = ? AND fence = ? AND owner LIKE ?"
                 " AND state IN ('sending', 'unknown')"_s.arg(m_messages),
                 {SqlValue::text(idempotencyKey), fence, nodeOf(m_owner) + u"/%"_s})
        .map(anyRow);
}

} // namespace mdash
