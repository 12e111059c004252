#include "features/alerting/delivery/messageledger.h"

#include "features/alerting/outbox/flush.h"
#include "model/failurereason.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr qint64 mostGroups = 5'000;
const QString entryColumns =
    u"o.nkey, o.group_id, o.integration_uid, o.receiver, o.title, o.kind, o.state, o.firing, o.resolved, o.decided_at,"
    " o.finished_at, o.attempt, o.amb, o.last_error, COALESCE(n.name, o.owner), o.in_place_of,"
    " (SELECT MAX(a.reason) FROM alert_attempt a WHERE a.nkey = o.nkey AND a.fence = o.fence AND a.detail = o.last_error)"_s;
const QString entryTables = u"alert_outbox o LEFT JOIN cluster_node n ON n.node_id = SUBSTR(o.owner, 1, 36)"_s;

NotificationEntry readEntry(const Row &row, bool showsReasons)
{
    return {.nkey = row.text(0),
            .groupId = row.text(1),
            .integration = row.text(2),
            .receiver = row.text(3),
            .title = row.text(4),
            .kind = row.text(5),
            .state = row.text(6),
            .firing = row.integer(7),
            .resolved = row.integer(8),
            .decidedAt = row.integer(9),
            .finishedAt = row.optionalInteger(10),
            .attempts = row.integer(11),
            .isRepeatPossible = row.integer(12) > 0,
            .node = row.text(14),
            .error = withFailureReason(row.text(13), row.text(16), showsReasons),
            .inPlaceOf = row.text(15)};
}

void readWhy(std::string_view json, NotificationGroup &group)
{
    const auto document = JsonDocument::parse(json);
    if (!document)
        return;
    const JsonValue root = document->root();
    if (root["at"].exists())
        group.lookedAt = root["at"].integer();
    if (root["error"].exists())
        group.integrations.push_back(
            {.reason = u"failed"_s, .sentence = u"No notification could be created: %1"_s.arg(root["error"].text())});
    for (const JsonValue &each : root["integrations"].elements()) {
        FlushedIntegration flushed{
            .integration = each["uid"].text(), .reason = each["reason"].text(), .sentence = {}, .detail = {}, .nkey = {}};
        for (const JsonValue &detail : each["detail"].elements())
            flushed.detail.append(detail.text());
        flushed.sentence = flushSentence(flushed.reason, flushed.detail);
        if (const QString nkey = each["nkey"].text(); !nkey.isEmpty())
            flushed.nkey = nkey;
        group.integrations.push_back(std::move(flushed));
    }
}

} // namespace

QString flushSentence(QStringView reason, const QStringList &detail)
{
    const QString names = detail.join(u", "_s);
    if (reason == nameOf(FlushReason::Fires))
        return u"A message was written: something fires that the receiver did not know of."_s;
    if (reason == nameOf(FlushReason::Resolved))
        return u"A message was written: something has resolved."_s;
    if (reason == nameOf(FlushReason::Repeats))
        return u"A message was written: alerts still fire and the repeat interval is over."_s;
    if (reason == nameOf(FlushReason::Rerouted))
        return u"A message was written that takes the alerts back: the policies send them to another receiver now."_s;
    if (reason == nameOf(FlushReason::Waits))
        return u"Nothing was written: the last message is still under way, or will be tried again."_s;
    if (reason == nameOf(FlushReason::Muted))
        return u"Nothing was written: the mute timing \"%1\" holds."_s.arg(names);
    if (reason == nameOf(FlushReason::Inactive))
        return u"Nothing was written: it is outside of the active timing \"%1\"."_s.arg(names);
    if (reason == nameOf(FlushReason::Suppressed))
        return u"Nothing was written: what is new is silenced or inhibited (%1)."_s.arg(names);
    if (reason == nameOf(FlushReason::StandsBy))
        return u"Nothing was written: this is a fallback, and the integration before it does not fail."_s;
    if (reason == nameOf(FlushReason::NotWanted))
        return u"Nothing was written: something has resolved, and the receiver does not want to hear of that."_s;
    return u"Nothing was written: the receiver knows how things stand."_s;
}

