#include "features/alerting/evaluation/alertgrouping.h"

#include "base/try.h"
#include "features/alerting/integrationtypes/integrationtypes.h"
#include "features/alerting/outbox/duegroups.h"
#include "features/alerting/outbox/notificationlogstore.h"
#include "features/alerting/outbox/outboxstore.h"
#include "platform/storage/batchwrite.h"
#include "platform/storage/columns.h"
#include "platform/storage/tabledeclaration.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

const DeclaredTables alertGroupTables{
    {.name = u"alert_group"_s,
     .copied = Copied::Writable,
     .alerting = AlertingUse::Updates,
     .unhashed = {u"group_labels"_s, u"last_why"_s}},
    {u"alert_group_member"_s, Copied::Writable, AlertingUse::Inserts},
};

void AlertGrouping::record(const std::vector<AlertGroupKey> &keys)
{
    for (const AlertGroupKey &key : keys)
        m_groups.try_emplace(key.groupId, Group{key.route->uid, key.labels, key.route->groupWait, key.route->own, key.route->receiver});
}

void AlertGrouping::add(const AlertInstance &instance, TimePoint tick, bool hasStarted)
{
    const auto keys = groupsOf(m_config, instance.labels, m_routes, instance.ruleUid);
    record(keys);
    m_isPosted = instance.ruleUid == receivedRuleUid;
    for (const AlertGroupKey &key : keys) {
        Group &group = m_groups.at(key.groupId);
        group.changedAt = std::min(group.changedAt, tick);
        if (m_isPosted && hasStarted && instance.startsAt + group.wait < tick) // as in Alertmanager, it has waited long enough
            group.wait = Millis(0);
        if (hasStarted)
            m_joining.insert({key.groupId, instance.orgId, instance.ruleUid, instance.labelsHash});
    }
}

bool AlertGrouping::hasIncidents(const QString &integrationUid) const
{
    const Integration *integration = findIntegration(m_config, integrationUid).second;
    return integration && integrationTypeOf(integration->type).holdsIncidents();
}

QStringList AlertGrouping::integrationsOf(const std::vector<AlertGroupKey> &keys) const
{
    QStringList all;
    for (const AlertGroupKey &key : keys) {
        for (const Recipient &each : recipientsOf(m_config, key.route->receiver))
            all.append(each.integration.uid);
    }
    return all;
}

/// A group retracts the alerts that were notified to an integration it does not have, unless another group continues with that integration.
/// Only the former group can close an incident.
void AlertGrouping::move(const Member &member, const std::vector<AlertGroupKey> &keys)
{
    const QStringList &all = m_leaving[member] = integrationsOf(keys);
    for (const AlertGroupKey &key : keys) {
        QStringList others = all, own;
        for (const Recipient &each : recipientsOf(m_config, key.route->receiver)) {
            others.removeAll(each.integration.uid);
            own.append(each.integration.uid);
        }
        m_moves[{member.groupId, key.groupId, others, own}].push_back(instanceHashOf(member.ruleUid, member.labelsHash));
    }
}

/// By hash: the instances that fire or are members of a group.
Result<std::map<std::string, AlertGrouping::Grouped>> AlertGrouping::readGrouped(OrgId orgId, const QString &ruleUid)
{
    std::map<std::string, Grouped> instances;
    static constexpr Columns columns(
        {"i.labels_hash", "i.labels", "m.missed_stored_at", "g.group_id", "g.route_uid", "g.group_labels", "g.own_route"});
    TRY(m_database.forEach(
        columns.select(
            u"FROM alert_instance i"
            " LEFT JOIN alert_group_member m ON i.org_id = m.org_id AND i.rule_uid = m.rule_uid AND i.labels_hash = m.labels_hash"
            " LEFT JOIN alert_group g ON g.group_id = m.group_id"
            " WHERE i.org_id = ? AND i.rule_uid = ? AND (g.group_id IS NOT NULL OR i.state NOT IN ('Normal', 'Pending'))"_s),
        {orgId, ruleUid}, [&](const Row &row) {
            Grouped &instance = instances[row.utf8(columns["labels_hash"])];
            instance.labels = readLabels(row.utf8(columns["labels"]));
            if (row.isNull(columns["group_id"]))
                return;
            auto &groups = row.integer(columns["missed_stored_at"]) < 0 ? instance.formerGroups : instance.groups;
            groups[row.utf8(columns["group_id"])] = {
                row.utf8(columns["route_uid"]), readLabels(row.utf8(columns["group_labels"])), {}, row.utf8(columns["own_route"])};
        }));
    return instances;
}

