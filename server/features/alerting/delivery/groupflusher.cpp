#include "features/alerting/delivery/groupflusher.h"

#include "base/failpoint.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/alerting/alerts/silencesstore.h"
#include "features/alerting/delivery/incidentkeys.h"
#include "features/alerting/integrations/alertmanagerformat.h"
#include "features/alerting/integrations/notificationpayload.h"
#include "features/alerting/outbox/outboxstore.h"
#include "features/alerting/routing/integrationname.h"
#include "features/alerting/routing/policyroutes.h"
#include "features/alerting/states/alertstatesstore.h"
#include "platform/crypto/digest.h"
#include "platform/storage/columns.h"
#include "platform/storage/dialect.h"

#include <map>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr qsizetype maxTitleLength = 190;
constexpr Millis waitsForRoute = std::chrono::minutes(5); // for a group whose route is gone, until evaluation moves its members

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

} // namespace

const NotificationRoute *findRoute(const NotificationRoute &root, std::string_view uid)
{
    if (root.uid == uid)
        return &root;
    for (const NotificationRoute &route : root.routes) {
        if (const NotificationRoute *found = findRoute(route, uid))
            return found;
    }
    return nullptr;
}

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

Result<GroupFlusher::DueGroups> GroupFlusher::findDue(Millis timeout)
{
    m_inhibiting.clear();
    DueGroups due;
    TRY(m_database.forEach(
        u"SELECT '' AS group_id, 0 AS late, SCANNOW AS now UNION ALL SELECT group_id, late, now FROM (SELECT group_id, SCANNOW - next_flush_at AS late,"
        " SCANNOW AS now FROM alert_group WHERE next_flush_at <= SCANNOW - ? ORDER BY next_flush_at LIMIT %1) AS due"_s.arg(maxDue),
        {static_cast<qint64>(timeout.count())}, [&](const Row &row) {
            due.now = fromEpochMillis(row.integer(2));
            if (std::string id = row.utf8(0); !trimmed(id).empty())
                due.groups.push_back({std::move(id), Millis(row.integer(1))});
        }));
    return due;
}

Result<std::optional<GroupFlusher::Group>> GroupFlusher::lock(const std::string &groupId)
{
    static constexpr Columns columns(
        {"org_id",
         "route_uid",
         "group_labels",
         "grid_from",
         {"now", "DBNOW"},
         {"config_version", "(SELECT MAX(version) FROM alert_config WHERE alert_config.org_id = alert_group.org_id)"},
         "slot_at",
         "own_route"});
    return m_database.selectOne(
        columns.select(u"FROM alert_group WHERE group_id = ? AND next_flush_at <= DBNOW {forupdate} {skiplocked}"_s),
        {SqlValue::text(groupId)}, [&](const Row &row) {
            return Group{.id = groupId,
                         .orgId = row.id<OrgId>(columns["org_id"]),
                         .routeUid = row.utf8(columns["route_uid"]),
                         .labels = readLabels(row.utf8(columns["group_labels"])),
                         .scheduleOrigin = fromEpochMillis(row.integer(columns["grid_from"])),
                         .now = fromEpochMillis(row.integer(columns["now"])),
                         .configVersion = row.integer(columns["config_version"]),
                         .flushAt = fromEpochMillis(row.integer(columns["slot_at"])),
                         .ownRoute = row.utf8(columns["own_route"])};
        });
}

Result<GroupFlusher::Members> GroupFlusher::readMembers(const Group &group)
{
    Members members;
    TRY(m_database.forEach(u"SELECT m.rule_uid, m.labels_hash, i.labels_hash, %1 FROM alert_group_member m LEFT JOIN alert_instance i"
                           " ON i.org_id = m.org_id AND i.rule_uid = m.rule_uid AND i.labels_hash = m.labels_hash WHERE m.group_id = ?"
                           " ORDER BY i.starts_at, m.rule_uid, m.labels_hash"_s.arg(instanceColumns(u"i"_s)),
                           {SqlValue::text(group.id)}, [&](const Row &row) {
                               constexpr int firstOfInstance = 3;
                               if (row.isNull(2))
                                   members.orphans.push_back({row.text(0), row.utf8(1)});
                               else
                                   members.instances.push_back(readInstance(row, firstOfInstance));
                           }));
    return members;
}

