#include "features/alerting/delivery/flushwriter.h"

#include "features/alerting/delivery/notificationwork.h"
#include "features/alerting/integrations/alertmanagerformat.h"
#include "features/alerting/integrations/notificationpayload.h"
#include "features/alerting/integrationtypes/integrationname.h"
#include "features/alerting/outbox/duegroups.h"
#include "features/alerting/outbox/queuesql.h"
#include "platform/crypto/digest.h"
#include "platform/storage/batchwrite.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr qsizetype maxTitleLength = 190;
constexpr Millis waitsForRoute = std::chrono::minutes(5);
const QString isStillQueued = queuesql::withoutIndex(u"state = 'queued'"_s);

QString storableTitle(const QString &title)
{
    return title.left(maxTitleLength).replace(QChar(u'\0'), QChar(QChar::ReplacementCharacter));
}

/// The explanation of the group's last flush that the API and the console show.
std::string reasonJson(const FlushPlan &plan, const std::vector<std::string> &idempotencyKeys, TimePoint timestamp)
{
    std::string text;
    JsonWriter json(text);
    json.beginObject().member("at", epochMillisOf(timestamp)).key("integrations").beginArray();
    for (std::size_t i = 0; i < plan.integrations.size(); ++i) {
        const IntegrationFlush &flush = plan.integrations[i];
        json.beginObject().member("uid", flush.integrationUid).member("reason", QString(nameOf(flush.reason)));
        json.key("detail").beginArray();
        for (const QString &each : flush.detail)
            json.value(each);
        json.endArray().member("nkey", idempotencyKeys[i]).endObject();
    }
    json.endArray().endObject();
    return text;
}

TimePoint waitingSinceOf(const FlushInput &input, const IntegrationFlush &flush)
{
    const auto known = std::ranges::find(input.logEntries, flush.integrationUid, &NotificationLogEntry::integrationUid);
    return flush.supersedesLast && known != input.logEntries.end() && known->last ? known->last->waitingSince : input.now;
}

/// A flush that was overdue has not delayed an alert that changed later.
TimePoint dueTimeOf(const LockedGroup &group, const FlushInput &input)
{
    TimePoint due = group.dueAt;
    for (const AlertInstance &each : input.instances)
        due = std::max(due, each.since);
    return std::min(due, group.now);
}

NotificationPayload payloadOrFailure(const ClaimedNotification &message, NotificationSubject subject,
                                     const std::vector<AlertInstance> &instances, const NotificationContent &content)
{
    auto payload = withDefaultTextAsFallback(message, [&](bool usesDefaultText) {
        subject.usesDefaultText = usesDefaultText;
        return notificationPayload(subject, instances, content);
    });
    if (payload)
        return *std::move(payload);
    NotificationPayload failed{.title = QString::fromStdString(writeLabels(subject.groupLabels))};
    JsonWriter json(failed.json);
    json.beginObject().member("status", content.isResolved() ? "resolved" : "firing").member("title", failed.title);
    json.member(renderingFailureField, payload.error().detail).endObject();
    return failed;
}

/// Whether the queued notification of @p entry is the last to list an ended alert as firing, which the receiver has never confirmed. It
/// must then not vanish without a sign.
bool hasUnheardEndedAlert(const FlushInput &input, const NotificationLogEntry &entry, const IntegrationFlush &flush)
{
    return std::ranges::any_of(input.instances, [&](const AlertInstance &each) {
        const quint64 hash = instanceHashOf(each);
        const bool isListedAgain = flush.message && flush.message->notifiedSet.isConfirmed(hash);
        return !each.isFiring() && entry.last->notifiedSet.isConfirmed(hash) && !entry.notified.isConfirmed(hash) && !isListedAgain;
    });
}

} // namespace

std::string messageKey(const QString &clusterId, const QString &integrationUid, const std::string &groupId, qint64 seq,
                       const std::vector<AlertInstance> &instances, const NotificationContent &content)
{
    constexpr std::string_view digits = "abcdefghijklmnopqrstuvwxyz234567";
    constexpr int digitBits = 5;
    QByteArray text =
        clusterId.toUtf8() + '\n' + integrationUid.toUtf8() + '\n' + QByteArray::fromStdString(groupId) + '\n' + QByteArray::number(seq);
    text += '\n' + content.notifiedSet.bytes();
    for (const std::size_t i : content.resolved)
        text += '\n' + QByteArray::number(instanceHashOf(instances[i]));
    std::string key;
    unsigned bits = 0;
    int count = 0;
    for (const char byte : sha256(text)) {
        bits = (bits << 8) | static_cast<unsigned char>(byte);
        for (count += 8; count >= digitBits; count -= digitBits)
            key += digits[(bits >> (count - digitBits)) & 31u];
    }
    key += digits[(bits << (digitBits - count)) & 31u];
    return key;
}

