#include "features/outage/journal/journalimport.h"

#include "api/codec/describedjson.h"
#include "base/try.h"
#include "features/alerting/delivery/trialdelivery.h"
#include "features/identity/people/usersstore.h"
#include "features/identity/sessions/sessionsstore.h"
#include "features/identity/sessions/signedoutuser.h"
#include "features/outage/journal/deliveryentry.h"
#include "platform/cluster/clusterhistory.h"
#include "platform/storage/sqlfailure.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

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
        TRY(m_services.received.replay(orgId, alerts, fromEpochMillis(entries.front().time)));
    return {};
}

Result<void> JournalImport::applyDelivery(const OutageEntry &entry)
{
    JournalledAttempt delivery = TRY(attemptOfEntry(entry));
    const TimePoint now = m_services.now();
    if (delivery.record.owner == m_services.ownerOnCopy || delivery.report.endedAt < now - m_services.logRetention)
        return {};
    for (JournalRecord::Member &each : delivery.record.members) {
        if (each.instance.ruleUid == receivedRuleUid && each.instance.isFiring())
            each.previousState = nameOf(AlertState::Normal); // nothing else has the history of posted alerts
        if (!m_isOnCopy && each.instance.ruleUid == databaseRuleUid)
            TRY(databaseAlert.resolve(each.instance, now));
    }
    return repairNotification(m_database, delivery, m_isOnCopy ? RepairCause::OutageOnCopy : RepairCause::Outage).map([](bool) {});
}

Result<void> JournalImport::endSilence(const OutageEntry &entry, const QString &author)
{
    return m_database.transact([&](Transaction &) -> Result<void> {
        const qint64 ended = TRY(m_database.execute(
            u"UPDATE alert_silence SET starts_at = CASE WHEN starts_at > SCANNOW THEN SCANNOW ELSE starts_at END, ends_at = SCANNOW,"
            " updated_at = updated_at + 1 WHERE id = ? AND updated_at = ? AND ends_at > SCANNOW"_s,
            {entry.key, entry.time}));
        return ended > 0 ? recordHistory(m_database, u"outage-silence-ended"_s, {}, entry.key, author) : Result<void>();
    });
}

/// Keeps a later change. In the shared database, ends the silence if its author is no longer allowed to write it.
Result<void> JournalImport::applySilence(const OutageEntry &entry, const JsonValue &body)
{
    TRY(m_database.transact([&](Transaction &) -> Result<void> {
        const auto found = [](const Row &) { return true; };
        const auto organisation =
            TRY(m_database.selectOne(u"SELECT 1 FROM org WHERE id = ? {forupdate}"_s, {OrgId{body["row"]["org_id"].integer()}}, found));
        const auto stored =
            TRY(m_database.selectOne(u"SELECT 1 FROM alert_silence WHERE id = ? AND updated_at >= ?"_s, {entry.key, entry.time}, found));
        return organisation && !stored ? m_rows.write(u"alert_silence"_s, body["row"]) : Result<void>();
    }));
    auto allowed = m_isOnCopy ? Result<void>() : m_services.requireAuthor(entry, body);
    return allowed || allowed.error().code == ErrorCode::Unavailable ? allowed : endSilence(entry, body["author"].text());
}

/// It never revives one that a user, or its author's loss of access, has ended.
Result<void> JournalImport::applyAcknowledgement(const OutageEntry &entry, const JsonValue &body)
{
    TRY(m_database.execute(
        u"UPDATE alert_silence SET ends_at = ?, acknowledgement = ?, updated_at = ?"
        " WHERE id = ? AND updated_at < ? AND ends_at > SCANNOW AND acknowledged_rule <> ''"_s,
        {static_cast<qint64>(body["endsAt"].integer()), body["acknowledgement"].text(), entry.time, entry.key, entry.time}));
    return {};
}

