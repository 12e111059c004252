#include "features/alerting/delivery/notificationhistory.h"

#include "base/try.h"
#include "features/alerting/delivery/currentintegrations.h"
#include "features/alerting/delivery/deliveryconditions.h"
#include "features/alerting/outbox/flush.h"
#include "features/alerting/outbox/outboxstore.h"
#include "model/failurereason.h"
#include "platform/storage/batchwrite.h"
#include "platform/storage/columns.h"
#include "platform/storage/dialect.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr qint64 maxGroups = 5'000;
constexpr std::size_t maxNamedRules = 10;
/// The reason comes from the last attempt that failed with the error of `o`.
const QString lastReasonColumn =
    u"(SELECT a.reason FROM alert_attempt a WHERE a.nkey = o.nkey AND a.detail = o.last_error ORDER BY a.fence DESC LIMIT 1)"_s;
constexpr Columns
    notificationColumns({"o.nkey",
                         "o.group_id",
                         "o.integration_uid",
                         "o.receiver",
                         "o.title",
                         "o.kind",
                         "o.state",
                         "o.firing",
                         "o.resolved",
                         "o.decided_at",
                         "o.finished_at",
                         {"attempts", "(SELECT COUNT(*) FROM alert_attempt a WHERE a.nkey = o.nkey AND a.outcome <> 'settled')"},
                         {"is_repeat_possible", "CASE WHEN %4 OR %5 THEN 1 ELSE 0 END"},
                         "o.last_error",
                         {"node", "COALESCE(n.name, o.owner)"},
                         "o.in_place_of",
                         {"last_reason", "%1"},
                         "o.integration_name",
                         {"problem", "CASE WHEN %2 THEN 'overdue' WHEN %3 THEN 'failed' ELSE '' END"},
                         {"dismissed_by", "CASE WHEN o.dismissed_at >= o.finished_at THEN o.dismissed_by ELSE '' END"}});
const QString entryColumns = notificationColumns.list().arg(lastReasonColumn, outboxsql::isOverdue, outboxsql::isFailed,
                                                            outboxsql::isRepeated, outboxsql::mayBeRepeated);
const QString entryTables = u"alert_outbox o LEFT JOIN cluster_node n ON n.node_id = SUBSTR(o.owner, 1, 36)"_s;

NotificationEntry readEntry(const Row &row, bool showsReasons)
{
    return {.idempotencyKey = row.text(notificationColumns["nkey"]),
            .groupId = row.text(notificationColumns["group_id"]),
            .integration = row.text(notificationColumns["integration_uid"]),
            .receiver = row.text(notificationColumns["receiver"]),
            .title = row.text(notificationColumns["title"]),
            .kind = row.text(notificationColumns["kind"]),
            .state = row.text(notificationColumns["state"]),
            .firing = row.integer(notificationColumns["firing"]),
            .resolved = row.integer(notificationColumns["resolved"]),
            .decidedAt = row.integer(notificationColumns["decided_at"]),
            .finishedAt = row.optionalInteger(notificationColumns["finished_at"]),
            .attempts = row.integer(notificationColumns["attempts"]),
            .isRepeatPossible = row.truth(notificationColumns["is_repeat_possible"]),
            .node = row.text(notificationColumns["node"]),
            .error =
                withFailureReason(row.text(notificationColumns["last_error"]), row.text(notificationColumns["last_reason"]), showsReasons),
            .fallbackFor = row.text(notificationColumns["in_place_of"]),
            .integrationName = row.text(notificationColumns["integration_name"]),
            .problem = row.text(notificationColumns["problem"]),
            .dismissedBy = row.text(notificationColumns["dismissed_by"])};
}

/// Empty for the name of a stored state.
QString conditionOfState(const QString &state)
{
    return state == "pending"_L1   ? outboxsql::isPending
           : state == "overdue"_L1 ? outboxsql::isOverdue
           : state == "failed"_L1  ? outboxsql::isFailed
           : state == "problem"_L1 ? outboxsql::hasProblem
                                   : QString();
}

/// Empty unless @p state is one of HaFigures.
QString conditionOfFigure(const QString &state)
{
    using namespace outboxsql;
    static const QMap<QString, QString> conditions{
        {u"due"_s, u"1 = 1"_s},      {u"once"_s, u"o.state = 'sent' AND NOT (%1 OR %2 OR %3)"_s.arg(isRepeated, mayBeRepeated, isLate)},
        {u"repeated"_s, isRepeated}, {u"possiblyRepeated"_s, mayBeRepeated + u" AND NOT "_s + isRepeated},
        {u"late"_s, isLate},         {u"undelivered"_s, isUndelivered}};
    return conditions.contains(state) ? isDue + u" AND "_s + conditions[state] : QString();
}

