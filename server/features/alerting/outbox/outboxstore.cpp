#include "features/alerting/outbox/outboxstore.h"

#include "base/try.h"
#include "features/alerting/outbox/queuesql.h"
#include "platform/storage/backoff.h"
#include "platform/storage/batchwrite.h"
#include "platform/storage/lockedrows.h"
#include "platform/storage/tabledeclaration.h"

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash {

const DeclaredTables outboxTables{
    {.name = u"alert_outbox"_s,
     .copied = Copied::Writable,
     .alerting = AlertingUse::Inserts,
     .unhashed = {u"payload"_s},
     .rows = u"JOIN (SELECT DISTINCT COALESCE(w.open_nkey, (SELECT o.nkey FROM alert_outbox o WHERE o.group_id = w.group_id"
             " AND o.integration_uid = w.integration_uid ORDER BY o.seq DESC LIMIT 1)) AS latest FROM alert_told w) l"
             " ON l.latest = t.nkey"_s},
    {u"alert_attempt"_s, Copied::Empty, AlertingUse::Inserts},
    {u"alert_message_rule"_s, Copied::Empty, AlertingUse::Inserts},
};

namespace {

constexpr Millis retryDeadline = 24h;
const QString isInFlightSql = u"state IN ('claimed', 'sending')"_s;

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

ColumnValues lostAttemptRow(const ClaimedNotification &message, const QString &owner, bool mayHaveArrived)
{
    return {
        {"nkey", SqlValue::text(message.idempotencyKey)},
        {"fence", message.fence},
        {"attempt", message.attempt},
        {"node", owner},
        {"armed_at", 0},
        {"ended_at", message.claimedAt},
        {"outcome", mayHaveArrived ? u"lost"_s : u"abandoned"_s},
        {"detail", mayHaveArrived ? userText("notifications.nodeLostDuringDelivery",
                                             u"the node stopped, hung or lost its database connection during delivery"_s)
                                  : userText("notifications.nodeLostBeforeDelivery",
                                             u"the node stopped, hung or lost its database connection before delivery"_s)},
    };
}

bool isAnyOwned(const OutboxStore::Owned &owned)
{
    return !owned.empty();
}

} // namespace

/// A locked row as it was before the claim.
struct OutboxStore::Claimable
{
    ClaimedNotification message;
    NotificationState state = NotificationState::Queued;
    QString owner;
};

ColumnValues finishedAttemptRow(const FinishedAttempt &attempt, const QString &owner, bool isOwned)
{
    const DeliveryReport &report = attempt.report;
    return {
        {"nkey", SqlValue::text(attempt.message.idempotencyKey)},
        {"fence", attempt.message.fence},
        {"attempt", attempt.message.attempt + (report.armedAt ? 1 : 0)},
        {"node", owner},
        {"armed_at", report.armedAt.value_or(TimePoint())},
        {"ended_at", report.endedAt},
        {"outcome", QString(nameOf(report))},
        {"detail", isOwned || report.result != DeliveryResult::Delivered
                       ? report.detail
                       : userText("notifications.deliveredAfterTakeover", u"delivered after another node had taken over"_s)},
        {"reason", report.reason},
    };
}

NotificationState stateAfter(const FinishedAttempt &attempt)
{
    const DeliveryResult result = attempt.report.result;
    if (result == DeliveryResult::Delivered)
        return NotificationState::Sent;
    if (result == DeliveryResult::Ambiguous && attempt.message.isAtMostOnce)
        return NotificationState::Unknown;
    const bool isOver = attempt.message.claimedAt - attempt.message.decidedAt > retryDeadline;
    return result == DeliveryResult::Rejected || isOver ? NotificationState::Failed : NotificationState::Queued;
}

Millis deliveryBackoff(int attempts)
{
    constexpr int maxDoublings = 6;
    const auto wait = std::min<Millis>(1'000ms * (1 << std::clamp(attempts - 1, 0, maxDoublings)), 60'000ms);
    return withJitter(wait, 20);
}

Result<std::vector<PendingNotification>> OutboxStore::find(const QString &where, const QString &condition, const SqlValues &values)
{
    static constexpr Columns columns({"nkey",
                                      "org_id",
                                      "target",
                                      "state",
                                      "fence",
                                      {"config_version", "(SELECT MAX(version) FROM alert_config c WHERE c.org_id = o.org_id)"}});
    const QString rows = u"SELECT nkey, org_id, integration_uid AS target, state, fence, decided_at AS due_at FROM %1 WHERE %2"_s.arg(
        m_messages, condition.isEmpty() ? where : u"(%1) AND %2"_s.arg(where, condition));
    return m_database.select(queuesql::inTurns(columns.list(), rows, maxFound), values, [](const Row &row) {
        return PendingNotification{.idempotencyKey = row.utf8(columns["nkey"]),
                                   .orgId = row.id<OrgId>(columns["org_id"]),
                                   .integrationUid = row.text(columns["target"]),
                                   .state = notificationStateOf(row.text(columns["state"])),
                                   .fence = static_cast<int>(row.integer(columns["fence"])),
                                   .configVersion = row.integer(columns["config_version"])};
    });
}

Result<std::vector<PendingNotification>> OutboxStore::findDue(bool mayTakeOver, const QString &condition)
{
    const QString isQueued = u"(state = 'queued' AND available_at <= SCANNOW)"_s;
    return find(mayTakeOver ? u"%1 OR (%2 AND lease_until < SCANNOW)"_s.arg(isQueued, isInFlightSql) : isQueued, condition, {});
}

Result<std::vector<PendingNotification>> OutboxStore::findOfPreviousIncarnations(const QString &condition)
{
    return find(isInFlightSql + u" AND owner LIKE ? AND owner <> ?"_s, condition, {nodeOf(m_owner) + u"/%"_s, m_owner});
}

Result<std::set<std::string>> OutboxStore::lockedAmong(Database &database, const SqlValues &keys)
{
    return lockedRows(database, u"alert_outbox"_s, u"nkey"_s, keys);
}

Result<std::vector<OutboxStore::Claimable>> OutboxStore::lockClaimable(const std::vector<PendingNotification> &messages)
{
    static constexpr Columns columns({"nkey",
                                      "org_id",
                                      "group_id",
                                      "integration_uid",
                                      "seq",
                                      "delivery",
                                      "payload",
                                      "state",
                                      "owner",
                                      "fence",
                                      "attempt",
                                      "amb",
                                      "decided_at",
                                      {"now", "DBNOW"},
                                      {"config_version", "(SELECT MAX(version) FROM alert_config c WHERE c.org_id = o.org_id)"}});
    // A previous incarnation of this node must have stopped, because only one process can lock the data directory.
    const QString isClaimable = queuesql::withoutIndex(
        u"(state = 'queued' AND available_at <= DBNOW) OR (%1 AND (lease_until < DBNOW OR (owner LIKE ? AND owner <> ?)))"_s.arg(
            isInFlightSql));
    SqlValues keys;
    std::map<std::string, int> fences;
    for (const PendingNotification &message : messages) {
        if (fences.emplace(message.idempotencyKey, message.fence).second)
            keys.push_back(SqlValue::text(message.idempotencyKey));
    }
    std::vector<Claimable> found;
    const auto read = [&](const Row &row) {
        ClaimedNotification message{.idempotencyKey = row.utf8(columns["nkey"]),
                                    .orgId = row.id<OrgId>(columns["org_id"]),
                                    .groupId = row.utf8(columns["group_id"]),
                                    .integrationUid = row.text(columns["integration_uid"]),
                                    .seq = row.integer(columns["seq"]),
                                    .isAtMostOnce = row.text(columns["delivery"]) == "amo"_L1,
                                    .payload = row.utf8(columns["payload"]),
                                    .fence = static_cast<int>(row.integer(columns["fence"])),
                                    .attempt = static_cast<int>(row.integer(columns["attempt"])),
                                    .ambiguousAttempts = static_cast<int>(row.integer(columns["amb"])),
                                    .decidedAt = fromEpochMillis(row.integer(columns["decided_at"])),
                                    .claimedAt = fromEpochMillis(row.integer(columns["now"])),
                                    .configVersion = row.integer(columns["config_version"])};
        if (message.fence == fences[message.idempotencyKey])
            found.push_back({std::move(message), notificationStateOf(row.text(columns["state"])), row.text(columns["owner"])});
    };
    TRY(selectByKeys(m_database,
                     columns.select(u"FROM %1 o WHERE %2 AND nkey IN %3 {forupdate} {skiplocked}"_s.arg(m_messages, isClaimable)),
                     {nodeOf(m_owner) + u"/%"_s, m_owner}, keys, read));
    return found;
}

Result<std::vector<ClaimedNotification>> OutboxStore::claimAll(const std::vector<PendingNotification> &messages)
{
    return m_database.transact([&](Transaction &) -> Result<std::vector<ClaimedNotification>> {
        std::vector<ClaimedNotification> claimed;
        SqlValues taken, unknown;
        std::vector<ColumnValues> lostAttempts;
        auto rows = TRY(lockClaimable(messages));
        for (auto &[message, state, owner] : rows) {
            const bool mayHaveArrived = state == NotificationState::Sending;
            if (state != NotificationState::Queued)
                lostAttempts.push_back(lostAttemptRow(message, owner, mayHaveArrived));
            if (mayHaveArrived && message.isAtMostOnce) {
                unknown.push_back(SqlValue::text(message.idempotencyKey));
                continue;
            }
            taken.push_back(SqlValue::text(message.idempotencyKey));
            ++message.fence;
            message.ambiguousAttempts += mayHaveArrived ? 1 : 0;
            claimed.push_back(std::move(message));
        }
        TRY(writeByKeys(
            m_database, u"UPDATE %1 SET state = 'unknown', finished_at = DBNOW, last_error = ? WHERE nkey IN %2"_s.arg(m_messages),
            {userText("notifications.notRetriedAtMostOnce", u"delivery status unknown; not retried (at_most_once)"_s)}, unknown));
        // amb comes first, because MySQL assigns from left to right.
        TRY(writeByKeys(m_database,
                        u"UPDATE %1 SET amb = amb + (CASE WHEN state = 'sending' THEN 1 ELSE 0 END), fence = fence + 1,"
                        " owner = ?, state = 'claimed', lease_until = DBNOW + ? WHERE nkey IN %2"_s.arg(m_messages),
                        {m_owner, static_cast<qint64>(claimDuration.count())}, taken));
        TRY(writeRows(m_database, m_attempts, {.keyColumns = 3}, lostAttempts));
        TRY(countAbandonedAttempts(claimed));
        return claimed;
    });
}

Result<void> OutboxStore::countAbandonedAttempts(std::vector<ClaimedNotification> &claimed)
{
    SqlValues keys;
    std::map<std::string, ClaimedNotification *> claimedBefore;
    for (ClaimedNotification &message : claimed) {
        if (message.fence > 1) {
            keys.push_back(SqlValue::text(message.idempotencyKey));
            claimedBefore[message.idempotencyKey] = &message;
        }
    }
    return selectByKeys(m_database, u"SELECT nkey FROM %1 WHERE outcome = 'abandoned' AND nkey IN %2"_s.arg(m_attempts), {}, keys,
                        [&](const Row &row) { ++claimedBefore.at(row.utf8(0))->abandonedAttempts; });
}

/// Applies @p change in one statement to the rows that still have this owner and the fence of their claim. Returns their number.
Result<qint64> OutboxStore::updateOwned(const Claims &claims, const QString &change, const SqlValues &values, const QString &condition)
{
    if (claims.empty())
        return 0;
    Claims padded = claims; // limits the number of prepared statements
    padded.resize(std::bit_ceil(claims.size()), claims.back());
    SqlValues bound = values;
    for (const ClaimedNotification *claim : padded)
        bound.push_back(SqlValue::text(claim->idempotencyKey));
    bound.emplace_back(m_owner);
    QString fences = u"fence = ?"_s;
    if (std::ranges::count(claims, claims.front()->fence, &ClaimedNotification::fence) == std::ssize(claims)) {
        bound.emplace_back(claims.front()->fence);
    } else {
        for (const ClaimedNotification *claim : padded)
            bound.insert(bound.end(), {SqlValue::text(claim->idempotencyKey), claim->fence});
        fences = QStringList(std::ssize(padded), u"(nkey = ? AND fence = ?)"_s).join(" OR "_L1);
    }
    return m_database.execute(
        u"UPDATE %1 SET %2 WHERE nkey IN (?%3) AND %4"_s.arg(m_messages, change, u",?"_s.repeated(std::ssize(padded) - 1),
                                                             queuesql::withoutIndex(u"owner = ? AND %1 AND (%2)"_s.arg(condition, fences))),
        bound);
}

Result<OutboxStore::Owned> OutboxStore::findOwned(const Claims &claims, const QString &condition)
{
    SqlValues keys;
    for (const ClaimedNotification *claim : claims)
        keys.push_back(SqlValue::text(claim->idempotencyKey));
    std::map<std::string, qint64> fences;
    TRY(selectByKeys(
        m_database,
        u"SELECT nkey, fence FROM %1 WHERE owner = ? AND %2 AND nkey IN %3"_s.arg(m_messages, queuesql::withoutIndex(condition)), {m_owner},
        keys, [&](const Row &row) { fences[row.utf8(0)] = row.integer(1); }));
    Owned owned;
    std::ranges::copy_if(claims, std::inserter(owned, owned.end()),
                         [&](const ClaimedNotification *claim) { return fences[claim->idempotencyKey] == claim->fence; });
    return owned;
}

Result<OutboxStore::Owned> OutboxStore::renewAll(const Claims &claims, Millis lease)
{
    const qint64 count = TRY(updateOwned(claims, u"lease_until = DBNOW + ?"_s, {static_cast<qint64>(lease.count())}, isInFlightSql));
    return count == std::ssize(claims) ? Owned(claims.begin(), claims.end()) : findOwned(claims, isInFlightSql);
}

Result<OutboxStore::Owned> OutboxStore::armAll(const Claims &claims, Millis lease)
{
    const auto time = static_cast<qint64>(lease.count());
    const qint64 count = TRY(updateOwned(claims, u"state = 'sending', attempt = attempt + 1, lease_ms = ?, lease_until = DBNOW + ?"_s,
                                         {time, time}, u"state = 'claimed' AND lease_until > DBNOW"_s));
    return count == std::ssize(claims) ? Owned(claims.begin(), claims.end()) : findOwned(claims, u"state = 'sending'"_s);
}

Result<void> OutboxStore::requeue(const Claims &claims, Millis delay, const QString &reason)
{
    TRY(updateOwned(claims, u"state = 'queued', available_at = DBNOW + ?, last_error = ?"_s, {static_cast<qint64>(delay.count()), reason},
                    u"state = 'claimed'"_s));
    return {};
}

Result<void> OutboxStore::markShadowed(const Claims &claims, const QString &reason)
{
    TRY(updateOwned(claims, u"state = 'withheld', finished_at = DBNOW, last_error = ?"_s, {reason}, u"state = 'claimed'"_s));
    return {};
}

/// Attempts with the same result share a statement.
Result<OutboxStore::Owned> OutboxStore::writeResults(const std::vector<FinishedAttempt> &attempts)
{
    std::map<std::tuple<NotificationState, bool, QString, int, Millis>, Claims> results;
    for (const FinishedAttempt &each : attempts) {
        const NotificationState state = stateAfter(each);
        const bool isAmbiguous = each.report.result == DeliveryResult::Ambiguous && state != NotificationState::Unknown;
        const int failures = state == NotificationState::Queued ? each.message.fence : 0;
        results[{state, isAmbiguous, each.report.detail, failures, each.report.retryAfter}].push_back(&each.message);
    }
    Owned owned;
    for (const auto &[result, claims] : results) {
        const auto &[state, isAmbiguous, detail, failures, retryAfter] = result;
        const bool isRetried = state == NotificationState::Queued;
        const QString newState = u"state = '%1'"_s.arg(nameOf(state));
        const QString change =
            u"%1, amb = amb + ?, last_error = ?, %2 = DBNOW + ?"_s.arg(newState, isRetried ? "available_at"_L1 : "finished_at"_L1);
        const qint64 delay = isRetried ? std::max(retryAfter, deliveryBackoff(failures)).count() : 0;
        const QString condition = state == NotificationState::Sent ? u"state IN ('claimed', 'sending', 'unknown')"_s : isInFlightSql;
        const qint64 count = TRY(updateOwned(claims, change, {isAmbiguous, detail, delay}, condition));
        Owned written = TRY(count == std::ssize(claims) ? Owned(claims.begin(), claims.end()) : findOwned(claims, newState));
        owned.merge(written);
    }
    return owned;
}

Result<OutboxStore::Owned> OutboxStore::finishAll(const std::vector<FinishedAttempt> &attempts)
{
    if (attempts.empty())
        return Owned();
    return m_database.transact([&](Transaction &) -> Result<Owned> {
        Owned owned = TRY(writeResults(attempts));
        std::vector<ColumnValues> rows;
        for (const FinishedAttempt &each : attempts) {
            rows.push_back(finishedAttemptRow(each, m_owner, owned.contains(&each.message)));
            if (!each.receipt.empty())
                TRY(m_database.defer(u"UPDATE %1 SET receipt = ? WHERE nkey = ? AND fence = ?"_s.arg(m_messages),
                                     {SqlValue::text(each.receipt), SqlValue::text(each.message.idempotencyKey), each.message.fence}));
        }
        // A node that took over the notification has already recorded the attempt as lost.
        TRY(writeRows(m_database, m_attempts, {.keyColumns = 3, .updatesExisting = true}, rows));
        return owned;
    });
}

Result<std::optional<ClaimedNotification>> OutboxStore::claim(const PendingNotification &message)
{
    auto claimed = TRY(claimAll({message}));
    return claimed.empty() ? std::nullopt : std::optional(std::move(claimed.front()));
}

Result<bool> OutboxStore::renew(const ClaimedNotification &message, Millis lease)
{
    return renewAll({&message}, lease).map(isAnyOwned);
}

Result<bool> OutboxStore::arm(const ClaimedNotification &message, Millis lease)
{
    return armAll({&message}, lease).map(isAnyOwned);
}

Result<bool> OutboxStore::finish(const ClaimedNotification &message, const DeliveryReport &report)
{
    return finishAll({{message, report}}).map(isAnyOwned);
}

} // namespace mdash
