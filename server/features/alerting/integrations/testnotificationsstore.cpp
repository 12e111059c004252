#include "features/alerting/integrations/testnotificationsstore.h"

#include "base/try.h"
#include "features/alerting/outbox/outboxstore.h"
#include "platform/storage/columns.h"

using namespace Qt::StringLiterals;

namespace mdash {

Result<void> recordTestNotification(Database &database, const QString &owner, const TestNotification &message)
{
    constexpr qsizetype maxNameLength = 190;
    const ClaimedNotification &claim = message.claim;
    const bool hasArrived = message.report.result == DeliveryResult::Delivered;
    return database.transact([&](Transaction &) -> Result<void> {
        const auto now = TRY(database.selectOne(u"SELECT DBNOW"_s, {}, [](const Row &row) { return row.integer(0); }));
        const ColumnValues notification{
            {"nkey", SqlValue::text(claim.idempotencyKey)},
            {"org_id", claim.orgId},
            {"group_id", SqlValue::text(claim.groupId)},
            {"integration_uid", claim.integrationUid},
            {"config_version", claim.configVersion},
            {"payload", SqlValue::text(claim.payload)},
            {"tells", NotifiedSet().bytes()},
            {"state", hasArrived ? u"sent"_s : u"dead"_s},
            {"owner", owner},
            {"decided_at", claim.decidedAt},
            {"decided_by", owner},
            {"last_error", message.report.detail},
            {"receiver", message.receiver.left(maxNameLength)},
            {"title", message.title.left(maxNameLength)},
            {"seq", 1},
            {"kind", u"test"_s},
            {"delivery", u"amo"_s},
            {"fence", 1},
            {"lease_ms", 0},
            {"lease_until", 0},
            {"attempt", 1},
            {"amb", 0},
            {"available_at", 0},
            {"finished_at", now.value_or(0)},
            {"firing", 1},
        };
        TRY(OutboxStore(database).insert({notification}));
        const ColumnValues attempt{
            {"nkey", SqlValue::text(claim.idempotencyKey)},
            {"fence", 1},
            {"attempt", 1},
            {"node", owner},
            {"armed_at", claim.decidedAt},
            {"ended_at", now.value_or(0)},
            {"outcome", hasArrived ? u"delivered"_s : u"failed"_s},
            {"detail", message.report.detail},
            {"reason", message.report.reason},
        };
        TRY(database.execute(attempt.insertInto(u"alert_attempt"_s), attempt.values()));
        return {};
    });
}

} // namespace mdash