Result<std::vector<Labels>> GroupFlusher::readFiring(const Group &group, const NotificationConfig &config)
{
    if (config.inhibitRules.empty())
        return std::vector<Labels>();
    const std::pair key(group.orgId, config.version);
    if (const auto known = m_inhibiting.find(key); known != m_inhibiting.end())
        return known->second;
    std::vector<Labels> sources;
    TRY(m_database.forEach(u"SELECT labels, rule_uid FROM alert_instance WHERE org_id = ? AND state NOT IN ('Normal', 'Pending')"_s,
                           {group.orgId}, [&](const Row &row) {
                               if (Labels labels = withRuleUid(readLabels(row.utf8(0)), row.text(1)); mayInhibit(config, labels))
                                   sources.push_back(std::move(labels));
                           }));
    return m_inhibiting[key] = std::move(sources);
}

Result<std::optional<FlushedGroup>> GroupFlusher::flush(const std::string &groupId)
{
    auto flushed = m_database.transact([&](Transaction &) -> Result<std::optional<FlushedGroup>> {
        const auto group = TRY(lock(groupId));
        if (!group)
            return std::nullopt;
        auto done = TRY(decideAndWrite(*group));
        TRY(failPoint(FailPoint::NotifyBeforeDecideCommit));
        return std::optional(std::move(done));
    });
    if (flushed && *flushed && !(*flushed)->messages.empty())
        static_cast<void>(failPoint(FailPoint::NotifyDecided));
    return flushed;
}

Result<Millis> GroupFlusher::postpone(const std::string &groupId, const Error &error)
{
    constexpr Millis firstPause = std::chrono::seconds(5), maxPause = std::chrono::minutes(5);
    constexpr qint64 maxDoublings = 6;
    const SqlValue id = SqlValue::text(groupId);
    const auto before = TRY(m_database.selectOne(u"SELECT last_why FROM alert_group WHERE group_id = ?"_s, {id}, [](const Row &row) {
        const auto reason = JsonDocument::parse(row.utf8(0));
        return reason ? reason->root()["failures"].integer() : 0;
    }));
    const qint64 failures = before.value_or(0);
    const Millis pause = std::min(maxPause, firstPause * (1 << std::min(failures, maxDoublings)));
    std::string reason;
    JsonWriter(reason).beginObject().member("failures", failures + 1).member("error", error.detail).endObject();
    return m_database
        .execute(
            u"UPDATE alert_group SET next_flush_at = DBNOW + ?, slot_at = 0, last_why = ? WHERE group_id = ? AND next_flush_at <= DBNOW"_s,
            {static_cast<qint64>(pause.count()), SqlValue::text(reason), id})
        .map([pause](qint64) { return pause; });
}

Result<FlushedGroup> GroupFlusher::decideAndWrite(const Group &group)
{
    const auto config = TRY(m_node.configOf(group.orgId, group.configVersion));
    const auto own = group.ownRoute.empty() ? std::nullopt : ownRouteOf(*config, group.ownRoute);
    const NotificationRoute *route = own ? &*own : findRoute(config->root, group.routeUid);
    if (!route) {
        TRY(m_database.execute(u"UPDATE alert_group SET next_flush_at = ?, last_why = ? WHERE group_id = ?"_s,
                               {epochMillisOf(group.now + waitsForRoute), SqlValue::text(noRouteReason), SqlValue::text(group.id)}));
        return FlushedGroup();
    }
    auto members = TRY(readMembers(group));
    auto logEntries = TRY(m_notificationLog.of(group.id));
    auto silences = TRY(SilencesStore(m_database).forFlush(group.orgId, group.now));
    auto firing = TRY(readFiring(group, *config));
    FlushInput input{.config = *config,
                     .route = *route,
                     .instances = std::move(members.instances),
                     .logEntries = std::move(logEntries),
                     .firingLabels = std::move(firing),
                     .scheduleOrigin = group.scheduleOrigin,
                     .now = group.now,
                     .flushAt = group.flushAt};
    input.setSilences(silences);
    return write(group, input, decide(input), members.orphans);
}