/// Selects the rows that DeliveryTotals counts for the contact point @p name: those of its current and its removed integrations.
std::pair<QString, SqlValues> conditionOfReceiver(const QString &name, const CurrentIntegrations &current)
{
    const QString noUid = u"(none)"_s; // SQL has no empty list, and the test of an unsaved integration has the empty uid
    SqlValues own{noUid}, others{noUid};
    for (const auto &[uid, integration] : current)
        (integration.contactPoint == name ? own : others).push_back(uid);
    const auto marks = [](const SqlValues &values) { return QStringList(std::ssize(values), u"?"_s).join(u','); };
    const QString condition =
        u"(o.integration_uid IN (%1) OR (o.receiver = ? AND o.integration_uid NOT IN (%2)))"_s.arg(marks(own), marks(others));
    own.push_back(name);
    own.insert(own.end(), others.begin(), others.end());
    return {condition, own};
}

/// Every placeholder takes the pattern of the same word.
QString conditionOfWord(const Dialect &dialect)
{
    QStringList places;
    for (const QString &column : {u"o.title"_s, u"o.receiver"_s, u"o.integration_name"_s, u"o.last_error"_s})
        places.append(dialect.containsIgnoringCase(column));
    places.append(
        u"SUBSTR(o.owner, 1, 36) IN (SELECT s.node_id FROM cluster_node s WHERE %1)"_s.arg(dialect.containsIgnoringCase(u"s.name"_s)));
    places.append(u"EXISTS (SELECT 1 FROM alert_message_rule m LEFT JOIN alert_rule r ON r.org_id = m.org_id AND r.uid = m.rule_uid"
                  " WHERE m.nkey = o.nkey AND (%1 OR %2))"_s.arg(dialect.containsIgnoringCase(u"m.rule_title"_s),
                                                                 dialect.containsIgnoringCase(u"r.title"_s)));
    return u"(%1)"_s.arg(places.join(u" OR "_s));
}

void readReason(std::string_view json, NotificationGroup &group)
{
    const auto document = JsonDocument::parse(json);
    if (!document)
        return;
    const JsonValue root = document->root();
    if (root["at"].exists())
        group.flushedAt = root["at"].integer();
    if (root["error"].exists())
        group.integrations.push_back(
            {.reason = u"failed"_s, .message = userText("flush.failed", u"No notification could be created: %1"_s, root["error"].text())});
    for (const JsonValue &each : root["integrations"].elements()) {
        FlushedIntegration flushed{
            .integration = each["uid"].text(), .reason = each["reason"].text(), .message = {}, .detail = {}, .idempotencyKey = {}};
        for (const JsonValue &detail : each["detail"].elements())
            flushed.detail.append(detail.text());
        flushed.message = flushMessage(flushed.reason, flushed.detail);
        if (const QString idempotencyKey = each["nkey"].text(); !idempotencyKey.isEmpty())
            flushed.idempotencyKey = idempotencyKey;
        group.integrations.push_back(std::move(flushed));
    }
}

} // namespace

UserText flushMessage(QStringView reason, const QStringList &detail)
{
    const QString names = detail.join(u", "_s);
    if (reason == nameOf(FlushReason::Firing))
        return userText("flush.firing", u"A notification was created: a new alert is firing."_s);
    if (reason == nameOf(FlushReason::Resolved))
        return userText("flush.resolved", u"A notification was created: an alert has resolved."_s);
    if (reason == nameOf(FlushReason::Repeat))
        return userText("flush.repeated", u"A notification was created: alerts are still firing after the repeat interval."_s);
    if (reason == nameOf(FlushReason::Rerouted))
        return userText("flush.rerouted",
                        u"A resolved notification was created: the policies now route the alerts to another contact point."_s);
    if (reason == nameOf(FlushReason::InFlight))
        return userText("flush.stillPending", u"No new notification: the last one is still pending."_s);
    if (reason == nameOf(FlushReason::Muted))
        return userText("flush.muted", u"No notification: the mute timing \"%1\" is active."_s, names);
    if (reason == nameOf(FlushReason::Inactive))
        return userText("flush.outsideActiveInterval", u"No notification: outside the active time interval \"%1\"."_s, names);
    if (reason == nameOf(FlushReason::Suppressed))
        return userText("flush.suppressed", u"No notification: the new alerts are silenced or inhibited (%1)."_s, names);
    if (reason == nameOf(FlushReason::FallbackIdle))
        return userText("flush.fallbackNotNeeded", u"No notification: this is a fallback, and the integration before it has not failed."_s);
    if (reason == nameOf(FlushReason::ResolvedDisabled))
        return userText("flush.resolvedDisabled", u"No notification: resolved notifications are disabled for this integration."_s);
    return userText("flush.unchanged", u"No notification: nothing has changed since the last one."_s);
}

