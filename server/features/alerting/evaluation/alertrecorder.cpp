#include "features/alerting/evaluation/alertrecorder.h"

#include "base/try.h"
#include "features/alerting/alerts/firingalertsstore.h"
#include "features/alerting/alerts/silencesstore.h"
#include "features/alerting/evaluation/alertgrouping.h"
#include "features/alerting/outbox/missedalertsstore.h"
#include "features/alerting/states/storabletext.h"
#include "platform/storage/batchwrite.h"
#include "platform/storage/columns.h"
#include "platform/work/work.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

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

/// Sets the claims of those @p writes that are still Fenced: to @p claim if their rule's row is the one that they replace.
Result<void> claimRuleRows(Database &database, const AlertRecorder::Writes &writes, std::vector<StateClaim> &claims, StateClaim claim)
{
    static constexpr Columns columns({"rule_uid", "version", "epoch", "last_tick", "rule_version", "config_version"});
    const QString sql = columns.select(u"FROM alert_rule_state WHERE org_id = ? AND rule_uid IN %1"_s) +
                        (claim == StateClaim::Stored ? " {forupdate} {skiplocked}"_L1 : ""_L1);
    std::map<OrgId, SqlValues> uids;
    std::map<std::pair<OrgId, QString>, std::size_t> positions;
    for (std::size_t i = 0; i < writes.size(); ++i) {
        const AlertRecord &record = writes[i]->record;
        if (claims[i] == StateClaim::Fenced && positions.try_emplace({record.orgId, record.ruleUid}, i).second)
            uids[record.orgId].emplace_back(record.ruleUid);
    }
    for (const auto &ofOrg : uids) {
        TRY(selectByKeys(database, sql, {ofOrg.first}, ofOrg.second, [&](const Row &row) {
            const std::size_t position = positions.at({ofOrg.first, row.text(columns["rule_uid"])});
            const StateWrite &write = *writes[position];
            if (row.integer(columns["version"]) == write.record.version && row.integer(columns["epoch"]) <= write.lease.epoch &&
                row.integer(columns["last_tick"]) < epochMillisOf(write.record.tick) &&
                row.integer(columns["rule_version"]) <= write.record.ruleVersion &&
                row.integer(columns["config_version"]) <= write.configVersion)
                claims[position] = claim;
        }));
    }
    return {};
}

} // namespace

/// The leases are read after the rows are locked, so a new owner either sees this transaction or is fenced by it. The first state of a rule
/// is claimed by its primary key.
Result<std::vector<StateClaim>> AlertRecorder::claim(const Writes &writes)
{
    std::vector<StateClaim> claims;
    std::set<int> shards;
    for (const StateWrite *each : writes) {
        claims.push_back(each->record.version == 0 ? StateClaim::Stored : StateClaim::Fenced);
        shards.insert(each->lease.shard);
    }
    TRY(claimRuleRows(m_database, writes, claims, StateClaim::Stored));
    TRY(claimRuleRows(m_database, writes, claims, StateClaim::Locked));
    std::set<std::pair<qint64, qint64>> leases;
    TRY(selectByKeys(m_database, u"SELECT shard, epoch FROM alert_shard WHERE owner = ? AND shard IN %1"_s, {m_owner},
                     SqlValues(shards.begin(), shards.end()), [&](const Row &row) { leases.emplace(row.integer(0), row.integer(1)); }));
    for (std::size_t i = 0; i < writes.size(); ++i) {
        if (!leases.contains({writes[i]->lease.shard, writes[i]->lease.epoch}))
            claims[i] = StateClaim::Fenced;
    }
    return claims;
}

Result<void> AlertRecorder::writeRuleRows(const Writes &writes)
{
    std::vector<ColumnValues> added, changed;
    for (const StateWrite *each : writes) {
        const AlertRecord &record = each->record;
        ColumnValues row{
            {"org_id", record.orgId},
            {"rule_uid", record.ruleUid},
            {"version", record.version + 1},
            {"epoch", each->lease.epoch},
            {"last_tick", record.tick},
            {"rule_version", record.ruleVersion},
            {"config_version", each->configVersion},
            {"health", SqlValue::text(record.health)},
            {"last_error", SqlValue::text(storableText(record.error))},
            {"error_reason", SqlValue::text(storableText(record.errorReason.toStdString()))},
            {"reason_version", record.version + 1},
            {"normal", packNormal(record.normal)},
        };
        (record.version == 0 ? added : changed).push_back(std::move(row));
    }
    TRY(insertRows(m_database, u"alert_rule_state"_s, added));
    return writeRows(m_database, u"alert_rule_state"_s, {.keyColumns = 2, .updatesExisting = true}, changed);
}

Result<void> AlertRecorder::writeInstances(const AlertRecord &record, const NotificationConfig &config)
{
    const InhibitionMarks marks(config);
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
            {"witnesses", SqlValue::text(witnessesText(*one).toStdString())},
            {"ruled_out_hash", marks.of(*one)},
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
        TRY(grouping.regroup(record.orgId, record.ruleUid, record.instances));
    TRY(grouping.touch(std::max(record.tick, record.regroupedAt)));
    TRY(writeInstances(record, config));
    TRY(grouping.join());
    TRY(markMissed(m_database, record, changes));
    TRY(writeTransitions(record));
    return SilencesStore(m_database).updateAcknowledged(record.orgId, record.ruleUid, record.instances, record.isMissingNormal);
}

Result<std::vector<StateClaim>> AlertRecorder::recordAll(const Writes &writes)
{
    Writes claimed;
    auto result = m_database.transact([&](Transaction &) -> Result<std::vector<StateClaim>> {
        auto claims = TRY(claim(writes));
        claimed.clear();
        for (std::size_t i = 0; i < writes.size(); ++i) {
            if (claims[i] == StateClaim::Stored)
                claimed.push_back(writes[i]);
        }
        TRY(writeRuleRows(claimed));
        std::erase_if(claimed, [](const StateWrite *each) { return !each->config; });
        for (const StateWrite *each : claimed)
            TRY(contained(each->label, [&] { return write(each->record, *each->config); }));
        return claims;
    });
    if (!result && result.error().code == ErrorCode::Conflict && writes.size() == 1 && writes.front()->record.version == 0)
        return std::vector{StateClaim::Fenced};
    if (!result || !m_listener)
        return result;
    for (const StateWrite *each : claimed)
        m_listener(each->record);
    return result;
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
