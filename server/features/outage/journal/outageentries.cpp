#include "features/outage/journal/outageentries.h"

#include "base/try.h"
#include "features/alerting/states/alertinstance.h"
#include "features/outage/journal/journalrows.h"
#include "platform/http/response.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

OutageEntries entriesOfPostedAlerts(OrgId orgId, const ReceivedAlerts &alerts, TimePoint postedAt)
{
    OutageEntries entries;
    for (const auto &[hash, alert] : alerts) {
        std::string body;
        JsonWriter json(body);
        json.beginObject().member("labels", writeLabels(alert.labels)).member("annotations", writeLabels(alert.annotations));
        json.member("startsAt", epochMillisOf(alert.startsAt)).member("endsAt", epochMillisOf(alert.endsAt)).endObject();
        entries.push_back({OutageEntry::postedAlert,
                           u"%1/%2"_s.arg(orgId.value).arg(QString::fromStdString(hash)),
                           epochMillisOf(postedAt),
                           {std::move(body)}});
    }
    return entries;
}

OutageEntry entryOfEvent(const QString &kind, const QString &nodeName, TimePoint time, const QString &subject)
{
    std::string row = jsonBody([&](JsonWriter &json) {
        json.beginObject().member("happened_at", epochMillisOf(time)).member("kind", kind).member("node", nodeName);
        json.member("subject", subject.left(190)).member("detail", "").endObject();
    });
    return {
        OutageEntry::event, u"%1/%2/%3"_s.arg(kind, nodeName, QString::number(epochMillisOf(time))), epochMillisOf(time), {std::move(row)}};
}

OutageEntry entryOfRevocation(qint64 eventId, const QString &payload, TimePoint time)
{
    return {OutageEntry::revocation, QString::number(eventId), epochMillisOf(time), {jsonBody([&](JsonWriter &json) {
                json.beginObject().member("payload", payload).endObject();
            })}};
}

OutageEntry entryOfResult(const PeerEvaluation::Evaluated &result)
{
    return {
        OutageEntry::result,
        u"%1/%2"_s.arg(result.orgId.value).arg(result.ruleUid),
        epochMillisOf(result.outcome.tick),
        {jsonBody([&](JsonWriter &json) { json.beginObject().member("result", result.bytes().toBase64().toStdString()).endObject(); })}};
}

std::optional<PeerEvaluation::Evaluated> resultOfEntry(const OutageEntry &entry)
{
    const auto body = JsonDocument::parse(entry.body.text, {.bytes = entry.body.text.size()});
    return body ? PeerEvaluation::Evaluated::fromBytes(QByteArray::fromBase64(body->root()["result"].text().toLatin1())) : std::nullopt;
}

Result<OutageEntries> entriesOfSilences(Database &database, OrgId orgId, TimePoint since, const SilenceAuthor &author)
{
    auto changed = TRY(database.select(
        u"SELECT id, updated_at FROM alert_silence WHERE org_id %1 ? AND updated_at >= ?"_s.arg(orgId.isSet() ? u"="_s : u">"_s),
        {orgId.value, epochMillisOf(since)},
        [](const Row &row) { return OutageEntry{OutageEntry::silence, row.text(0), row.integer(1)}; }));
    JournalRows rows(database);
    for (OutageEntry &entry : changed) {
        const RawJson row = TRY(rows.read(u"alert_silence"_s, entry.key));
        entry.body.text = jsonBody([&](JsonWriter &json) {
            json.beginObject().rawMember("row", row.text).member("userId", author.userId.value).member("tokenId", author.tokenId.value);
            json.member("author", author.name).member("actions", author.actions).endObject();
        });
    }
    return changed;
}

Result<OutageEntries> entriesOfAcknowledgements(Database &database, TimePoint since)
{
    const auto read = [](const Row &row) {
        return OutageEntry{OutageEntry::acknowledgement, row.text(0), row.integer(1), {jsonBody([&](JsonWriter &json) {
                               json.beginObject().member("endsAt", row.integer(2)).member("acknowledgement", row.text(3)).endObject();
                           })}};
    };
    return database.select(
        u"SELECT id, updated_at, ends_at, acknowledgement FROM alert_silence WHERE acknowledged_rule <> '' AND updated_at >= ?"_s,
        {epochMillisOf(since)}, read);
}

Result<OutageEntries> entriesOfStoredPosts(Database &database, TimePoint since)
{
    OutageEntries entries;
    const auto add = [&](const Row &row) {
        const ReceivedAlert alert{readLabels(row.utf8(2)), readLabels(row.utf8(3)), fromEpochMillis(row.integer(4)),
                                  fromEpochMillis(row.integer(5))};
        entries.push_back(entriesOfPostedAlerts(row.id<OrgId>(0), {{row.utf8(1), alert}}, fromEpochMillis(row.integer(6))).front());
    };
    TRY(database.forEach(u"SELECT i.org_id, i.labels_hash, i.labels, i.annotations, i.starts_at, COALESCE(i.resolved_at, r.ends_at),"
                         " i.last_tick FROM alert_instance i LEFT JOIN alert_received r ON r.org_id = i.org_id"
                         " AND r.labels_hash = i.labels_hash WHERE i.rule_uid = ? AND i.last_tick >= ? ORDER BY i.last_tick"_s,
                         {QString(receivedRuleUid), epochMillisOf(since)}, add));
    return entries;
}

Result<OutageEntries> entriesOfSignIns(Database &copy)
{
    const auto read = [](const Row &row) {
        return OutageEntry{OutageEntry::signIn, row.text(0), row.integer(1), {jsonBody([&](JsonWriter &json) {
                               json.beginObject().member("userId", row.integer(2)).member("userUid", row.text(3));
                               json.member("n", row.integer(4)).member("address", row.text(5)).member("userAgent", row.text(6)).endObject();
                           })}};
    };
    return copy.select(u"SELECT s.sid_hash, s.created_at, u.id, u.uid, s.n, s.client_ip, s.user_agent FROM user_session s"
                       " JOIN user_account u ON u.id = s.user_id WHERE s.copy_hash IS NULL AND s.revoked_at IS NULL"_s,
                       {}, read);
}

Result<OutageEntries> entriesOfAuditEvent(Database &database, const QString &traceId)
{
    const auto event = TRY(database.selectOne(u"SELECT id, created_at FROM audit_event WHERE trace_id = ? ORDER BY id DESC LIMIT 1"_s,
                                              {traceId}, [](const Row &row) { return std::pair(row.integer(0), row.integer(1)); }));
    if (!event)
        return OutageEntries();
    RawJson row = TRY(JournalRows(database).read(u"audit_event"_s, event->first));
    return OutageEntries{{OutageEntry::audit, traceId, event->second, std::move(row)}};
}

} // namespace mdash
