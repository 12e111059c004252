#include "features/alerting/integrations/testmessagesstore.h"

using namespace Qt::StringLiterals;

namespace mdash {

Result<void> recordTestMessage(Database &database, const QString &owner, const TestMessage &message)
{
    constexpr qsizetype longestName = 190;
    const ClaimedMessage &claim = message.claim;
    const bool hasArrived = message.report.result == DeliveryResult::Delivered;
    return database.transact([&](Transaction &) {
        return database
            .execute(
                u"INSERT INTO alert_outbox (nkey, org_id, group_id, integration_uid, config_version, payload, tells, state, owner,"
                " decided_at, decided_by, last_error, receiver, title, seq, kind, delivery, fence, lease_ms, lease_until, attempt, amb,"
                " available_at, finished_at, firing) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, 1, 'test', 'amo', 1, 0, 0, 1, 0,"
                " 0, DBNOW, 1)"_s,
                {SqlValue::text(claim.nkey), claim.orgId, SqlValue::text(claim.groupId), claim.integrationUid, claim.configVersion,
                 SqlValue::text(claim.payload), ToldSet().bytes(), hasArrived ? u"sent"_s : u"dead"_s, owner, claim.decidedAt, owner,
                 message.report.detail, message.receiver.left(longestName), message.title.left(longestName)})
            .and_then([&](qint64) {
                return database.execute(
                    u"INSERT INTO alert_attempt (nkey, fence, attempt, node, armed_at, ended_at, outcome, detail, reason)"
                    " VALUES (?, 1, 1, ?, ?, DBNOW, ?, ?, ?)"_s,
                    {SqlValue::text(claim.nkey), owner, claim.decidedAt, hasArrived ? u"delivered"_s : u"failed"_s, message.report.detail,
                     message.report.reason});
            })
            .map([](qint64) {});
    });
}

} // namespace mdash