Result<std::vector<NotificationEntry>> NotificationHistory::list(OrgId orgId, const Filter &filter, qint64 limit)
{
    const QString derived = conditionOfState(filter.state);
    QString where = derived.isEmpty() ? u"o.org_id = ?"_s : outboxsql::isOfOrganisation + u" AND "_s + derived;
    SqlValues values{orgId};
    const auto fetch = [&](bool isRequested, const QString &condition, const SqlValues &with) {
        if (!isRequested)
            return;
        where += u" AND "_s + condition;
        values.insert(values.end(), with.begin(), with.end());
    };
    fetch(!filter.rule.isEmpty(), u"o.nkey IN (SELECT nkey FROM alert_message_rule WHERE org_id = ? AND rule_uid = ?)"_s,
          {orgId, filter.rule});
    fetch(filter.isOnCopy, u"(o.finished_at IS NULL OR o.nkey IN (SELECT nkey FROM alert_attempt))"_s, {});
    fetch(!filter.group.isEmpty(), u"o.group_id = ?"_s, {filter.group});
    fetch(!filter.integration.isEmpty(), u"o.integration_uid = ?"_s, {filter.integration});
    const QString figure = conditionOfFigure(filter.state);
    fetch(!figure.isEmpty(), figure, {});
    fetch(!filter.state.isEmpty() && derived.isEmpty() && figure.isEmpty(), u"o.state = ?"_s, {filter.state});
    if (!filter.receiver.isEmpty()) {
        const auto current = TRY(readCurrentIntegrations(m_database, orgId));
        const auto [condition, with] = conditionOfReceiver(filter.receiver, current);
        fetch(true, condition, with);
    }
    for (const QString &word : filter.words) {
        const QString condition = conditionOfWord(m_database.dialect());
        fetch(true, condition, SqlValues(static_cast<std::size_t>(condition.count(u'?')), Dialect::likePattern(word)));
    }
    fetch(filter.from > TimePoint(), u"o.decided_at >= ?"_s, {epochMillisOf(filter.from)});
    fetch(filter.to > TimePoint(), u"o.decided_at <= ?"_s, {epochMillisOf(filter.to)});
    fetch(!filter.beforeKey.isEmpty(), u"(o.decided_at < ? OR (o.decided_at = ? AND o.nkey < ?))"_s,
          {epochMillisOf(filter.beforeTime), epochMillisOf(filter.beforeTime), filter.beforeKey});
    // Selects the page first, so that attempts are counted only for its rows.
    auto entries = m_database.select(
        u"SELECT %1 FROM %2 JOIN (SELECT o.nkey FROM alert_outbox o WHERE %3 ORDER BY o.decided_at DESC, o.nkey DESC LIMIT %4) AS chosen"
        " ON chosen.nkey = o.nkey ORDER BY o.decided_at DESC, o.nkey DESC"_s.arg(entryColumns, entryTables, where, QString::number(limit)),
        values, [&](const Row &row) { return readEntry(row, filter.showsReasons); });
    if (entries)
        TRY(addNames(orgId, *entries));
    return entries;
}

Result<std::optional<NotificationHistory::Found>> NotificationHistory::find(OrgId orgId, const QString &idempotencyKey, bool showsReasons)
{
    auto found = m_database.selectOne(
        u"SELECT %1, o.payload, COALESCE(d.name, o.decided_by) FROM %2 LEFT JOIN cluster_node d"
        " ON d.node_id = SUBSTR(o.decided_by, 1, 36) WHERE o.org_id = ? AND o.nkey = ?"_s.arg(entryColumns, entryTables),
        {orgId, idempotencyKey}, [&](const Row &row) {
            constexpr int payloadColumn = notificationColumns.size(), decidedByColumn = payloadColumn + 1;
            return Found{readEntry(row, showsReasons), row.text(decidedByColumn), row.utf8(payloadColumn)};
        });
    if (found && *found)
        TRY(addNames(orgId, {&(*found)->entry, 1}));
    return found;
}