Result<std::vector<NotificationEntry>> MessageLedger::list(OrgId orgId, const Filter &filter, qint64 limit)
{
    QString where = u"o.org_id = ?"_s;
    SqlValues values{orgId};
    const auto ask = [&](bool isAsked, const QString &condition, const SqlValues &with) {
        if (!isAsked)
            return;
        where += u" AND "_s + condition;
        values.insert(values.end(), with.begin(), with.end());
    };
    ask(!filter.rule.isEmpty(), u"o.nkey IN (SELECT nkey FROM alert_message_rule WHERE org_id = ? AND rule_uid = ?)"_s,
        {orgId, filter.rule});
    ask(!filter.group.isEmpty(), u"o.group_id = ?"_s, {filter.group});
    ask(!filter.integration.isEmpty(), u"o.integration_uid = ?"_s, {filter.integration});
    ask(!filter.state.isEmpty(), u"o.state = ?"_s, {filter.state});
    ask(filter.from > 0, u"o.decided_at >= ?"_s, {filter.from});
    ask(filter.to > 0, u"o.decided_at <= ?"_s, {filter.to});
    ask(!filter.beforeKey.isEmpty(), u"(o.decided_at < ? OR (o.decided_at = ? AND o.nkey < ?))"_s,
        {filter.beforeTime, filter.beforeTime, filter.beforeKey});
    return m_database.select(
        u"SELECT %1 FROM %2 WHERE %3 ORDER BY o.decided_at DESC, o.nkey DESC LIMIT %4"_s.arg(entryColumns, entryTables, where).arg(limit),
        values, [&](const Row &row) { return readEntry(row, filter.showsReasons); });
}

Result<std::optional<MessageLedger::Found>> MessageLedger::find(OrgId orgId, const QString &nkey, bool showsReasons)
{
    return m_database.selectOne(
        u"SELECT %1, o.payload, COALESCE(d.name, o.decided_by) FROM %2 LEFT JOIN cluster_node d"
        " ON d.node_id = SUBSTR(o.decided_by, 1, 36) WHERE o.org_id = ? AND o.nkey = ?"_s.arg(entryColumns, entryTables),
        {orgId, nkey}, [&](const Row &row) {
            return Found{readEntry(row, showsReasons), row.text(18), row.utf8(17)};
        });
}

Result<std::vector<NotificationAttempt>> MessageLedger::attempts(const QString &nkey, bool showsReasons)
{
    return m_database.select(
        u"SELECT COALESCE(n.name, a.node), a.fence, a.attempt, a.armed_at, a.ended_at, a.outcome, a.detail, a.reason FROM alert_attempt a"
        " LEFT JOIN cluster_node n ON n.node_id = SUBSTR(a.node, 1, 36) WHERE a.nkey = ? ORDER BY a.fence, a.attempt"_s,
        {nkey}, [&](const Row &row) {
            return NotificationAttempt{.node = row.text(0),
                                       .fence = row.integer(1),
                                       .attempt = row.integer(2),
                                       .armedAt = row.integer(3) > 0 ? std::optional(row.integer(3)) : std::nullopt,
                                       .endedAt = row.optionalInteger(4),
                                       .outcome = row.text(5),
                                       .detail = withFailureReason(row.text(6), row.text(7), showsReasons)};
        });
}

Result<std::map<QString, MessageLedger::Rules>> MessageLedger::rulesOf(const std::vector<NotificationEntry> &messages)
{
    std::map<QString, Rules> rules;
    SqlValues keys;
    for (const NotificationEntry &message : messages)
        keys.push_back(message.nkey);
    if (keys.empty())
        return rules;
    const QString marks = QStringList(static_cast<qsizetype>(keys.size()), u"?"_s).join(u',');
    return m_database
        .forEach(u"SELECT r.nkey, r.rule_uid, o.grid_from, o.decided_at FROM alert_message_rule r JOIN alert_outbox o ON o.nkey = r.nkey"
                 " WHERE r.nkey IN (%1) ORDER BY r.rule_uid"_s.arg(marks),
                 keys,
                 [&](const Row &row) {
                     Rules &named = rules[row.text(0)];
                     named.uids.append(row.text(1));
                     named.groupStartedAt = row.integer(2);
                     named.decidedAt = row.integer(3);
                 })
        .map([&] { return std::move(rules); });
}

Result<bool> MessageLedger::settle(OrgId orgId, const QString &nkey, bool hasArrived, const QString &who)
{
    return m_database.transact([&](Transaction &) -> Result<bool> {
        // A new fence: a result that comes late has nothing to say any more.
        const QString change =
            hasArrived ? u"state = 'sent'"_s : u"state = 'queued', finished_at = NULL, amb = amb + 1, available_at = DBNOW"_s;
        const auto settled = m_database.execute(
            u"UPDATE alert_outbox SET %1, fence = fence + 1 WHERE org_id = ? AND nkey = ? AND state = 'unknown'"_s.arg(change),
            {orgId, nkey});
        if (!settled || *settled == 0)
            return settled.map(anyRow);
        return m_database
            .execute(u"INSERT INTO alert_attempt (nkey, fence, attempt, node, armed_at, ended_at, outcome, detail)"
                     " SELECT nkey, fence, attempt, '', 0, DBNOW, 'settled', ? FROM alert_outbox WHERE nkey = ?"_s,
                     {(hasArrived ? u"%1 said that it arrived"_s : u"%1 had it sent again"_s).arg(who), nkey})
            .map(anyRow);
    });
}

