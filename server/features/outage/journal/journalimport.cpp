#include "features/outage/journal/journalimport.h"

#include "api/describedjson.h"
#include "base/try.h"
#include "features/identity/sessions/sessionsstore.h"
#include "features/identity/sessions/signedoutuser.h"
#include "features/outage/journal/deliveryentry.h"
#include "platform/cluster/leases.h"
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

OutageEntry entryOfEvent(const QString &kind, const QString &nodeName, TimePoint time)
{
    std::string row = jsonBody([&](JsonWriter &json) {
        json.beginObject().member("happened_at", epochMillisOf(time)).member("kind", kind).member("node", nodeName);
        json.member("subject", "").member("detail", "").endObject();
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

JournalImport::JournalImport(WorkerBase &worker, Services services)
    : databaseAlert(worker.database, services.configs), m_node(worker.node), m_database(worker.database),
      m_silences(worker.database, services.silences, services.authorizer), m_received(services.received)
{}

/// @p entries are from one post.
Result<void> JournalImport::applyPostedAlerts(std::span<const OutageEntry> entries)
{
    std::map<OrgId, ReceivedAlerts> byOrganisation;
    for (const OutageEntry &entry : entries) {
        const JsonDocument document = TRY(JsonDocument::parse(entry.body.text));
        const JsonValue body = document.root();
        byOrganisation[OrgId{entry.key.section(u'/', 0, 0).toLongLong()}][entry.key.section(u'/', 1).toStdString()] = {
            readLabels(body["labels"].string()), readLabels(body["annotations"].string()), fromEpochMillis(body["startsAt"].integer()),
            fromEpochMillis(body["endsAt"].integer())};
    }
    for (const auto &[orgId, alerts] : byOrganisation)
        TRY(m_received.replay(orgId, alerts, fromEpochMillis(entries.front().time)));
    return {};
}

Result<void> JournalImport::applyDelivery(const OutageEntry &entry)
{
    JournalledAttempt delivery = TRY(attemptOfEntry(entry));
    const TimePoint now = m_node.clock.now() + m_node.clockOffset();
    const Millis retention = m_node.settings->duration(u"unified_alerting"_s, u"notification_log_retention"_s);
    if ((m_isOnCopy && delivery.record.owner == m_node.leases->owner()) || delivery.report.endedAt < now - retention)
        return {};
    for (JournalRecord::Member &each : delivery.record.members) {
        if (each.instance.ruleUid == receivedRuleUid && each.instance.isFiring())
            each.previousState = nameOf(AlertState::Normal); // nothing else has the history of posted alerts
        if (!m_isOnCopy && each.instance.ruleUid == databaseRuleUid)
            TRY(databaseAlert.resolve(each.instance, now));
    }
    return repairNotification(m_database, delivery, m_isOnCopy ? RepairCause::OutageOnCopy : RepairCause::Outage).map([](bool) {});
}

Result<void> JournalImport::applySession(const JsonValue &row)
{
    const auto id = TRY(m_database.selectOne(u"SELECT id FROM user_session WHERE sid_hash = ?"_s, {row["sid_hash"].text()},
                                             [](const Row &found) { return found.id<SessionId>(0); }));
    if (id && row["revoked_at"].isNumber())
        TRY(SessionsStore(m_database).revoke(*id, row["revoked_why"].text()));
    else if (id && m_isOnCopy && row["writes_until"].isNumber())
        TRY(m_database.execute(u"UPDATE user_session SET writes_until = ?, write_reason = ? WHERE id = ?"_s,
                               {static_cast<qint64>(row["writes_until"].integer()), row["write_reason"].text(), *id}));
    return {};
}

/// The event does not say why a user was signed out, so all of that user's access ends.
Result<void> JournalImport::applyRevocation(const OutageEntry &entry, const QString &payload)
{
    if (const UserId user = signedOutUser(payload); user.isSet()) {
        TRY(m_database.execute(u"DELETE FROM user_session WHERE user_id = ? AND revoked_at IS NULL"_s, {user}));
        TRY(m_database.execute(u"DELETE FROM api_token WHERE service_account_id = ?"_s, {user}));
    } else {
        TRY(m_database.execute(
            u"UPDATE %1 SET revoked_at = ? WHERE id = ?"_s.arg(payload.startsWith(u"token ") ? u"api_token"_s : u"user_session"_s),
            {entry.time, payload.section(u' ', -1).toLongLong()}));
    }
    return {};
}

Result<void> JournalImport::insertOnce(const QString &table, const JsonValue &row, const QString &condition, const SqlValues &values)
{
    return m_database.transact([&](Transaction &) -> Result<void> {
        TRY(m_database.forEach(u"SELECT 1 FROM schema_state {forupdate}"_s, {}, [](const Row &) {}));
        const auto stored =
            TRY(m_database.selectOne(u"SELECT 1 FROM %1 WHERE %2"_s.arg(table, condition), values, [](const Row &) { return true; }));
        return stored ? Result<void>() : m_rows.write(table, row);
    });
}

Result<void> JournalImport::applyOne(const OutageEntry &entry)
{
    if (entry.kind == OutageEntry::delivery)
        return applyDelivery(entry);
    const JsonDocument document = TRY(JsonDocument::parse(entry.body.text));
    const JsonValue body = document.root();
    if (entry.kind == OutageEntry::silence)
        return m_silences.apply(entry, body, !m_isOnCopy);
    if (entry.kind == OutageEntry::session)
        return applySession(body);
    if (m_isOnCopy)
        return entry.kind == OutageEntry::revocation ? applyRevocation(entry, body["payload"].text()) : Result<void>();
    if (entry.kind == OutageEntry::audit)
        return insertOnce(u"audit_event"_s, body, u"created_at = ? AND trace_id = ?"_s, {entry.time, entry.key});
    if (entry.kind == OutageEntry::event)
        return insertOnce(u"cluster_history"_s, body, u"happened_at = ? AND kind = ? AND node = ?"_s,
                          {entry.time, body["kind"].text(), body["node"].text()});
    return {};
}

Result<void> JournalImport::apply(const OutageEntries &entries)
{
    for (auto first = entries.begin(); first != entries.end();) {
        const bool isPost = first->kind == OutageEntry::postedAlert;
        const auto end = std::find_if(first + 1, entries.end(), [&](const OutageEntry &each) {
            return !isPost || each.kind != first->kind || each.time != first->time;
        });
        auto applied = isPost ? applyPostedAlerts({first, end}) : applyOne(*first);
        if (!applied && applied.error().code == ErrorCode::Unavailable)
            return applied;
        if (!applied)
            qCritical().noquote() << "failed to apply an entry of the outage journal" << "kind" << first->kind << "key" << first->key
                                  << "reason" << applied.error().detail;
        first = end;
    }
    return {};
}

} // namespace mdash
