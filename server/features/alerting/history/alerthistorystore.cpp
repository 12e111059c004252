#include "features/alerting/history/alerthistorystore.h"

#include "base/try.h"
#include "features/alerting/alerts/silencesstore.h"
#include "features/alerting/delivery/overduework.h"
#include "platform/storage/columns.h"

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
const QString selectTransition = transitionColumns.select(
    u"FROM alert_transition t"
    " LEFT JOIN alert_instance i ON i.org_id = t.org_id AND i.rule_uid = t.rule_uid AND i.labels_hash = t.labels_hash"_s);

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

} // namespace

Result<std::vector<PastInstance>> AlertHistoryStore::transitions(OrgId orgId, const QStringList &ruleUids, TimePoint after, TimePoint to,
                                                                 qint64 limit, qint64 offset)
{
    SqlValues values{orgId, epochMillisOf(after), epochMillisOf(to)};
    values.insert(values.end(), ruleUids.begin(), ruleUids.end());
    values.insert(values.end(), {limit, offset});
    const QString ofRules =
        ruleUids.isEmpty() ? QString() : u" AND t.rule_uid IN (%1)"_s.arg(QStringList(ruleUids.size(), u"?"_s).join(u','));
    return m_database.select(selectTransition +
                                 u" WHERE t.org_id = ? AND t.tick > ? AND t.tick <= ?%1"
                                 " ORDER BY t.tick DESC, t.rule_uid DESC, t.labels_hash DESC LIMIT ? OFFSET ?"_s.arg(ofRules),
                             values, readPastInstance);
}

Result<std::vector<PastInstance>> AlertHistoryStore::lastTransitions(OrgId orgId, const QString &ruleUid, const std::string &labelsHash,
                                                                     TimePoint to)
{
    return m_database.select(
        selectTransition + u" WHERE t.org_id = ? AND t.rule_uid = ? AND t.labels_hash = ? AND t.tick <= ? ORDER BY t.tick DESC LIMIT 2"_s,
        {orgId, ruleUid, SqlValue::text(labelsHash), epochMillisOf(to)}, readPastInstance);
}

Result<std::vector<PastInstance>> AlertHistoryStore::instancesAt(OrgId orgId, TimePoint at, const QString &ruleUid)
{
    return m_database.select(
        selectTransition + u" JOIN (SELECT rule_uid, labels_hash, MAX(tick) AS tick FROM alert_transition WHERE org_id = ? AND tick <= ?"
                           " GROUP BY rule_uid, labels_hash) AS l ON l.rule_uid = t.rule_uid AND l.labels_hash = t.labels_hash"
                           " AND l.tick = t.tick WHERE t.org_id = ? AND (t.to_state <> 'Normal' OR t.tick > ? OR t.rule_uid = ?)"
                           " ORDER BY t.tick DESC, t.rule_uid, t.labels_hash"_s,
        {orgId, epochMillisOf(at), orgId, epochMillisOf(at - endedKeptFor), ruleUid}, [at](const Row &row) {
            PastInstance past = readPastInstance(row);
            // Choosing another policy tree changes a label without a transition.
            if (!row.isNull(transitionColumns["present"]) && row.integer(transitionColumns["last_tick"]) <= epochMillisOf(at) &&
                past.instance.isFiring())
                past.instance.labels = readLabels(row.utf8(transitionColumns["present"]));
            return past;
        });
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
    auto instances = TRY(instancesAt(orgId, at, ruleUid));
    auto silences = TRY(SilencesStore(m_database).list(orgId, at - endedKeptFor));
    auto notified = TRY(messages(orgId, at, ruleUid));
    PastAlerting past{.at = at, .instances = std::move(instances), .silences = std::move(silences), .messages = std::move(notified)};
    // A flush that keeps failing is scheduled in the future, so it is only known to be overdue at present.
    TRY(m_database.forEach(u"SELECT g.group_id FROM alert_group g WHERE g.org_id = ? AND (g.next_flush_at < ? OR SCANNOW < ?) AND "_s +
                               isFlushOverdueSql(),
                           {orgId, epochMillisOf(at - flushOverdueAfter), epochMillisOf(at + flushRetryDelay)},
                           [&](const Row &row) { past.overdueGroups.insert(row.utf8(0)); }));
    return readDocument(orgId, past).map([&] { return std::move(past); });
}

} // namespace mdash