/// A session whose user has lost access is stored as revoked, so that no later import can revive it.
Result<void> JournalImport::applySignIn(const OutageEntry &entry, const JsonValue &body)
{
    const UserId userId{body["userId"].integer()};
    const auto user = TRY(UsersStore(m_database).find(userId));
    const bool isSameUser = user && user->uid == body["userUid"].text(); // a restored database may have given the id to another
    const bool mayHaveEnded = !m_isOnCopy && m_services.now() - fromEpochMillis(entry.time) > SessionsStore::endedRetention;
    const auto revokedAt = isSameUser && !user->isDisabled && !mayHaveEnded ? std::nullopt : std::optional(epochMillisOf(m_services.now()));
    TRY(m_database.execute(u"INSERT INTO user_session (sid_hash, user_id, n, created_at, rotated_at, seen_at, client_ip, user_agent,"
                           " revoked_at) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?) {ifabsent sid_hash}"_s,
                           {entry.key, userId, static_cast<qint64>(body["n"].integer()), entry.time, entry.time, entry.time,
                            body["address"].text(u""_s), body["userAgent"].text(u""_s), revokedAt}));
    return {};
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
        // The id is the database's. A session that began in the outage may have the same one here.
        const QString table = payload.startsWith(u"token ") ? u"api_token"_s : u"user_session"_s;
        TRY(m_database.execute(u"UPDATE %1 SET revoked_at = ? WHERE id = ? AND copy_hash IS NOT NULL"_s.arg(table),
                               {entry.time, payload.section(u' ', -1).toLongLong()}));
    }
    return {};
}

Result<void> JournalImport::insertOnce(const QString &table, const JsonValue &row, const QString &condition, const SqlValues &values)
{
    const auto find = [&] {
        return m_database.selectOne(u"SELECT 1 FROM %1 WHERE %2"_s.arg(table, condition), values, [](const Row &) { return true; });
    };
    const auto earlier = TRY(find()); // waits for a locked table before others wait for this transaction
    if (earlier)
        return {};
    return m_database.transact([&](Transaction &) -> Result<void> {
        TRY(m_database.forEach(u"SELECT 1 FROM schema_state {forupdate}"_s, {}, [](const Row &) {}));
        const auto stored = TRY(find());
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
        return applySilence(entry, body);
    if (entry.kind == OutageEntry::acknowledgement)
        return applyAcknowledgement(entry, body);
    if (entry.kind == OutageEntry::signIn)
        return applySignIn(entry, body);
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

Result<JournalImport::Skipped> JournalImport::apply(const OutageEntries &entries)
{
    Skipped skipped;
    for (auto first = entries.begin(); first != entries.end();) {
        const bool isPost = first->kind == OutageEntry::postedAlert;
        const auto end = std::find_if(first + 1, entries.end(), [&](const OutageEntry &each) {
            return !isPost || each.kind != first->kind || each.time != first->time;
        });
        const auto applyNext = [&] { return isPost ? applyPostedAlerts({first, end}) : applyOne(*first); };
        auto applied = applyNext();
        if (!applied && applied.error().code != ErrorCode::Unavailable) { // a fault of the database may end just before the trial
            TRY(requireFaultOfItem(m_database, applied.error()));
            applied = applyNext();
        }
        if (!applied && isLocked(applied.error()) && first->kind == OutageEntry::delivery && !m_isOnCopy) {
            TRY(skipped.locked.empty() ? tryDelivery(m_database) : Result<void>());
            skipped.locked.push_back(*first);
        } else if (!applied && applied.error().code == ErrorCode::Unavailable) {
            return tl::unexpected(applied.error());
        } else if (!applied) {
            qCritical().noquote() << "failed to apply an entry of the outage journal" << "kind" << first->kind << "key" << first->key
                                  << "reason" << applied.error().detail;
            skipped.rejected.push_back(*first);
        }
        first = end;
    }
    return skipped;
}

} // namespace mdash