Result<FlushedGroup> GroupFlusher::write(const Group &group, const FlushInput &input, const FlushPlan &plan,
                                         const std::vector<Member> &orphans)
{
    FlushedGroup flushed;
    TimePoint nextFlushAt = plan.nextFlushAt;
    std::vector<std::string> idempotencyKeys(plan.integrations.size());
    for (std::size_t i = 0; i < plan.integrations.size(); ++i) {
        const IntegrationFlush &flush = plan.integrations[i];
        const auto known = std::ranges::find(input.logEntries, flush.integrationUid, &NotificationLogEntry::integrationUid);
        if (flush.supersedesLast) {
            const auto superseded = TRY(supersede(*known));
            if (!superseded) { // a node is sending it now
                nextFlushAt = std::min(nextFlushAt, group.now + flushRetryDelay);
                continue;
            }
            ++flushed.superseded;
        }
        if (!flush.notified)
            continue;
        const qint64 seq = known == input.logEntries.end() ? epochMillisOf(group.scheduleOrigin) : known->seq;
        auto idempotencyKey = TRY(flush.message ? insert(group, input, flush, seq + 1, flushed) : Result<std::string>());
        TRY(m_notificationLog.write(group.id, flush.integrationUid, flush.message ? seq + 1 : seq, *flush.notified, flush.notifiedAt,
                                    idempotencyKey));
        idempotencyKeys[i] = std::move(idempotencyKey);
    }
    std::vector<Member> left = orphans;
    for (const std::size_t position : plan.removable)
        left.push_back({input.instances[position].ruleUid, input.instances[position].labelsHash});
    TRY(cancelNotificationsOf(plan.removedIntegrations, input.logEntries));
    TRY(removeMembers(group, left));
    const TimePoint checkAt =
        nextFlushAt == neverFlushed ? neverFlushed : std::min(nextFlushAt, plan.fallbackCheckAt.value_or(nextFlushAt));
    const bool isSilent = group.now < group.flushAt && flushed.decided == 0;
    TRY(m_database.execute(u"UPDATE alert_group SET next_flush_at = ?, slot_at = ?, flushes = flushes + 1, last_why = COALESCE(?, last_why)"
                           " WHERE group_id = ?"_s,
                           {epochMillisOf(checkAt), checkAt < nextFlushAt ? epochMillisOf(nextFlushAt) : 0,
                            isSilent ? SqlValue(std::nullopt) : SqlValue::text(reasonJson(plan, idempotencyKeys, group.now)),
                            SqlValue::text(group.id)}));
    return flushed;
}

Result<bool> GroupFlusher::supersede(const NotificationLogEntry &logEntry)
{
    return m_database
        .execute(u"UPDATE alert_outbox SET state = 'superseded', finished_at = DBNOW WHERE nkey = ? AND state = 'queued' AND fence = ?"_s,
                 {SqlValue::text(logEntry.last->idempotencyKey), logEntry.last->fence})
        .map(anyRow);
}

Result<NotificationSubject> GroupFlusher::subjectOf(const Group &group, const FlushInput &input, const IntegrationFlush &flush)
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
    if (hasAlertmanagerFormat(settings))
        subject.groupKey = alertmanagerGroupKey(input.config.root, input.route, group.labels, settings);
    if (!hasIncidents(integration->type))
        return subject;
    return incidentKeyOf(m_database, group.id, *integration, alertmanagerGroupKey(input.config.root, input.route, group.labels, settings))
        .map([&](const std::string &key) {
            subject.incidentKey = key;
            return std::move(subject);
        });
}