Result<std::vector<MessageLedger::Group>> MessageLedger::groups(OrgId orgId)
{
    std::map<QString, Group> found;
    const auto read = m_database.forEach(
        u"SELECT group_id, group_labels, next_flush_at, last_why, grid_from FROM alert_group WHERE org_id = ? ORDER BY next_flush_at LIMIT %1"_s
            .arg(mostGroups),
        {orgId}, [&](const Row &row) {
            NotificationGroup group{
                .groupId = row.text(0), .labels = {}, .alerts = 0, .lookedAt = {}, .nextLookAt = {}, .integrations = {}};
            for (const auto &[name, value] : readLabels(row.utf8(1)))
                group.labels[QString::fromStdString(name)] = QString::fromStdString(value);
            if (row.integer(2) != neverFlushed)
                group.nextLookAt = row.integer(2);
            readWhy(row.utf8(3), group);
            const QString id = group.groupId;
            found[id] = {std::move(group), {{}, row.integer(4), row.integer(4)}};
        });
    const auto members = read.and_then([&] {
        return m_database.forEach(
            u"SELECT group_id, rule_uid, COUNT(*) FROM alert_group_member WHERE org_id = ? GROUP BY group_id, rule_uid"_s, {orgId},
            [&](const Row &row) {
                const auto group = found.find(row.text(0));
                if (group == found.end())
                    return;
                group->second.rules.uids.append(row.text(1));
                group->second.group.alerts += row.integer(2);
            });
    });
    return members.map([&] {
        std::vector<Group> groups;
        for (auto &[id, group] : found)
            groups.push_back(std::move(group));
        return groups;
    });
}

/// Deletes from @p tables the rows whose @p column is among what @p select finds.
Result<qint64> MessageLedger::removeByKey(const QString &select, const SqlValues &values, const QString &column, const QStringList &tables)
{
    const auto keys = m_database.select(select, values, [](const Row &row) { return SqlValue(row.text(0)); });
    if (!keys || keys->empty())
        return keys.map([](const auto &) { return qint64(0); });
    const QString marks = QStringList(static_cast<qsizetype>(keys->size()), u"?"_s).join(u',');
    for (const QString &table : tables) {
        if (const auto removed = m_database.execute(u"DELETE FROM %1 WHERE %2 IN (%3)"_s.arg(table, column, marks), *keys); !removed)
            return removed;
    }
    return static_cast<qint64>(keys->size());
}

Result<qint64> MessageLedger::removeMessages(Millis olderThan, qint64 most)
{
    return removeByKey(
        u"SELECT nkey FROM alert_outbox WHERE finished_at < DBNOW - ? AND state IN ('sent', 'unknown', 'dead', 'superseded', 'withheld')"
        " AND NOT EXISTS (SELECT 1 FROM alert_told WHERE open_nkey = alert_outbox.nkey) LIMIT %1"_s.arg(most),
        {static_cast<qint64>(olderThan.count())}, u"nkey"_s, {u"alert_attempt"_s, u"alert_message_rule"_s, u"alert_outbox"_s});
}

Result<qint64> MessageLedger::removeIdleGroups(Millis olderThan, qint64 most)
{
    return removeByKey(
        u"SELECT group_id FROM alert_group WHERE next_flush_at = ? AND grid_from < DBNOW - ?"
        " AND NOT EXISTS (SELECT 1 FROM alert_group_member WHERE alert_group_member.group_id = alert_group.group_id)"
        " AND NOT EXISTS (SELECT 1 FROM alert_outbox WHERE alert_outbox.group_id = alert_group.group_id AND (finished_at IS NULL OR finished_at > DBNOW - ?))"
        " LIMIT %1 {forupdate} {skiplocked}"_s.arg(most), // whoever wakes one now waits, and makes it anew
        {neverFlushed, static_cast<qint64>(olderThan.count()), static_cast<qint64>(olderThan.count())}, u"group_id"_s,
        {u"alert_told"_s, u"alert_group"_s});
}

} // namespace mdash