SqlValues idsOfGroups(const std::vector<LockedGroup> &groups)
{
    SqlValues ids;
    for (const LockedGroup &group : groups)
        ids.push_back(SqlValue::text(group.id));
    return ids;
}

FlushWriter::FlushWriter(Database &database, const FlushNode &node, const std::vector<LockedGroup> &groups)
    : m_database(database), m_node(node), m_incidentKeys(database, idsOfGroups(groups))
{
    for (const LockedGroup &group : groups) {
        for (const NotificationLogEntry &entry : group.logEntries) {
            if (entry.last && entry.last->state == NotificationState::Queued)
                m_unlockedQueued.push_back(SqlValue::text(entry.last->idempotencyKey));
        }
    }
}

/// A standby node gets the notification from the sender's journal, unless outage mode never sends it.
bool FlushWriter::isLeftToPeer(const FlushInput &input, const IntegrationFlush &flush) const
{
    if (!flush.message || m_node.mode() != NotifyMode::Standby)
        return false;
    const Integration &integration = *findIntegration(input.config, flush.integrationUid).second;
    return integration.isAtLeastOnce && !integration.isShadowed && m_node.unsendableReason(integration).isEmpty();
}

Result<void> FlushWriter::add(const LockedGroup &group, const FlushInput &input, const FlushPlan &plan)
{
    const int decidedBefore = m_flushed.decided;
    TimePoint nextFlushAt = plan.nextFlushAt;
    std::vector<std::string> idempotencyKeys(plan.integrations.size());
    for (std::size_t i = 0; i < plan.integrations.size(); ++i) {
        const IntegrationFlush &flush = plan.integrations[i];
        const auto known = std::ranges::find(input.logEntries, flush.integrationUid, &NotificationLogEntry::integrationUid);
        const bool mayWrite = TRY(isLeftToPeer(input, flush) ? false
                                  : flush.supersedesLast     ? supersede(*known->last, hasUnheardEndedAlert(input, *known, flush))
                                                             : true);
        if (!mayWrite)
            nextFlushAt = std::min(nextFlushAt, group.now + flushRetryDelay);
        if (!mayWrite || !flush.notified)
            continue;
        qint64 seq = known == input.logEntries.end() ? epochMillisOf(group.scheduleOrigin) : known->seq;
        if (flush.message)
            idempotencyKeys[i] = TRY(addNotification(group, input, flush, ++seq));
        m_logChanges.push_back({group.id, flush.integrationUid, seq, *flush.notified, flush.notifiedAt, idempotencyKeys[i]});
    }
    addRemovals(group, input, plan);
    Schedule schedule{.checkAt = nextFlushAt};
    if (nextFlushAt != neverFlushed && plan.fallbackCheckAt.value_or(nextFlushAt) < nextFlushAt)
        schedule = {.checkAt = *plan.fallbackCheckAt, .flushAt = nextFlushAt};
    const bool isFallbackCheck = group.now < group.flushAt;
    if (isFallbackCheck)
        schedule.waitsUntil = group.waitsUntil;
    else if (std::ranges::any_of(input.logEntries, &NotificationLogEntry::isInFlight))
        schedule.waitsUntil = nextFlushAt;
    const bool isSilent = isFallbackCheck && m_flushed.decided == decidedBefore;
    addGroupRow(group, input.route.receiver, schedule, isSilent ? group.lastReason : reasonJson(plan, idempotencyKeys, group.now));
    return {};
}

void FlushWriter::addWithoutRoute(const LockedGroup &group)
{
    addGroupRow(group, group.receiver, {.checkAt = group.now + waitsForRoute, .flushAt = group.flushAt}, noRouteReason);
}

void FlushWriter::addFailure(const LockedGroup &group, const Error &error)
{
    constexpr Millis firstPause = std::chrono::seconds(5), maxPause = std::chrono::minutes(5);
    const qint64 maxDoublings = error.code == ErrorCode::Unavailable ? 2 : 6;
    const auto before = JsonDocument::parse(group.lastReason);
    const qint64 failures = before ? before->root()["failures"].integer() : 0;
    const Millis pause = std::min<Millis>(maxPause, firstPause * (1 << std::min(failures, maxDoublings)));
    std::string reason;
    JsonWriter(reason).beginObject().member("failures", failures + 1).member("error", error.detail).endObject();
    addGroupRow(group, group.receiver, {.checkAt = group.now + pause}, reason);
    m_flushed.failures.push_back({group.id, error, pause});
}