Result<void> AlertGrouping::regroup(OrgId orgId, const QString &ruleUid, const std::vector<const AlertInstance *> &unstored)
{
    auto instances = TRY(readGrouped(orgId, ruleUid));
    for (const AlertInstance *each : unstored) {
        if (const auto stored = instances.find(each->labelsHash); stored != instances.end())
            stored->second.labels = each->labels;
    }
    for (auto &[hash, instance] : instances) {
        const auto keys = groupsOf(m_config, instance.labels, m_routes, ruleUid);
        const bool wasGrouped = !instance.groups.empty();
        for (const AlertGroupKey &key : keys) {
            if (wasGrouped && !instance.groups.contains(key.groupId))
                m_arriving[key.groupId].push_back(instanceHashOf(ruleUid, hash));
            if (instance.formerGroups.erase(key.groupId) > 0)
                m_returning.insert({key.groupId, orgId, ruleUid, hash});
            if (const auto known = instance.groups.extract(key.groupId); !known || known.mapped().ownRoute != key.route->own) {
                record({key});
                m_joining.insert({key.groupId, orgId, ruleUid, hash});
            }
        }
        for (const auto &[old, group] : instance.groups) {
            record(keys);
            m_groups.try_emplace(old, group);
            move({old, orgId, ruleUid, hash}, keys);
        }
        for (const auto &[old, group] : instance.formerGroups) { // another move can take the alert from a service that had kept it
            if (instance.groups.empty())
                break;
            m_groups.try_emplace(old, group);
            m_leaving[{old, orgId, ruleUid, hash}] = integrationsOf(keys);
        }
    }
    return {};
}

/// Creates missing groups as idle ones.
Result<void> AlertGrouping::lockOrCreate()
{
    SqlValues ids;
    for (const auto &[groupId, group] : m_groups)
        ids.push_back(SqlValue::text(groupId));
    std::set<std::string> existing;
    TRY(selectByKeys(m_database, u"SELECT group_id FROM alert_group WHERE group_id IN %1 ORDER BY group_id {forupdate}"_s, {}, ids,
                     [&](const Row &row) { existing.insert(row.utf8(0)); }));
    std::vector<ColumnValues> rows;
    for (const auto &[groupId, group] : m_groups) {
        if (existing.contains(groupId))
            continue;
        rows.push_back({
            {"group_id", SqlValue::text(groupId)},
            {"org_id", m_config.orgId},
            {"route_uid", SqlValue::text(group.routeUid)},
            {"group_labels", SqlValue::text(writeLabels(group.labels))},
            {"grid_from", 0},
            {"next_flush_at", idle},
            {"flushes", 0},
            {"last_why", QString()},
        });
    }
    return writeRows(m_database, u"alert_group"_s, {.keyColumns = 1}, rows);
}

Result<void> AlertGrouping::touch(TimePoint tick)
{
    TRY(lockOrCreate());
    std::map<std::tuple<TimePoint, std::string, QString>, SqlValues> alike;
    for (const auto &[groupId, group] : m_groups)
        alike[{std::min(tick, group.changedAt) + group.wait, group.ownRoute, group.receiver}].push_back(SqlValue::text(groupId));
    for (const auto &[settings, ids] : alike) {
        const auto &[firstFlush, ownRoute, receiver] = settings;
        const qint64 first = epochMillisOf(firstFlush), never = epochMillisOf(idle);
        const qint64 dueAt = m_isPosted ? first - recordingTime.count() : first; // there is no evaluation to wait for
        // grid_from comes first, because MySQL assigns from left to right.
        TRY(writeByKeys(
            m_database,
            u"UPDATE alert_group SET grid_from = CASE WHEN next_flush_at = ? THEN ? ELSE grid_from END,"
            " next_flush_at = CASE WHEN next_flush_at = ? OR (last_why = ? AND next_flush_at > ?) THEN ? ELSE next_flush_at END,"
            " own_route = ?, receiver = ? WHERE group_id IN %1"_s,
            {never, first, never, SqlValue::text(noRouteReason), dueAt, dueAt, SqlValue::text(ownRoute), receiver.left(maxReceiverLength)},
            ids));
    }
    return {};
}

