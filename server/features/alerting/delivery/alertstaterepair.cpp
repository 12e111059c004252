#include "features/alerting/delivery/alertstaterepair.h"

#include "features/alerting/routing/alertoriginstore.h"
#include "features/alerting/routing/clusterreceiverstore.h"
#include "features/alerting/states/alertstatesstore.h"
#include "platform/storage/batchwrite.h"
#include "platform/storage/sqlfailure.h"

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash {
namespace {

/// Raising a counter by one could give the very value that a node remembers from a lost commit.
constexpr qint64 beyondLostVersions = 1'000'000;
constexpr Millis restoredReceivedLifetime = 4min; // what Prometheus gives an alert by default

ColumnValues restoredKeyOf(const AlertInstance &alert)
{
    return {{"org_id", alert.orgId}, {"rule_uid", alert.ruleUid}, {"labels_hash", SqlValue::text(alert.labelsHash)}};
}

ColumnValues restoredInstanceOf(const AlertInstance &alert)
{
    return restoredKeyOf(alert).with({
        {"labels", SqlValue::text(writeLabels(alert.labels))},
        {"annotations", SqlValue::text(writeLabels(alert.annotations))},
        {"state", nameOf(alert.state)},
        {"reason", SqlValue::text(alert.reason)},
        {"value", SqlValue::text(alert.value)},
        {"starts_at", alert.startsAt},
        {"since", alert.since},
        {"resolved_at", alert.resolvedAt ? SqlValue(epochMillisOf(*alert.resolvedAt)) : SqlValue(std::nullopt)},
        {"last_tick", alert.lastTick},
    });
}

ColumnValues restoredTransitionOf(const JournalRecord::Member &member)
{
    const AlertInstance &alert = member.instance;
    return restoredKeyOf(alert).with({
        {"tick", alert.since},
        {"from_state", member.previousState},
        {"to_state", nameOf(alert.state)},
        {"reason", SqlValue::text(alert.reason)},
        {"value", SqlValue::text(alert.value)},
        {"labels", SqlValue::text(writeLabels(alert.labels))},
        {"routes", SqlValue::text(member.routes)},
    });
}

AlertInstance resolvedCopyOf(AlertInstance alert, TimePoint time)
{
    if (alert.state != AlertState::Normal) {
        alert.state = AlertState::Normal;
        alert.resolvedAt = alert.since = alert.lastTick = time;
    }
    return alert;
}

bool replacesStored(const AlertInstance &journalled, const AlertInstance *stored, JournalPosition position)
{
    if (position == JournalPosition::Conflicting || (position == JournalPosition::Earlier && journalled.isFiring()))
        return false;
    // A stored alert may be pending only because its state was lost.
    return !stored || stored->since < journalled.since || (journalled.isFiring() && stored->state == AlertState::Pending);
}

} // namespace

Result<void> requestStateComparison(Database &database)
{
    TRY(database.execute(u"UPDATE alert_change SET last_no = last_no + ? WHERE kind = 'rules'"_s, {beyondLostVersions}));
    return {};
}

Result<bool> AlertStateRepair::isEvaluated(const AlertInstance &journalled, const AlertInstance &stored)
{
    if (stored.isFiring() == journalled.isFiring())
        return true;
    if (stored.state != AlertState::Pending)
        return stored.since >= journalled.since;
    const auto ended =
        TRY(m_database.selectOne(u"SELECT 1 FROM alert_transition WHERE org_id = ? AND rule_uid = ? AND labels_hash = ?"
                                 " AND tick >= ? AND to_state = 'Normal' LIMIT 1"_s,
                                 restoredKeyOf(stored).values({epochMillisOf(journalled.since)}), [](const Row &) { return true; }));
    return ended.has_value();
}

/// The alert of an unreachable data source has no rule. This row makes the nodes probe the data source, and then resolve the alert.
Result<void> AlertStateRepair::watchSource(const AlertInstance &alert)
{
    const auto source = alert.labels.find("datasource_uid");
    if (source == alert.labels.end() || !isSourceRuleUid(alert.ruleUid))
        return {};
    m_existingRules.insert(alert.ruleUid);
    if (alert.ruleUid != sourceRuleUid(source->second))
        return {}; // SourceAlerts finds the other kinds by itself
    const ColumnValues row{
        {"org_id", alert.orgId}, {"source_uid", SqlValue::text(source->second)}, {"owner", u"journal"_s}, {"failing_since", 0}};
    return writeRows(m_database, u"alert_source_reach"_s, {.keyColumns = 3}, {row});
}

Result<void> AlertStateRepair::keepEvaluatedStates()
{
    m_skipsLocks = true;
    m_existingRules.insert(databaseRuleUid); // a node that joins the outage late has not raised this alert yet
    const auto storedInstances = TRY(readStoredInstances());
    for (const JournalRecord::Member &member : m_record.members) {
        const auto stored = storedInstances.find(instanceHashOf(member.instance));
        const bool isKept = TRY(stored == storedInstances.end() ? false : isEvaluated(member.instance, stored->second));
        if (isKept)
            m_kept.insert(stored->first);
        else
            TRY(watchSource(member.instance));
    }
    return {};
}

Result<void> AlertStateRepair::lockRules()
{
    if (m_kept.size() < m_record.members.size())
        TRY(requestStateComparison(m_database));
    std::map<QString, TimePoint> changedAt;
    for (const JournalRecord::Member &member : m_record.members) {
        if (m_kept.contains(instanceHashOf(member.instance)))
            continue;
        TimePoint &latest = changedAt[member.instance.ruleUid];
        latest = std::max(latest, member.instance.since);
    }
    for (const auto &[ruleUid, time] : changedAt) {
        const bool exists = TRY(lockRule(ruleUid, time));
        if (exists)
            m_existingRules.insert(ruleUid);
    }
    return {};
}

/// Returns false if there is no such rule. No configuration has the version -1, so the alerts also rejoin their other groups.
Result<bool> AlertStateRepair::lockRule(const QString &ruleUid, TimePoint changedAt)
{
    const OrgId orgId = m_record.message.orgId;
    if (ruleUid == receivedRuleUid) {
        TRY(AlertOriginStore(m_database).lock(orgId)); // creates the row, which is missing if this was the first post
        return m_database.execute(u"UPDATE alert_origin SET config_version = -1 WHERE org_id = ?"_s, {orgId}).map(anyRow);
    }
    if (ruleUid == clusterRuleUid) {
        const auto chosen = TRY(ClusterReceiverStore(m_database).find());
        return chosen && chosen->orgId == orgId;
    }
    const auto ruleVersion = TRY(m_database.selectOne(u"SELECT version FROM alert_rule WHERE org_id = ? AND uid = ?"_s, {orgId, ruleUid},
                                                      [](const Row &row) { return row.integer(0); }));
    if (!ruleVersion)
        return false;
    const auto findRow = [&](QLatin1StringView lock) {
        return m_database.selectOne(u"SELECT 1 FROM alert_rule_state WHERE org_id = ? AND rule_uid = ?"_s + lock, {orgId, ruleUid},
                                    [](const Row &) { return true; });
    };
    const auto stored = TRY(m_skipsLocks ? findRow({}) : std::optional<bool>());
    const auto unlocked = TRY(stored ? findRow(" {forupdate} {skiplocked}"_L1) : stored);
    if (stored && !unlocked)
        return tl::unexpected(toError(SqlFailure::LockTimeout));
    const ColumnValues row{
        {"org_id", orgId},         {"rule_uid", ruleUid},          {"version", 0},        {"epoch", 0},
        {"last_tick", 0},          {"rule_version", *ruleVersion}, {"config_version", 0}, {"health", u"ok"_s},
        {"last_error", QString()}, {"normal", packNormal({})},
    };
    TRY(writeRows(m_database, u"alert_rule_state"_s, {.keyColumns = 2}, {row}));
    TRY(m_database.execute(u"UPDATE alert_rule_state SET version = version + ?, config_version = -1,"
                           " last_tick = CASE WHEN last_tick < ? THEN ? ELSE last_tick END WHERE org_id = ? AND rule_uid = ?"_s,
                           {beyondLostVersions, epochMillisOf(changedAt), epochMillisOf(changedAt), orgId, ruleUid}));
    return true;
}

Result<std::map<quint64, AlertInstance>> AlertStateRepair::readStoredInstances()
{
    std::map<QString, SqlValues> hashesByRule;
    for (const JournalRecord::Member &member : m_record.members)
        hashesByRule[member.instance.ruleUid].push_back(SqlValue::text(member.instance.labelsHash));
    const QString sql =
        u"SELECT "_s + instanceColumns(u"i"_s) + u" FROM alert_instance i WHERE org_id = ? AND rule_uid = ? AND labels_hash IN %1"_s;
    std::map<quint64, AlertInstance> instances;
    for (const auto &[ruleUid, hashes] : hashesByRule) {
        TRY(selectByKeys(m_database, sql, {m_record.message.orgId, ruleUid}, hashes, [&](const Row &row) {
            const AlertInstance instance = readInstance(row);
            instances.emplace(instanceHashOf(instance), instance);
        }));
    }
    return instances;
}

/// An alert that another program posted is not evaluated. It expires unless it is posted again.
Result<void> AlertStateRepair::restoreReceived(const AlertInstance &alert)
{
    const SqlValue hash = SqlValue::text(alert.labelsHash), lifetime = static_cast<qint64>(restoredReceivedLifetime.count());
    TRY(m_database.defer(u"DELETE FROM alert_received WHERE org_id = ? AND labels_hash = ?"_s, {alert.orgId, hash}));
    if (!alert.isFiring())
        return {};
    const ColumnValues row{
        {"org_id", alert.orgId},
        {"labels_hash", hash},
        {"labels", SqlValue::text(writeLabels(alert.labels))},
        {"annotations", SqlValue::text(writeLabels(alert.annotations))},
        {"starts_at", alert.startsAt},
        {"ends_at", SqlExpression("DBNOW + ?"), lifetime},
        {"held_until", 0},
        {"look_at", SqlExpression("DBNOW + ?"), lifetime},
    };
    return m_database.defer(row.insertInto(u"alert_received"_s), row.values());
}

Result<void> AlertStateRepair::restoreMembers(JournalPosition position)
{
    const auto storedInstances = TRY(readStoredInstances());
    std::vector<ColumnValues> instances, transitions, members;
    for (const JournalRecord::Member &member : m_record.members) {
        const AlertInstance &alert = member.instance;
        if (position != JournalPosition::Earlier)
            members.push_back(restoredKeyOf(alert).with({{"group_id", SqlValue::text(m_record.message.groupId)}}));
        if (m_kept.contains(instanceHashOf(alert)))
            continue;
        const auto found = storedInstances.find(instanceHashOf(alert));
        const AlertInstance *stored = found == storedInstances.end() ? nullptr : &found->second;
        const bool isRestored = m_existingRules.contains(alert.ruleUid) && replacesStored(alert, stored, position);
        if (isRestored || !stored)
            instances.push_back(restoredInstanceOf(isRestored ? alert : resolvedCopyOf(alert, m_record.message.claimedAt)));
        if (isRestored && stored && stored->since > alert.since) { // the history must not end with the pending state that is replaced
            TRY(m_database.defer(u"DELETE FROM alert_transition WHERE org_id = ? AND rule_uid = ? AND labels_hash = ? AND tick = ?"_s,
                                 restoredKeyOf(alert).values({epochMillisOf(stored->since)})));
        }
        if (isRestored && alert.ruleUid == receivedRuleUid)
            TRY(restoreReceived(alert));
        if (!member.previousState.isEmpty() && (isRestored || (stored && stored->since > alert.since)))
            transitions.push_back(restoredTransitionOf(member));
    }
    TRY(writeRows(m_database, u"alert_instance"_s, {.keyColumns = 3, .updatesExisting = true}, instances));
    TRY(writeRows(m_database, u"alert_transition"_s, {.keyColumns = 4}, transitions));
    return writeRows(m_database, u"alert_group_member"_s, {.keyColumns = 4}, members);
}

} // namespace mdash