Result<std::vector<NotificationAttempt>> NotificationHistory::attempts(const QString &idempotencyKey, bool showsReasons)
{
    static constexpr Columns columns(
        {{"node", "COALESCE(n.name, a.node)"}, "a.fence", "a.attempt", "a.armed_at", "a.ended_at", "a.outcome", "a.detail", "a.reason"});
    return m_database.select(
        columns.select(u"FROM alert_attempt a"
                       " LEFT JOIN cluster_node n ON n.node_id = SUBSTR(a.node, 1, 36) WHERE a.nkey = ? ORDER BY a.fence, a.attempt"_s),
        {idempotencyKey}, [&](const Row &row) {
            return NotificationAttempt{.node = row.text(columns["node"]),
                                       .fence = row.integer(columns["fence"]),
                                       .attempt = row.integer(columns["attempt"]),
                                       .armedAt = row.integer(columns["armed_at"]) > 0 ? std::optional(row.integer(columns["armed_at"]))
                                                                                       : std::nullopt,
                                       .endedAt = row.optionalInteger(columns["ended_at"]),
                                       .outcome = row.text(columns["outcome"]),
                                       .detail = withFailureReason(row.text(columns["detail"]), row.text(columns["reason"]), showsReasons)};
        });
}

Result<std::map<QString, NotificationHistory::Rules>> NotificationHistory::rulesOf(const std::vector<NotificationEntry> &messages)
{
    std::map<QString, Rules> rules;
    SqlValues keys;
    for (const NotificationEntry &message : messages)
        keys.push_back(message.idempotencyKey);
    if (keys.empty())
        return rules;
    const QString marks = QStringList(static_cast<qsizetype>(keys.size()), u"?"_s).join(u',');
    TRY(m_database.forEach(
        u"SELECT r.nkey, r.rule_uid, o.grid_from, o.decided_at FROM alert_message_rule r JOIN alert_outbox o ON o.nkey = r.nkey"
        " WHERE r.nkey IN (%1) ORDER BY r.rule_uid"_s.arg(marks),
        keys, [&](const Row &row) {
            Rules &named = rules[row.text(0)];
            named.uids.append(row.text(1));
            named.groupStartedAt = fromEpochMillis(row.integer(2));
            named.decidedAt = fromEpochMillis(row.integer(3));
        }));
    return rules;
}