/// A retry that lists an alert could arrive after what the alert's new group sends. The next flush notifies what is still owed, and
/// withdraws a notification that is in flight now and fails.
static Result<void> withdrawQueued(Database &database, const std::string &groupId, NotificationLogEntry &entry, quint64 instance)
{
    const bool isQueued = entry.last && entry.last->state == NotificationState::Queued;
    if (!(isQueued || entry.isInFlight()) || !(entry.notified.has(instance) || entry.last->notifiedSet.has(instance)))
        return {};
    if (isQueued) {
        entry.last->state = NotificationState::Superseded;
        TRY(OutboxStore(database).supersedePending(groupId, entry.integrationUid));
    }
    return database.defer(u"UPDATE alert_group SET next_flush_at = DBNOW, slot_at = 0 WHERE group_id = ? AND next_flush_at > DBNOW"_s,
                          {SqlValue::text(groupId)});
}

/// An instance that has an incident in its group stays there with a Departure.
Result<void> AlertGrouping::leave()
{
    // Label hashes by group, rule, and the new value of missed_stored_at. Without one, they are deleted.
    std::map<std::tuple<std::string, OrgId, QString, std::optional<qint64>>, SqlValues> alike;
    const auto add = [&](const Member &member, std::optional<qint64> value) {
        alike[{member.groupId, member.orgId, member.ruleUid, value}].push_back(SqlValue::text(member.labelsHash));
    };
    std::map<std::string, std::vector<NotificationLogEntry>> logs; // by group
    for (const auto &[member, integrations] : m_leaving) {
        if (!logs.contains(member.groupId))
            logs[member.groupId] = TRY(NotificationLogStore(m_database).of(member.groupId));
        std::optional<Departure> departure;
        const quint64 hash = instanceHashOf(member.ruleUid, member.labelsHash);
        for (NotificationLogEntry &entry : logs[member.groupId]) {
            TRY(withdrawQueued(m_database, member.groupId, entry, hash));
            if (hasIncidents(entry.integrationUid) && entry.mayHold(hash) && departure != Departure::KeepsIncident)
                departure = integrations.contains(entry.integrationUid) ? Departure::KeepsIncident : Departure::ClosesIncident;
        }
        add(member, departure.transform([](Departure kind) { return static_cast<qint64>(kind); }));
    }
    for (const Member &member : m_returning)
        add(member, 0);
    for (const auto &[change, hashes] : alike) {
        const auto &[groupId, orgId, ruleUid, value] = change;
        SqlValues values{SqlValue::text(groupId), orgId, ruleUid};
        if (value)
            values.insert(values.begin(), *value);
        const QString write = value ? u"UPDATE alert_group_member SET missed_stored_at = ?"_s : u"DELETE FROM alert_group_member"_s;
        TRY(writeByKeys(m_database, write + u" WHERE group_id = ? AND org_id = ? AND rule_uid = ? AND labels_hash IN %1"_s, values,
                        hashes));
    }
    return {};
}

Result<void> AlertGrouping::join()
{
    for (const auto &[groupId, instances] : m_arriving)
        TRY(NotificationLogStore(m_database).forget(groupId, instances));
    for (const auto &[groups, instances] : m_moves) {
        const auto &[from, to, others, own] = groups;
        const auto isSkipped = [this, &others = others, &own = own](const QString &uid) {
            return others.contains(uid) || (!own.contains(uid) && hasIncidents(uid));
        };
        TRY(NotificationLogStore(m_database).move(from, to, instances, isSkipped));
    }
    TRY(leave());
    std::vector<SqlValues> rows;
    for (const Member &member : m_joining)
        rows.push_back({SqlValue::text(member.groupId), member.orgId, member.ruleUid, SqlValue::text(member.labelsHash)});
    return writeRows(m_database, rows, [](const Dialect &dialect, qsizetype count) {
        return dialect.insertIfAbsent(u"alert_group_member"_s, {u"group_id"_s, u"org_id"_s, u"rule_uid"_s, u"labels_hash"_s}, {}, count);
    });
}

} // namespace mdash
