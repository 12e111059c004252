#include "features/alerting/evaluation/alertrecorder.h"

#include "base/try.h"
#include "features/alerting/alerts/silencesstore.h"
#include "features/alerting/evaluation/alertgrouping.h"
#include "features/alerting/outbox/missedalertsstore.h"
#include "features/alerting/states/storabletext.h"
#include "platform/storage/batchwrite.h"
#include "platform/storage/columns.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

const QString fenced = u"alerting.fenced"_s;

/// How an instance started and stopped firing in one record.
struct FiringChange
{
    TimePoint firstAt{};
    bool wasFiring = false, hasStarted = false, hasEnded = false;
};
using FiringChanges = std::map<std::string, FiringChange>; // by label hash

FiringChanges firingChangesOf(const AlertRecord &record)
{
    FiringChanges changes;
    for (const AlertTransition &one : record.transitions) {
        if (!one.startsFiring() && !one.endsFiring())
            continue;
        FiringChange &change = changes.try_emplace(one.labelsHash, FiringChange{record.tickOf(one), one.endsFiring()}).first->second;
        (one.startsFiring() ? change.hasStarted : change.hasEnded) = true;
    }
    return changes;
}

Result<void> markMissed(Database &database, const AlertRecord &record, const FiringChanges &changes)
{
    SqlValues stored, unstored;
    TimePoint from = record.tick;
    for (const auto &[hash, change] : changes) {
        if (change.hasEnded)
            (change.wasFiring ? stored : unstored).push_back(SqlValue::text(hash));
        from = std::min(from, change.firstAt);
    }
    MissedAlertsStore store(database);
    TRY(store.markIfOverdue(record.orgId, record.ruleUid, stored, record.tick));
    return store.markUnstored(record.orgId, record.ruleUid, unstored, {from, record.tick});
}

} // namespace

Result<bool> AlertRecorder::claim(const ShardLease &lease, const AlertRecord &record, qint64 configVersion)
{
    if (record.version == 0) {
        const ColumnValues row{
            {"org_id", record.orgId},  {"rule_uid", record.ruleUid}, {"version", 0},        {"epoch", 0},
            {"last_tick", 0},          {"rule_version", 0},          {"config_version", 0}, {"health", QString()},
            {"last_error", QString()}, {"normal", QByteArray("")},
        };
        const auto created = m_database.insertIfAbsent(u"alert_rule_state"_s, row.names(), row.values());
        if (!created || !*created)
            return created;
    }
    const ColumnValues changes{
        {"version", SqlExpression("version + 1")},
        {"epoch", lease.epoch},
        {"last_tick", record.tick},
        {"rule_version", record.ruleVersion},
        {"config_version", configVersion},
        {"health", SqlValue::text(record.health)},
        {"last_error", SqlValue::text(storableText(record.error))},
        {"error_reason", SqlValue::text(storableText(record.errorReason.toStdString()))},
        {"reason_version", record.version + 1},
        {"normal", packNormal(record.normal)},
    };
    return m_database
        .execute(changes.update(u"alert_rule_state"_s,
                                u"org_id = ? AND rule_uid = ? AND version = ? AND epoch <= ? AND last_tick < ? AND rule_version <= ? AND "
                                "config_version <= ? AND EXISTS (SELECT 1 FROM alert_shard WHERE shard = ? AND owner = ? AND epoch = ?)"_s),
                 changes.values({record.orgId, record.ruleUid, record.version, lease.epoch, epochMillisOf(record.tick), record.ruleVersion,
                                 configVersion, lease.shard, m_owner, lease.epoch}))
        .map(anyRow);
}

Result<void> AlertRecorder::writeInstances(const AlertRecord &record)
{
    std::vector<ColumnValues> rows;
    for (const AlertInstance *one : record.instances) {
        rows.push_back({
            {"org_id", record.orgId},
            {"rule_uid", record.ruleUid},
            {"labels_hash", SqlValue::text(one->labelsHash)},
            {"labels", SqlValue::text(writeLabels(one->labels))},
            {"annotations", SqlValue::text(writeLabels(one->annotations))},
            {"state", nameOf(one->state)},
            {"reason", SqlValue::text(one->reason)},
            {"value", SqlValue::text(storableText(one->value))},
            {"starts_at", one->startsAt},
            {"since", one->since},
            {"resolved_at", one->resolvedAt ? SqlValue(epochMillisOf(*one->resolvedAt)) : SqlValue(std::nullopt)},
            {"last_tick", one->lastTick},
        });
    }
    return writeRows(m_database, u"alert_instance"_s, {.keyColumns = 3, .updatesExisting = true}, rows);
}