/// An upsert is the portable way to give many rows different values. It needs all columns that have no default.
void FlushWriter::addGroupRow(const LockedGroup &group, const QString &receiver, const Schedule &schedule, std::string_view reason)
{
    ++m_flushed.groups;
    m_groupRows.push_back({
        {"group_id", SqlValue::text(group.id)},
        {"org_id", group.orgId},
        {"route_uid", SqlValue::text(group.routeUid)},
        {"group_labels", SqlValue::text(writeLabels(group.labels))},
        {"grid_from", group.scheduleOrigin},
        {"next_flush_at", schedule.checkAt},
        {"slot_at", schedule.flushAt},
        {"waits_until", schedule.waitsUntil},
        {"flushes", group.flushes + 1},
        {"last_why", SqlValue::text(reason)},
        {"receiver", receiver.left(maxReceiverLength)},
    });
}

void FlushWriter::addRemovals(const LockedGroup &group, const FlushInput &input, const FlushPlan &plan)
{
    const auto remove = [&](const auto &member) {
        m_removedMembers.push_back({SqlValue::text(group.id), member.ruleUid, SqlValue::text(member.labelsHash)});
    };
    std::ranges::for_each(group.orphans, remove);
    for (const std::size_t position : plan.removable)
        remove(input.instances[position]);
    for (const NotificationLogEntry &entry : input.logEntries) {
        if (plan.removedIntegrations.contains(entry.integrationUid))
            m_cancelled.push_back(SqlValue::text(entry.last->idempotencyKey));
    }
}

Result<bool> FlushWriter::supersede(const LastNotification &last, bool hasLapsed)
{
    TRY(selectByKeys(m_database,
                     u"SELECT nkey, fence FROM alert_outbox WHERE %1 AND nkey IN %2 {forupdate} {skiplocked}"_s.arg(isStillQueued), {},
                     std::exchange(m_unlockedQueued, {}), [&](const Row &row) { m_queuedFences[row.utf8(0)] = row.integer(1); }));
    if (const auto locked = m_queuedFences.extract(last.idempotencyKey); !locked || locked.mapped() != last.fence)
        return false;
    (hasLapsed ? m_lapsed : m_superseded).push_back(SqlValue::text(last.idempotencyKey));
    ++(hasLapsed ? m_flushed.unsendable : m_flushed.superseded);
    return true;
}

Result<NotificationSubject> FlushWriter::subjectOf(const LockedGroup &group, const FlushInput &input, const IntegrationFlush &flush)
{
    const auto [point, integration] = findIntegration(input.config, flush.integrationUid);
    const IntegrationSettings settings(*integration);
    NotificationSubject subject{.orgId = group.orgId,
                                .receiver = point->name,
                                .groupKey = group.routeUid + ':' + writeLabels(group.labels),
                                .groupLabels = group.labels,
                                .rootUrl = m_node.rootUrl,
                                .maxAlerts = static_cast<std::size_t>(std::max<qint64>(0, settings.number("maxAlerts"))),
                                .config = &input.config,
                                .integration = integration,
                                .notes = flush.notes,
                                .imageUrlOf = m_node.imageUrlOf};
    if (m_node.mode() != NotifyMode::Normal)
        subject.notes.append(u"Sent during a database outage."_s);
    if (hasAlertmanagerFormat(settings) || settings.type().sendsAlertmanagerGroupKey)
        subject.groupKey = alertmanagerGroupKey(input.config.root, input.route, group.labels, settings);
    if (!settings.type().hasIncidents)
        return subject;
    return m_incidentKeys.of(group.id, *integration, alertmanagerGroupKey(input.config.root, input.route, group.labels, settings))
        .map([&](const std::string &key) {
            subject.incidentKey = key;
            return std::move(subject);
        });
}