/// Adds the names of rules and integrations.
Result<void> NotificationHistory::addNames(OrgId orgId, std::span<NotificationEntry> messages)
{
    if (messages.empty())
        return {};
    std::map<QString, NotificationEntry *> byKey;
    SqlValues keys;
    for (NotificationEntry &message : messages) {
        byKey[message.idempotencyKey] = &message;
        keys.push_back(message.idempotencyKey);
    }
    const auto named = m_database.forEach(
        u"SELECT m.nkey, m.rule_uid, COALESCE(r.title, m.rule_title) FROM alert_message_rule m"
        " LEFT JOIN alert_rule r ON r.org_id = m.org_id AND r.uid = m.rule_uid WHERE m.nkey IN (%1) ORDER BY m.rule_uid"_s.arg(
            QStringList(std::ssize(keys), u"?"_s).join(u',')),
        keys, [&](const Row &row) {
            NotificationEntry &message = *byKey.at(row.text(0));
            ++message.ruleCount;
            if (message.rules.size() < maxNamedRules)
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

Result<QMap<QString, QString>> NotificationHistory::lastErrors(OrgId orgId, bool showsReasons)
{
    const auto current = TRY(readCurrentIntegrations(m_database, orgId));
    QMap<QString, QString> errors;
    TRY(m_database.forEach(
        u"SELECT o.integration_uid, o.receiver, o.last_error, %1 FROM (SELECT MIN(o.nkey) AS nkey FROM (SELECT o.integration_uid,"
        " MAX(o.decided_at) AS decided_at FROM alert_outbox o WHERE %2 GROUP BY o.integration_uid) AS newest JOIN alert_outbox o"
        " ON o.integration_uid = newest.integration_uid AND o.decided_at = newest.decided_at WHERE %2 GROUP BY o.integration_uid)"
        " AS chosen JOIN alert_outbox o ON o.nkey = chosen.nkey ORDER BY o.decided_at"_s.arg(
            lastReasonColumn, outboxsql::isOfOrganisation + u" AND o.last_error <> '' AND "_s + outboxsql::hasProblem),
        {orgId, orgId}, [&](const Row &row) {
            const auto known = current.find(row.text(0));
            errors[known == current.end() ? row.text(1) : known->second.contactPoint] =
                withFailureReason(row.text(2), row.text(3), showsReasons);
        }));
    return errors;
}

Result<std::vector<NotificationHistory::Group>> NotificationHistory::groups(OrgId orgId)
{
    std::map<QString, Group> found;
    const auto read = m_database.forEach(
        u"SELECT group_id, group_labels, next_flush_at, last_why, grid_from FROM alert_group WHERE org_id = ? ORDER BY next_flush_at LIMIT %1"_s
            .arg(maxGroups),
        {orgId}, [&](const Row &row) {
            NotificationGroup group{
                .groupId = row.text(0), .labels = {}, .alerts = 0, .flushedAt = {}, .nextFlushAt = {}, .integrations = {}};
            for (const auto &[name, value] : readLabels(row.utf8(1)))
                group.labels[QString::fromStdString(name)] = QString::fromStdString(value);
            if (fromEpochMillis(row.integer(2)) != neverFlushed)
                group.nextFlushAt = row.integer(2);
            readReason(row.utf8(3), group);
            const QString id = group.groupId;
            found[id] = {std::move(group), {{}, fromEpochMillis(row.integer(4)), fromEpochMillis(row.integer(4))}};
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

/// Deletes from @p tables the rows whose @p column is in the result of @p select.
Result<qint64> NotificationHistory::removeMessages(Millis olderThan, qint64 limit)
{
    // A delivered notification is kept longer than the failed ones before it, which would otherwise count as failed again.
    const SqlValues keys = TRY(m_database.select(
        u"SELECT o.nkey FROM alert_outbox o WHERE o.finished_at < SCANNOW - ?"
        " AND o.state IN ('sent', 'unknown', 'dead', 'superseded', 'withheld') AND NOT %1"
        " AND NOT EXISTS (SELECT 1 FROM alert_outbox f WHERE o.state = 'sent' AND f.group_id = o.group_id"
        " AND f.integration_uid = o.integration_uid AND f.state IN ('dead', 'unknown') AND f.seq < o.seq)"
        " AND NOT EXISTS (SELECT 1 FROM alert_told WHERE open_nkey = o.nkey) LIMIT %2"_s.arg(outboxsql::isFailed, QString::number(limit)),
        {static_cast<qint64>(olderThan.count())}, [](const Row &row) { return SqlValue(row.text(0)); }));
    TRY(writeByKeys(m_database, u"DELETE FROM alert_message_rule WHERE nkey IN %1"_s, {}, keys));
    TRY(OutboxStore(m_database).remove(keys));
    return std::ssize(keys);
}

Result<qint64> NotificationHistory::removeIdleGroups(Millis olderThan, qint64 limit)
{
    const SqlValues ids = TRY(m_database.select(
        u"SELECT group_id FROM alert_group WHERE next_flush_at = ? AND grid_from < DBNOW - ?"
        " AND NOT EXISTS (SELECT 1 FROM alert_group_member WHERE alert_group_member.group_id = alert_group.group_id)"
        " AND NOT EXISTS (SELECT 1 FROM alert_outbox WHERE alert_outbox.group_id = alert_group.group_id AND (finished_at IS NULL OR finished_at > DBNOW - ?))"
        " LIMIT %1 {forupdate} {skiplocked}"_s.arg(limit), // a transaction that wakes one of these groups waits, then recreates it
        {epochMillisOf(neverFlushed), static_cast<qint64>(olderThan.count()), static_cast<qint64>(olderThan.count())},
        [](const Row &row) { return SqlValue(row.text(0)); }));
    TRY(writeByKeys(m_database, u"DELETE FROM alert_told WHERE group_id IN %1"_s, {}, ids));
    TRY(writeByKeys(m_database, u"DELETE FROM alert_group WHERE group_id IN %1"_s, {}, ids));
    return std::ssize(ids);
}

} // namespace mdash
