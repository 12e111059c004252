#include "features/alerting/delivery/messageledger.h"

#include "features/alerting/delivery/currentintegrations.h"
#include "features/alerting/delivery/deliveryconditions.h"
#include "features/alerting/outbox/flush.h"
#include "model/failurereason.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr qint64 mostGroups = 5'000;
constexpr std::size_t mostNamedRules = 10;
/// The last attempt that failed with the error of `o` has its reason.
const QString lastReasonColumn =
    u"(SELECT a.reason FROM alert_attempt a WHERE a.nkey = o.nkey AND a.detail = o.last_error ORDER BY a.fence DESC LIMIT 1)"_s;
const QString entryColumns =
    u"o.nkey, o.group_id, o.integration_uid, o.receiver, o.title, o.kind, o.state, o.firing, o.resolved, o.decided_at, o.finished_at,"
    " (SELECT COUNT(*) FROM alert_attempt a WHERE a.nkey = o.nkey AND a.outcome <> 'settled'), o.amb, o.last_error,"
    " COALESCE(n.name, o.owner), o.in_place_of, %1, o.integration_name, CASE WHEN %2 THEN 'overdue' WHEN %3 THEN 'failed' ELSE '' END,"
    " CASE WHEN o.dismissed_at >= o.finished_at THEN o.dismissed_by ELSE '' END"_s.arg(lastReasonColumn, outboxsql::isOverdue,
                                                                                       outboxsql::isFailed);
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
            .inPlaceOf = row.text(15),
            .integrationName = row.text(17),
            .problem = row.text(18),
            .dismissedBy = row.text(19)};
}

/// Empty for a state as it is stored.
QString conditionOfState(const QString &state)
{
    return state == "pending"_L1   ? outboxsql::isPending
           : state == "overdue"_L1 ? outboxsql::isOverdue
           : state == "failed"_L1  ? outboxsql::isFailed
           : state == "problem"_L1 ? outboxsql::hasProblem
                                   : QString();
}

/// The rows that DeliveryTotals counts for the contact point @p name: of its integrations, and of removed ones that it had.
std::pair<QString, SqlValues> conditionOfReceiver(const QString &name, const CurrentIntegrations &current)
{
    SqlValues own{QString()}, others{QString()}; // SQL has no empty list
    for (const auto &[uid, integration] : current)
        (integration.contactPoint == name ? own : others).push_back(uid);
    const auto marks = [](const SqlValues &values) { return QStringList(std::ssize(values), u"?"_s).join(u','); };
    const QString condition =
        u"(o.integration_uid IN (%1) OR (o.receiver = ? AND o.integration_uid NOT IN (%2)))"_s.arg(marks(own), marks(others));
    own.push_back(name);
    own.insert(own.end(), others.begin(), others.end());
    return {condition, own};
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
        return u"A notification was created: a new alert is firing."_s;
    if (reason == nameOf(FlushReason::Resolved))
        return u"A notification was created: an alert has resolved."_s;
    if (reason == nameOf(FlushReason::Repeats))
        return u"A notification was created: alerts are still firing after the repeat interval."_s;
    if (reason == nameOf(FlushReason::Rerouted))
        return u"A resolved notification was created: the policies now route the alerts to another contact point."_s;
    if (reason == nameOf(FlushReason::Waits))
        return u"No new notification: the last one is still pending."_s;
    if (reason == nameOf(FlushReason::Muted))
        return u"No notification: the mute timing \"%1\" is active."_s.arg(names);
    if (reason == nameOf(FlushReason::Inactive))
        return u"No notification: outside the active time interval \"%1\"."_s.arg(names);
    if (reason == nameOf(FlushReason::Suppressed))
        return u"No notification: the new alerts are silenced or inhibited (%1)."_s.arg(names);
    if (reason == nameOf(FlushReason::StandsBy))
        return u"No notification: this is a fallback, and the integration before it has not failed."_s;
    if (reason == nameOf(FlushReason::NotWanted))
        return u"No notification: resolved notifications are disabled for this integration."_s;
    return u"No notification: nothing has changed since the last one."_s;
}

Result<std::vector<NotificationEntry>> MessageLedger::list(OrgId orgId, const Filter &filter, qint64 limit)
{
    const QString derived = conditionOfState(filter.state);
    QString where = derived.isEmpty() ? u"o.org_id = ?"_s : outboxsql::isOfOrganisation + u" AND "_s + derived;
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
    ask(!filter.state.isEmpty() && derived.isEmpty(), u"o.state = ?"_s, {filter.state});
    if (!filter.receiver.isEmpty()) {
        const auto current = readCurrentIntegrations(m_database, orgId);
        if (!current)
            return tl::unexpected(current.error());
        const auto [condition, with] = conditionOfReceiver(filter.receiver, *current);
        ask(true, condition, with);
    }
    ask(filter.from > 0, u"o.decided_at >= ?"_s, {filter.from});
    ask(filter.to > 0, u"o.decided_at <= ?"_s, {filter.to});
    ask(!filter.beforeKey.isEmpty(), u"(o.decided_at < ? OR (o.decided_at = ? AND o.nkey < ?))"_s,
        {filter.beforeTime, filter.beforeTime, filter.beforeKey});
    // The page is chosen first, so that attempts are counted for its rows only.
    auto entries = m_database.select(
        u"SELECT %1 FROM %2 JOIN (SELECT o.nkey FROM alert_outbox o WHERE %3 ORDER BY o.decided_at DESC, o.nkey DESC LIMIT %4) AS chosen"
        " ON chosen.nkey = o.nkey ORDER BY o.decided_at DESC, o.nkey DESC"_s.arg(entryColumns, entryTables, where, QString::number(limit)),
        values, [&](const Row &row) { return readEntry(row, filter.showsReasons); });
    if (const auto named = entries ? addNames(orgId, *entries) : Result<void>(); !named)
        return tl::unexpected(named.error());
    return entries;
}