Result<std::string> GroupFlusher::insert(const Group &group, const FlushInput &input, const IntegrationFlush &flush, qint64 seq,
                                         FlushedGroup &flushed)
{
    const NotificationContent &content = *flush.message;
    const auto [point, integration] = findIntegration(input.config, flush.integrationUid);
    const auto subject = TRY(subjectOf(group, input, flush));
    NotificationPayload payload = notificationPayload(subject, input.instances, content);
    ClaimedNotification message{.idempotencyKey =
                                    messageKey(m_node.clusterId, flush.integrationUid, group.id, seq, input.instances, content),
                                .orgId = group.orgId,
                                .groupId = group.id,
                                .integrationUid = flush.integrationUid,
                                .seq = seq,
                                .isAtMostOnce = !integration->isAtLeastOnce,
                                .payload = std::move(payload.json),
                                .fence = 1,
                                .decidedAt = group.now,
                                .claimedAt = group.now,
                                .configVersion = input.config.version};
    const QString problem = integration->isShadowed ? QString() : m_node.unsendableReason(*integration);
    const bool isOpen = problem.isEmpty() && !integration->isShadowed;
    const bool isOwned = isOpen && m_node.hasCapacity(*integration);
    const NotificationState state = integration->isShadowed ? NotificationState::Shadowed
                                    : !problem.isEmpty()    ? NotificationState::Failed
                                    : isOwned               ? NotificationState::Claimed
                                                            : NotificationState::Queued;
    const ColumnValues row{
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
        {"receiver", point->name.left(maxTitleLength)},
        {"title", storableTitle(payload.title)},
        {"firing", static_cast<qint64>(content.firing.size())},
        {"resolved", static_cast<qint64>(content.resolved.size())},
        {"waiting_since", waitingSinceOf(input, flush)},
        {"in_place_of", flush.fallbackFor},
        {"grid_from", group.scheduleOrigin},
        {"integration_name", integrationNameOf(*point, *integration).left(maxTitleLength)},
    };
    TRY(m_database.execute(row.insertInto(u"alert_outbox"_s), row.values()));
    TRY(nameRules(message, input, content));
    ++flushed.decided;
    flushed.unsendable += problem.isEmpty() ? 0 : 1;
    const std::string idempotencyKey = message.idempotencyKey;
    if (isOwned)
        flushed.messages.push_back(std::move(message));
    return idempotencyKey;
}

/// Records the rules of the notification, for permission checks and searches.
Result<void> GroupFlusher::nameRules(const ClaimedNotification &message, const FlushInput &input, const NotificationContent &content)
{
    std::map<QString, const Labels *> rules;
    for (const auto *places : {&content.firing, &content.resolved}) {
        for (const std::size_t i : *places)
            rules.try_emplace(input.instances[i].ruleUid, &input.instances[i].labels);
    }
    for (const auto &[rule, labels] : rules) {
        TRY(m_database.execute(u"INSERT INTO alert_message_rule (nkey, org_id, rule_uid, rule_title) VALUES (?, ?, ?, ?)"_s,
                               {SqlValue::text(message.idempotencyKey), message.orgId, rule, storableTitle(alertNameOf(*labels))}));
    }
    return {};
}

Result<void> GroupFlusher::cancelNotificationsOf(const QStringList &integrations, const std::vector<NotificationLogEntry> &logEntries)
{
    for (const NotificationLogEntry &each : logEntries) {
        if (!integrations.contains(each.integrationUid))
            continue;
        TRY(m_database.execute(
            u"UPDATE alert_outbox SET state = 'dead', finished_at = DBNOW, last_error = ? WHERE nkey = ? AND state = 'queued'"_s,
            {userText("notifications.integrationRemoved", u"the integration was removed from its contact point"_s),
             SqlValue::text(each.last->idempotencyKey)}));
    }
    return {};
}

Result<void> GroupFlusher::removeMembers(const Group &group, const std::vector<Member> &members)
{
    constexpr std::size_t batch = 100;
    for (std::size_t first = 0; first < members.size(); first += batch) {
        const std::size_t end = std::min(members.size(), first + batch);
        QStringList each;
        SqlValues values{SqlValue::text(group.id)};
        for (std::size_t i = first; i < end; ++i) {
            each.append(u"(rule_uid = ? AND labels_hash = ?)"_s);
            values.insert(values.end(), {members[i].ruleUid, SqlValue::text(members[i].labelsHash)});
        }
        TRY(m_database.execute(u"DELETE FROM alert_group_member WHERE group_id = ? AND (%1)"_s.arg(each.join(" OR "_L1)), values));
    }
    return {};
}

} // namespace mdash
