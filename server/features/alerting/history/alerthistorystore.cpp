#include "features/alerting/history/alerthistorystore.h"

#include "base/try.h"
#include "features/alerting/alerts/silencesstore.h"
#include "features/alerting/delivery/overduework.h"
#include "features/alerting/routing/notificationconfigstore.h"
#include "platform/storage/columns.h"
#include "platform/storage/conditions.h"

using namespace Qt::StringLiterals;

namespace mdash {

namespace {

constexpr std::chrono::days endedKeptFor{1}; // see PastAlerting

/// A transition without labels has those of its alert.
constexpr Columns transitionColumns({"t.org_id",
                                     "t.rule_uid",
                                     "t.labels_hash",
                                     {"labels", "COALESCE(t.labels, i.labels)"},
                                     "t.from_state",
                                     "t.to_state",
                                     "t.reason",
                                     "t.value",
                                     "t.tick",
                                     "t.routes",
                                     "i.last_tick",
                                     {"present", "CASE WHEN i.last_tick > t.tick THEN i.labels END"}});

/// @p transitions is a table, a subquery, or a join that ends with the table and has the condition @p on.
QString selectTransitionsIn(const QString &transitions, const QString &on = {})
{
    return transitionColumns.select(
        u"FROM %1 t%2 LEFT JOIN alert_instance i ON i.org_id = t.org_id AND i.rule_uid = t.rule_uid AND i.labels_hash = t.labels_hash"_s
            .arg(transitions, on));
}
const QString selectTransition = selectTransitionsIn(u"alert_transition"_s);

PastInstance readPastInstance(const Row &row)
{
    const TimePoint tick = fromEpochMillis(row.integer(transitionColumns["tick"]));
    AlertInstance instance{.orgId = row.id<OrgId>(transitionColumns["org_id"]),
                           .ruleUid = row.text(transitionColumns["rule_uid"]),
                           .labelsHash = row.utf8(transitionColumns["labels_hash"]),
                           .labels = readLabels(row.utf8(transitionColumns["labels"])),
                           .state = alertStateOf(row.text(transitionColumns["to_state"])),
                           .reason = row.utf8(transitionColumns["reason"]),
                           .value = row.utf8(transitionColumns["value"]),
                           .startsAt = tick,
                           .since = tick,
                           .lastTick = tick};
    if (!instance.isFiring())
        instance.resolvedAt = tick;
    return {std::move(instance), alertStateOf(row.text(transitionColumns["from_state"])), row.utf8(transitionColumns["routes"])};
}

/// For the last transition of an instance up to @p at.
PastInstance readInstanceAt(TimePoint at, const Row &row)
{
    PastInstance past = readPastInstance(row);
    // Choosing another policy tree changes a label without a transition.
    if (!row.isNull(transitionColumns["present"]) && row.integer(transitionColumns["last_tick"]) <= epochMillisOf(at) &&
        past.instance.isFiring())
        past.instance.labels = readLabels(row.utf8(transitionColumns["present"]));
    return past;
}

} // namespace

Result<std::vector<PastInstance>> AlertHistoryStore::transitions(OrgId orgId, const QStringList &ruleUids, TimePoint after, TimePoint to,
                                                                 qint64 limit, const AlertInstance *previous)
{
    // Without rules, the index of the ticks has the order, so that only one page is read.
    SqlConditions where(ruleUids.isEmpty() ? u"{unindexed org_id} = ?"_s : u"org_id = ?"_s, {orgId});
    where.add(u"tick > ? AND tick <= ?"_s, {epochMillisOf(after), epochMillisOf(previous ? previous->since : to)});
    if (previous)
        where.add(u"tick < ? OR (rule_uid, labels_hash) < (?, ?)"_s,
                  {epochMillisOf(previous->since), previous->ruleUid, SqlValue::text(previous->labelsHash)});
    if (!ruleUids.isEmpty())
        where.addAnyOf(u"rule_uid"_s, SqlValues(ruleUids.begin(), ruleUids.end()));
    where.values.emplace_back(limit);
    const QString order = u" ORDER BY t.tick DESC, t.org_id DESC, t.rule_uid DESC, t.labels_hash DESC"_s;
    return m_database.select(selectTransitionsIn(u"(SELECT * FROM alert_transition t%1%2 LIMIT ?)"_s.arg(where.sql, order)) + order,
                             where.values, readPastInstance);
}

Result<std::vector<PastInstance>> AlertHistoryStore::lastTransitions(OrgId orgId, const QString &ruleUid, const std::string &labelsHash,
                                                                     TimePoint to)
{
    return m_database.select(
        selectTransition + u" WHERE t.org_id = ? AND t.rule_uid = ? AND t.labels_hash = ? AND t.tick <= ? ORDER BY t.tick DESC LIMIT 2"_s,
        {orgId, ruleUid, SqlValue::text(labelsHash), epochMillisOf(to)}, readPastInstance);
}

Result<std::vector<PastInstance>> AlertHistoryStore::instancesAt(OrgId orgId, TimePoint at)
{
    const QString last = u"(SELECT rule_uid, labels_hash, MAX(tick) AS tick FROM alert_transition WHERE org_id = ? AND tick <= ?"
                         " GROUP BY rule_uid, labels_hash) AS l {thenjoin} alert_transition"_s;
    return m_database.select(
        selectTransitionsIn(last, u" ON t.org_id = ? AND t.rule_uid = l.rule_uid AND t.labels_hash = l.labels_hash AND t.tick = l.tick"_s) +
            u" WHERE t.to_state <> 'Normal' OR t.tick > ? ORDER BY t.tick DESC, t.rule_uid, t.labels_hash"_s,
        {orgId, epochMillisOf(at), orgId, epochMillisOf(at - endedKeptFor)}, std::bind_front(readInstanceAt, at));
}

Result<std::vector<PastInstance>> AlertHistoryStore::instancesOfRule(OrgId orgId, const PastAlerting &past, const QString &ruleUid)
{
    const qint64 at = epochMillisOf(past.at);
    QString lastTicks = u"SELECT rule_uid, labels_hash, MAX(tick) AS tick FROM alert_transition"
                        " WHERE org_id = ? AND rule_uid = ? AND tick <= ? GROUP BY rule_uid, labels_hash"_s;
    SqlValues values{orgId, ruleUid, at};
    if (!configOf(orgId, past.document).inhibitRules.empty()) { // an alert that was firing then still is, or has changed since
        lastTicks += u" UNION SELECT k.rule_uid, k.labels_hash, (SELECT p.tick FROM alert_transition p WHERE p.org_id = ?"
                     " AND p.rule_uid = k.rule_uid AND p.labels_hash = k.labels_hash AND p.tick <= ? ORDER BY p.tick DESC LIMIT 1)"
                     " FROM (SELECT rule_uid, labels_hash FROM alert_instance WHERE org_id = ? AND state <> 'Normal'"
                     " UNION SELECT rule_uid, labels_hash FROM alert_transition WHERE {unindexed org_id} = ? AND tick > ?) AS k"_s;
        values.insert(values.end(), {orgId, at, orgId, orgId, at});
    }
    values.insert(values.end(), {orgId, ruleUid});
    const QString last = u"(SELECT a.* FROM (%1) AS l CROSS JOIN alert_transition a WHERE a.org_id = ? AND a.rule_uid = l.rule_uid"
                         " AND a.labels_hash = l.labels_hash AND a.tick = l.tick AND (a.to_state <> 'Normal' OR a.rule_uid = ?))"_s;
    return m_database.select(selectTransitionsIn(last.arg(lastTicks)) + u" ORDER BY t.tick DESC, t.rule_uid, t.labels_hash"_s, values,
                             std::bind_front(readInstanceAt, past.at));
}

Result<void> AlertHistoryStore::readDocument(OrgId orgId, PastAlerting &past)
{
    Result<NotificationDocument> document = defaultNotifications();
    TRY(m_database.forEach(u"SELECT version, config, updated_at, updated_by FROM alert_config WHERE org_id = ? AND updated_at <= ?"
                           " ORDER BY version DESC LIMIT 1"_s,
                           {orgId, epochMillisOf(past.at)}, [&](const Row &row) {
                               document = readNotifications(row.utf8(1), row.integer(0));
                               past.documentUpdatedAt = fromEpochMillis(row.integer(2));
                               past.documentUpdatedBy = row.text(3);
                           }));
    return document.map([&](NotificationDocument &found) { past.document = std::move(found); });
}

Result<std::vector<PastNotification>> AlertHistoryStore::messages(OrgId orgId, TimePoint at, const QString &ruleUid)
{
    const QString ofRule = u" JOIN alert_message_rule r ON r.nkey = o.nkey WHERE r.org_id = ? AND o.decided_at <= ? AND r.rule_uid = ?"
                           " ORDER BY o.decided_at DESC LIMIT 5000"_s;
    const QString lastOnes =
        u" JOIN (SELECT group_id, integration_uid, MAX(seq) AS seq FROM alert_outbox WHERE org_id = ? AND decided_at <= ?"
        " GROUP BY group_id, integration_uid, CASE WHEN finished_at <= ? THEN state ELSE '' END) AS l"
        " ON l.group_id = o.group_id AND l.integration_uid = o.integration_uid AND l.seq = o.seq"
        " ORDER BY o.decided_at DESC"_s;
    static constexpr Columns columns({"o.nkey",
                                      "o.group_id",
                                      "o.integration_uid",
                                      "o.state",
                                      "o.finished_at",
                                      "o.decided_at",
                                      "o.grid_from",
                                      "o.tells",
                                      {"node", "COALESCE(n.name, o.owner)"},
                                      "o.last_error",
                                      "o.in_place_of"});
    return m_database.select(columns.select(u"FROM alert_outbox o"
                                            " LEFT JOIN cluster_node n ON n.node_id = SUBSTR(o.owner, 1, 36)"_s) +
                                 (ruleUid.isEmpty() ? lastOnes : ofRule),
                             {orgId, epochMillisOf(at), ruleUid.isEmpty() ? SqlValue(epochMillisOf(at)) : SqlValue(ruleUid)},
                             [at](const Row &row) {
                                 const NotificationState state = row.optionalInteger(columns["finished_at"]) > epochMillisOf(at)
                                                                     ? NotificationState::Claimed
                                                                     : notificationStateOf(row.text(columns["state"]));
                                 return PastNotification{.idempotencyKey = row.text(columns["nkey"]),
                                                         .groupId = row.utf8(columns["group_id"]),
                                                         .integrationUid = row.text(columns["integration_uid"]),
                                                         .state = state,
                                                         .decidedAt = fromEpochMillis(row.integer(columns["decided_at"])),
                                                         .scheduleOrigin = fromEpochMillis(row.integer(columns["grid_from"])),
                                                         .notifiedSet = NotifiedSet::fromBytes(row.bytes(columns["tells"])),
                                                         .node = row.text(columns["node"]),
                                                         .error = row.text(columns["last_error"]),
                                                         .fallbackFor = row.text(columns["in_place_of"])};
                             });
}

Result<PastAlerting> AlertHistoryStore::asOf(OrgId orgId, TimePoint at, const QString &ruleUid)
{
    PastAlerting past{.at = at};
    TRY(readDocument(orgId, past));
    past.instances = TRY(ruleUid.isEmpty() ? instancesAt(orgId, at) : instancesOfRule(orgId, past, ruleUid));
    past.silences = TRY(SilencesStore(m_database).list(orgId, at - endedKeptFor));
    past.messages = TRY(messages(orgId, at, ruleUid));
    // A flush that keeps failing is scheduled in the future, so it is only known to be overdue at present.
    TRY(m_database.forEach(u"SELECT g.group_id FROM alert_group g WHERE g.org_id = ? AND (g.next_flush_at < ? OR SCANNOW < ?) AND "_s +
                               isFlushOverdueSql(),
                           {orgId, epochMillisOf(at - flushOverdueAfter), epochMillisOf(at + flushRetryDelay)},
                           [&](const Row &row) { past.overdueGroups.insert(row.utf8(0)); }));
    return past;
}

} // namespace mdash