Result<std::optional<MessageLedger::Found>> MessageLedger::find(OrgId orgId, const QString &nkey, bool showsReasons)
{
    auto found = m_database.selectOne(
        u"SELECT %1, o.payload, COALESCE(d.name, o.decided_by) FROM %2 LEFT JOIN cluster_node d"
        " ON d.node_id = SUBSTR(o.decided_by, 1, 36) WHERE o.org_id = ? AND o.nkey = ?"_s.arg(entryColumns, entryTables),
        {orgId, nkey}, [&](const Row &row) {
            return Found{readEntry(row, showsReasons), row.text(21), row.utf8(20)};
        });
    if (const auto named = found && *found ? addNames(orgId, {&(*found)->entry, 1}) : Result<void>(); !named)
        return tl::unexpected(named.error());
    return found;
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

/// Of rules and integrations.
Result<void> MessageLedger::addNames(OrgId orgId, std::span<NotificationEntry> messages)
{
    if (messages.empty())
        return {};
    std::map<QString, NotificationEntry *> byKey;
    SqlValues keys;
    for (NotificationEntry &message : messages) {
        byKey[message.nkey] = &message;
        keys.push_back(message.nkey);
    }
    const auto named = m_database.forEach(
        u"SELECT m.nkey, m.rule_uid, COALESCE(r.title, m.rule_title) FROM alert_message_rule m"
        " LEFT JOIN alert_rule r ON r.org_id = m.org_id AND r.uid = m.rule_uid WHERE m.nkey IN (%1) ORDER BY m.rule_uid"_s.arg(
            QStringList(std::ssize(keys), u"?"_s).join(u',')),
        keys, [&](const Row &row) {
            NotificationEntry &message = *byKey.at(row.text(0));
            ++message.ruleCount;
            if (message.rules.size() < mostNamedRules)
                message.rules.push_back({row.text(1), row.text(2)});
        });
    if (!named || std::ranges::none_of(messages, &QString::isEmpty, &NotificationEntry::integrationName))
        return named;
    return readCurrentIntegrations(m_database, orgId).map([&](const CurrentIntegrations &current) {
        for (NotificationEntry &message : messages) {
            if (const auto known = current.find(message.integration); known != current.end() && message.integrationName.isEmpty())
                message.integrationName = known->second.name;
        }
    });
}

Result<QMap<QString, QString>> MessageLedger::lastErrors(OrgId orgId, bool showsReasons)
{
    const auto current = readCurrentIntegrations(m_database, orgId);
    if (!current)
        return tl::unexpected(current.error());
    QMap<QString, QString> errors;
    return m_database
        .forEach(u"SELECT o.integration_uid, o.receiver, o.last_error, %1 FROM (SELECT MIN(o.nkey) AS nkey FROM (SELECT o.integration_uid,"
                 " MAX(o.decided_at) AS decided_at FROM alert_outbox o WHERE %2 GROUP BY o.integration_uid) AS newest JOIN alert_outbox o"
                 " ON o.integration_uid = newest.integration_uid AND o.decided_at = newest.decided_at WHERE %2 GROUP BY o.integration_uid)"
                 " AS chosen JOIN alert_outbox o ON o.nkey = chosen.nkey ORDER BY o.decided_at"_s.arg(
                     lastReasonColumn, outboxsql::isOfOrganisation + u" AND o.last_error <> '' AND "_s + outboxsql::hasProblem),
                 {orgId, orgId},
                 [&](const Row &row) {
                     const auto known = current->find(row.text(0));
                     errors[known == current->end() ? row.text(1) : known->second.contactPoint] =
                         withFailureReason(row.text(2), row.text(3), showsReasons);
                 })
        .map([&] { return std::move(errors); });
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
    // A delivered one outlives the failed ones before it, which would count again without it.
    return removeByKey(
        u"SELECT o.nkey FROM alert_outbox o WHERE o.finished_at < DBNOW - ?"
        " AND o.state IN ('sent', 'unknown', 'dead', 'superseded', 'withheld') AND NOT %1"
        " AND NOT EXISTS (SELECT 1 FROM alert_outbox f WHERE o.state = 'sent' AND f.group_id = o.group_id"
        " AND f.integration_uid = o.integration_uid AND f.state IN ('dead', 'unknown') AND f.seq < o.seq)"
        " AND NOT EXISTS (SELECT 1 FROM alert_told WHERE open_nkey = o.nkey) LIMIT %2"_s.arg(outboxsql::isFailed, QString::number(most)),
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