Result<std::string> FlushWriter::addNotification(const LockedGroup &group, const FlushInput &input, const IntegrationFlush &flush,
                                                 qint64 seq)
{
    const NotificationContent &content = *flush.message;
    const auto [point, integration] = findIntegration(input.config, flush.integrationUid);
    auto subject = TRY(subjectOf(group, input, flush));
    ClaimedNotification message{.idempotencyKey =
                                    messageKey(m_node.clusterId, flush.integrationUid, group.id, seq, input.instances, content),
                                .orgId = group.orgId,
                                .groupId = group.id,
                                .integrationUid = flush.integrationUid,
                                .seq = seq,
                                .isAtMostOnce = !integration->isAtLeastOnce,
                                .fence = 1,
                                .decidedAt = group.now,
                                .claimedAt = group.now,
                                .configVersion = input.config.version};
    NotificationPayload payload = payloadOrFailure(message, std::move(subject), input.instances, content);
    message.payload = std::move(payload.json);
    if (!integration->isShadowed && !m_unsendableReasons.contains(integration))
        m_unsendableReasons[integration] = m_node.unsendableReason(*integration);
    const QString &problem = m_unsendableReasons[integration];
    const bool isOpen = problem.isEmpty() && !integration->isShadowed;
    const bool isOwned = isOpen && m_node.takeSlot(group.orgId, *integration);
    const NotificationState state = integration->isShadowed ? NotificationState::Shadowed
                                    : !problem.isEmpty()    ? NotificationState::Failed
                                    : isOwned               ? NotificationState::Claimed
                                                            : NotificationState::Queued;
    ColumnValues row{
        {"nkey", SqlValue::text(message.idempotencyKey)},
        {"org_id", group.orgId},
        {"group_id", SqlValue::text(group.id)},
        {"integration_uid", flush.integrationUid},
        {"seq", seq},
        {"kind", flush.kind()},
        {"delivery", message.isAtMostOnce ? u"amo"_s : u"alo"_s},
        {"config_version", input.config.version},
        {"payload", SqlValue::text(message.payload)},
        {"tells", content.notifiedSet.bytes()},
        {"state", QString(nameOf(state))},
        {"owner", isOwned ? m_node.owner : QString()},
        {"fence", isOwned ? 1 : 0},
        {"lease_ms", static_cast<qint64>(OutboxStore::claimDuration.count())},
        {"lease_until", isOwned ? group.now + OutboxStore::claimDuration : TimePoint()},
        {"attempt", 0},
        {"amb", 0},
        {"available_at", group.now},
        {"decided_at", group.now},
        {"decided_by", m_node.owner},
        {"finished_at", isOpen ? SqlValue(std::nullopt) : SqlValue(epochMillisOf(group.now))},
        {"last_error", problem},
        {"receiver", point->name.left(maxReceiverLength)},
        {"title", storableTitle(payload.title)},
        {"firing", static_cast<qint64>(content.firing.size())},
        {"resolved", static_cast<qint64>(content.resolved.size())},
        {"waiting_since", waitingSinceOf(input, flush)},
        {"due_at", dueTimeOf(group, input)},
        {"in_place_of", flush.fallbackFor},
        {"grid_from", group.scheduleOrigin},
        {"integration_name", integrationNameOf(*point, *integration).left(maxTitleLength)},
    };
    m_outboxRows.push_back(std::move(row));
    nameRules(message, input, content);
    ++m_flushed.decided;
    m_flushed.unsendable += problem.isEmpty() ? 0 : 1;
    const std::string idempotencyKey = message.idempotencyKey;
    if (isOwned)
        m_flushed.messages.push_back(std::move(message));
    else if (isOpen)
        m_flushed.queued.push_back({.idempotencyKey = idempotencyKey,
                                    .orgId = group.orgId,
                                    .integrationUid = flush.integrationUid,
                                    .configVersion = input.config.version});
    return idempotencyKey;
}

/// Records the rules of the notification, for permission checks and searches.
void FlushWriter::nameRules(const ClaimedNotification &message, const FlushInput &input, const NotificationContent &content)
{
    std::map<QString, const Labels *> rules;
    for (const auto *places : {&content.firing, &content.resolved}) {
        for (const std::size_t i : *places)
            rules.try_emplace(input.instances[i].ruleUid, &input.instances[i].labels);
    }
    for (const auto &[rule, labels] : rules) {
        m_ruleRows.push_back({{"nkey", SqlValue::text(message.idempotencyKey)},
                              {"org_id", message.orgId},
                              {"rule_uid", rule},
                              {"rule_title", storableTitle(alertNameOf(*labels))}});
    }
}

Result<FlushedGroups> FlushWriter::write()
{
    OutboxStore outbox(m_database);
    TRY(outbox.supersede(m_superseded));
    TRY(outbox.cancel(m_cancelled, userText("notifications.integrationRemoved", u"the integration was removed from its contact point"_s)));
    TRY(outbox.cancelLapsed(m_lapsed));
    TRY(outbox.insert(m_outboxRows));
    TRY(insertRows(m_database, u"alert_message_rule"_s, m_ruleRows));
    TRY(NotificationLogStore(m_database).writeAll(m_logChanges));
    TRY(writeRows(m_database, m_removedMembers, [](const Dialect &, qsizetype count) {
        return u"DELETE FROM alert_group_member WHERE %1"_s.arg(
            QStringList(count, u"(group_id = ? AND rule_uid = ? AND labels_hash = ?)"_s).join(" OR "_L1));
    }));
    TRY(writeRows(m_database, u"alert_group"_s, {.keyColumns = 1, .updatesExisting = true}, m_groupRows));
    return std::move(m_flushed);
}

} // namespace mdash