Result<void> AlertRecorder::writeTransitions(const AlertRecord &record)
{
    std::vector<ColumnValues> rows;
    std::map<std::string_view, const Labels *> labels;
    for (const AlertInstance *one : record.instances)
        labels.emplace(one->labelsHash, &one->labels);
    const SqlValue routes = SqlValue::text(ownRoutesText(record.routes));
    for (const AlertTransition &one : record.transitions) {
        const Labels *known = labels[one.labelsHash];
        rows.push_back({
            {"org_id", record.orgId},
            {"rule_uid", record.ruleUid},
            {"labels_hash", SqlValue::text(one.labelsHash)},
            {"tick", record.tickOf(one)},
            {"from_state", nameOf(one.from)},
            {"to_state", nameOf(one.to)},
            {"reason", SqlValue::text(one.reason)},
            {"value", SqlValue::text(storableText(one.value))},
            {"labels", known ? SqlValue::text(writeLabels(*known)) : SqlValue(std::nullopt)},
            {"routes", routes},
        });
    }
    return writeRows(m_database, u"alert_transition"_s, {.keyColumns = 4}, rows);
}

Result<void> AlertRecorder::write(const AlertRecord &record, const NotificationConfig &config)
{
    AlertGrouping grouping(m_database, config, record.routes);
    const FiringChanges changes = firingChangesOf(record);
    for (const AlertInstance *one : record.instances) {
        if (const auto change = changes.find(one->labelsHash); change != changes.end())
            grouping.add(*one, change->second.firstAt, change->second.hasStarted);
    }
    if (record.isRegrouped)
        TRY(grouping.regroup(record.orgId, record.ruleUid));
    TRY(grouping.touch(record.tick));
    TRY(writeInstances(record));
    TRY(grouping.join());
    TRY(markMissed(m_database, record, changes));
    TRY(writeTransitions(record));
    return SilencesStore(m_database).updateAcknowledged(record.orgId, record.ruleUid, record.instances, record.isMissingNormal);
}

Result<bool> AlertRecorder::claimed(const ShardLease &lease, const AlertRecord &record, qint64 configVersion,
                                    const std::function<Result<void>()> &writeMore)
{
    const auto done = m_database.transact([&](Transaction &) -> Result<void> {
        const auto isOwned = TRY(claim(lease, record, configVersion));
        if (!isOwned)
            return fail(ErrorCode::Conflict, userText("evaluation.ruleTakenOver", u"another node has taken over the rule"_s), fenced);
        return writeMore();
    });
    if (!done && done.error().messageId == fenced)
        return false;
    return done.map([] { return true; });
}

Result<bool> AlertRecorder::record(const ShardLease &lease, const AlertRecord &record, const NotificationConfig &config)
{
    const auto written = claimed(lease, record, config.version, [&] { return write(record, config); });
    if (written.value_or(false) && m_listener)
        m_listener(record);
    return written;
}

Result<bool> AlertRecorder::recordHealth(const ShardLease &lease, const AlertRecord &record, qint64 configVersion)
{
    return claimed(lease, record, configVersion, [] { return Result<void>(); });
}

bool AlertRecorder::isWritable(OrgId orgId, const QString &ruleUid)
{
    return m_database.execute(u"UPDATE alert_rule_state SET version = version WHERE org_id = ? AND rule_uid = ?"_s, {orgId, ruleUid})
        .has_value();
}

Result<bool> AlertRecorder::adopt(OrgId orgId, const QString &ruleUid, int ruleVersion)
{
    return m_database
        .execute(u"UPDATE alert_rule_state SET rule_version = 0 WHERE org_id = ? AND rule_uid = ?"
                 " AND EXISTS (SELECT 1 FROM alert_rule WHERE org_id = ? AND uid = ? AND version = ?)"_s,
                 {orgId, ruleUid, orgId, ruleUid, ruleVersion})
        .map(anyRow);
}

} // namespace mdash
