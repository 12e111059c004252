#include "features/alerting/delivery/journalrecord.h"

#include "features/alerting/outbox/outboxstore.h"
#include "features/alerting/states/alertstatesstore.h"
#include "features/alerting/states/fieldstream.h"
#include "platform/cluster/lostcommits.h"
#include "platform/storage/batchwrite.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

template<>
struct FieldsOf<JournalRecord::Member>
{
    static void visit(auto &member, auto &stream)
    {
        auto &alert = member.instance;
        stream.all(alert.orgId.value, alert.ruleUid, alert.labelsHash, alert.labels, alert.annotations, alert.state, alert.reason,
                   alert.value, alert.startsAt, alert.since, alert.resolvedAt, alert.lastTick, member.previousState, member.routes);
    }
};

template<>
struct FieldsOf<JournalRecord>
{
    static constexpr int format = 1; // raise it when one of the two lists changes
    static void visit(auto &record, auto &stream)
    {
        auto &message = record.message;
        stream.all(record.timelineId, message.idempotencyKey, message.orgId.value, message.groupId, message.integrationUid, message.seq,
                   message.isAtMostOnce, message.payload, message.fence, message.attempt, message.ambiguousAttempts, message.decidedAt,
                   message.claimedAt, message.configVersion, record.kind, record.owner, record.decidedBy, record.receiver, record.title,
                   record.fallbackFor, record.integrationName, record.firing, record.resolved, record.notifiedSet, record.ruleUids,
                   record.previousSet, record.previousAt, record.routeUid, record.groupLabels, record.ownRoute, record.scheduleOrigin,
                   record.members);
    }
};

namespace {

constexpr Columns journalColumns({"o.nkey",
                                  "o.kind",
                                  "o.owner",
                                  "o.decided_by",
                                  "o.receiver",
                                  "o.title",
                                  "o.in_place_of",
                                  "o.integration_name",
                                  "o.firing",
                                  "o.resolved",
                                  "o.tells",
                                  "t.told",
                                  "t.told_at",
                                  "g.route_uid",
                                  "g.group_labels",
                                  "g.own_route",
                                  "g.grid_from",
                                  {"timeline", timelineIdSql.data()},
                                  {"rules", "(SELECT {joined r.rule_uid} FROM alert_message_rule r WHERE r.nkey = o.nkey)"},
                                  {"is_first_after_loss",
                                   "(SELECT CASE WHEN d.commits_lost_at < SCANNOW - ? THEN 0 WHEN EXISTS (SELECT 1 FROM alert_outbox p"
                                   " WHERE p.group_id = o.group_id AND p.integration_uid = o.integration_uid AND p.state = 'sent'"
                                   " AND p.decided_at > d.commits_lost_at) THEN 0 ELSE 1 END FROM database_timeline d WHERE d.one = 1)"}});

JournalRecord readJournalRow(const Row &row)
{
    return {.timelineId = row.text(journalColumns["timeline"]),
            .kind = row.text(journalColumns["kind"]),
            .owner = row.text(journalColumns["owner"]),
            .decidedBy = row.text(journalColumns["decided_by"]),
            .receiver = row.text(journalColumns["receiver"]),
            .title = row.text(journalColumns["title"]),
            .fallbackFor = row.text(journalColumns["in_place_of"]),
            .integrationName = row.text(journalColumns["integration_name"]),
            .firing = row.integer(journalColumns["firing"]),
            .resolved = row.integer(journalColumns["resolved"]),
            .notifiedSet = NotifiedSet::fromBytes(row.bytes(journalColumns["tells"])),
            .ruleUids = row.text(journalColumns["rules"]).split(u',', Qt::SkipEmptyParts),
            .previousSet = NotifiedSet::fromBytes(row.bytes(journalColumns["told"])),
            .previousAt = fromEpochMillis(row.integer(journalColumns["told_at"])),
            .routeUid = row.utf8(journalColumns["route_uid"]),
            .groupLabels = row.utf8(journalColumns["group_labels"]),
            .ownRoute = row.utf8(journalColumns["own_route"]),
            .scheduleOrigin = fromEpochMillis(row.integer(journalColumns["grid_from"]))};
}

using JournalMembers = std::map<std::string, std::vector<JournalRecord::Member>>; // by group

Result<JournalMembers> readJournalMembers(Database &database, std::span<const ClaimedNotification> messages)
{
    JournalMembers members;
    SqlValues groupIds;
    for (const ClaimedNotification &message : messages) {
        if (members.try_emplace(message.groupId).second)
            groupIds.push_back(SqlValue::text(message.groupId));
    }
    static const QString sql =
        u"SELECT m.group_id, t.from_state, t.routes, "_s + instanceColumns(u"i"_s) +
        u" FROM alert_group_member m JOIN alert_instance i ON i.org_id = m.org_id AND i.rule_uid = m.rule_uid"
        " AND i.labels_hash = m.labels_hash LEFT JOIN alert_transition t ON t.org_id = i.org_id AND t.rule_uid = i.rule_uid"
        " AND t.labels_hash = i.labels_hash AND t.tick = i.since WHERE m.group_id IN %1"_s;
    TRY(selectByKeys(database, sql, {}, groupIds,
                     [&](const Row &row) { members[row.utf8(0)].push_back({readInstance(row, 3), row.text(1), row.utf8(2)}); }));
    return members;
}

} // namespace

QByteArray JournalRecord::bytes() const
{
    constexpr int fastest = 1;
    return qCompress(bytesOfFields(*this), fastest);
}

std::optional<JournalRecord> JournalRecord::fromBytes(const QByteArray &bytes)
{
    return bytes.isEmpty() ? std::nullopt : fieldsFromBytes<JournalRecord>(qUncompress(bytes));
}

Result<void> prepareForJournal(Database &database, std::span<ClaimedNotification> messages)
{
    std::map<std::string, ClaimedNotification *> byKey;
    SqlValues keys, possibleDuplicates;
    for (ClaimedNotification &message : messages) {
        byKey[message.idempotencyKey] = &message;
        keys.push_back(SqlValue::text(message.idempotencyKey));
    }
    const JournalMembers members = TRY(readJournalMembers(database, messages));
    static const QString sql = journalColumns.select(
        u"FROM alert_outbox o JOIN alert_group g ON g.group_id = o.group_id"
        " JOIN alert_told t ON t.group_id = o.group_id AND t.integration_uid = o.integration_uid WHERE o.nkey IN %1"_s);
    TRY(selectByKeys(database, sql, {static_cast<qint64>(lostCommitsPeriod.count())}, keys, [&](const Row &row) {
        ClaimedNotification &message = *byKey.at(row.utf8(journalColumns["nkey"]));
        if (message.ambiguousAttempts == 0 && row.truth(journalColumns["is_first_after_loss"])) {
            message.ambiguousAttempts = 1;
            possibleDuplicates.push_back(SqlValue::text(message.idempotencyKey));
        }
        JournalRecord record = readJournalRow(row);
        record.message = message;
        record.members = members.at(message.groupId);
        message.journalRecord = record.bytes();
    }));
    return OutboxStore(database).markPossibleDuplicates(possibleDuplicates);
}

} // namespace mdash
