#include "features/outage/journal/databasealert.h"

#include "base/timestamp.h"
#include "base/try.h"
#include "features/alerting/evaluation/alertrecorder.h"
#include "features/alerting/outbox/outboxstore.h"
#include "features/alerting/states/alertstatesstore.h"

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash {

namespace {

/// The last outage's resolution may be waiting or in flight in the copy, and be sent before a flush replaces it.
Result<void> withdrawResolutions(Database &database)
{
    SqlValues keys;
    TRY(database.forEach(u"SELECT nkey FROM alert_outbox WHERE state IN ('queued', 'claimed', 'sending') AND resolved > 0"
                         " AND group_id IN (SELECT group_id FROM alert_group_member WHERE rule_uid = ?)"_s,
                         {QString(databaseRuleUid)}, [&](const Row &row) { keys.push_back(SqlValue::text(row.utf8(0))); }));
    return OutboxStore(database).supersede(keys);
}

} // namespace

Result<void> DatabaseAlert::write(const AlertInstance &alert)
{
    const auto config = TRY(m_configs.find(alert.orgId));
    AlertRecord record{.orgId = alert.orgId, .ruleUid = alert.ruleUid, .tick = alert.since, .instances = {&alert}};
    record.transitions.push_back(
        {.labelsHash = alert.labelsHash, .from = AlertState::Normal, .to = AlertState::Alerting, .tick = alert.startsAt});
    if (!alert.isFiring())
        record.transitions.push_back({.labelsHash = alert.labelsHash, .from = AlertState::Alerting, .to = AlertState::Normal});
    return m_database.transact([&](Transaction &) -> Result<void> {
        TRY(m_database.forEach(u"SELECT 1 FROM schema_state {forupdate}"_s, {}, [](const Row &) {}));
        const auto stored = TRY(AlertStatesStore(m_database).instance(alert.orgId, alert.ruleUid, alert.labelsHash));
        const bool isWritten = stored && (alert.isFiring() ? stored->isFiring() : !stored->isFiring() && stored->since >= alert.startsAt);
        if (isWritten)
            return {};
        if (alert.isFiring())
            TRY(withdrawResolutions(m_database));
        return AlertRecorder(m_database, {}).write(record, *config);
    });
}

Result<void> DatabaseAlert::fire(TimePoint unavailableSince, TimePoint now)
{
    const auto orgId =
        TRY(m_database.selectOne(u"SELECT id FROM org ORDER BY id LIMIT 1"_s, {}, [](const Row &row) { return row.id<OrgId>(0); }));
    const std::string since = formatTimestamp(std::chrono::floor<std::chrono::seconds>(unavailableSince));
    return write({.orgId = orgId.value_or(OrgId()),
                  .ruleUid = databaseRuleUid,
                  .labelsHash = labelsHashOf(labels()),
                  .labels = labels(),
                  .annotations = {{"summary", "The database of Metrics Dashboard became unavailable at " + since}},
                  .state = AlertState::Alerting,
                  .startsAt = now,
                  .since = now,
                  .lastTick = now});
}

Result<void> DatabaseAlert::end(TimePoint now)
{
    const SqlValues rule{QString(databaseRuleUid)};
    const auto firing = TRY(
        m_database.selectOne(u"SELECT %1 FROM alert_instance i WHERE rule_uid = ? AND state = 'Alerting'"_s.arg(instanceColumns(u"i"_s)),
                             rule, [](const Row &row) { return readInstance(row); }));
    if (firing)
        TRY(resolve(*firing, now));
    TRY(m_database.execute(u"UPDATE alert_group SET next_flush_at = DBNOW, slot_at = 0 WHERE next_flush_at > DBNOW"
                           " AND group_id IN (SELECT group_id FROM alert_group_member WHERE rule_uid = ?)"_s,
                           rule));
    return {};
}

Result<bool> DatabaseAlert::isStillOpen()
{
    const auto member = TRY(m_database.selectOne(u"SELECT 1 FROM alert_group_member WHERE rule_uid = ? LIMIT 1"_s,
                                                 {QString(databaseRuleUid)}, [](const Row &) { return true; }));
    return member.has_value();
}

Result<void> DatabaseAlert::resolve(const AlertInstance &firing, TimePoint now)
{
    AlertInstance alert = firing;
    alert.state = AlertState::Normal;
    alert.resolvedAt = alert.since = alert.lastTick = std::max(now, firing.startsAt + 1ms);
    return write(alert);
}

} // namespace mdash
