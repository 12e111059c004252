#include "features/alerting/history/notificationpaststore.h"

#include "base/try.h"
#include "features/alerting/alerts/silencesstore.h"
#include "features/alerting/routing/confighistorystore.h"
#include "features/alerting/routing/notificationconfigstore.h"
#include "features/alerting/states/outagerecovery.h"
#include "features/alerting/states/transitionsql.h"
#include "platform/storage/columns.h"

using namespace Qt::StringLiterals;

namespace mdash {

namespace {

/// The earliest start that the notification itself gives for @p alert, or for any alert if that is null.
TimePoint listedStart(const NotificationDetails &details, const AlertInstance *alert)
{
    TimePoint start = fromEpochMillis(details.notification.decidedAt);
    for (const NotifiedAlert &listed : details.alerts) {
        if (!listed.resolvedAt && listed.startsAt > 0 && (!alert || listed.labels == notifiedLabelsOf(*alert)))
            start = std::min(start, fromEpochMillis(listed.startsAt));
    }
    return start;
}

/// A received alert can be older than its first transition. The notification has its start in whole seconds.
TimePoint startOfChange(const NotificationDetails &details, const AlertInstance &alert)
{
    const TimePoint listed = listedStart(details, &alert);
    return listed + std::chrono::seconds(1) < alert.since ? listed : alert.since;
}

} // namespace

std::map<QString, QString> notifiedLabelsOf(const AlertInstance &instance)
{
    std::map<QString, QString> labels;
    for (const auto &[name, value] : withoutInternal(instance.labels))
        labels[QString::fromStdString(name)] = QString::fromStdString(value);
    return labels;
}

struct NotificationPastStore::Stored
{
    qint64 configVersion = 0;
    TimePoint scheduleOrigin{}, lastNotifiedAt{};
    NotifiedSet before, after; // what the receiver held as firing

    /// How likely it is that a change caused the notification, with 0 as the highest. Nullopt if it did not.
    [[nodiscard]] std::optional<int> rankOf(quint64 hash, bool isFiring, TimePoint tick) const
    {
        if (after.has(hash) != isFiring)
            return std::nullopt;
        if (before.has(hash) != isFiring)
            return isFiring ? 0 : 1;
        // Without resolved notifications, an alert that fires again is in both sets.
        return isFiring && tick > lastNotifiedAt ? std::optional(2) : std::nullopt;
    }
};

Result<NotificationPastStore::Stored> NotificationPastStore::stored(const NotificationEntry &entry)
{
    Stored found;
    qint64 seq = 0;
    TRY(m_database.forEach(u"SELECT seq, config_version, grid_from, tells FROM alert_outbox WHERE nkey = ?"_s, {entry.idempotencyKey},
                           [&](const Row &row) {
                               seq = row.integer(0);
                               found.configVersion = row.integer(1);
                               found.scheduleOrigin = fromEpochMillis(row.integer(2));
                               found.after = NotifiedSet::fromBytes(row.bytes(3));
                           }));
    TRY(m_database.forEach(u"SELECT decided_at, tells FROM alert_outbox WHERE group_id = ? AND integration_uid = ? AND seq < ?"
                           " AND state IN ('sent', 'unknown', 'withheld') ORDER BY seq DESC LIMIT 1"_s,
                           {entry.groupId, entry.integration, seq}, [&](const Row &row) {
                               found.lastNotifiedAt = fromEpochMillis(row.integer(0));
                               found.before = NotifiedSet::fromBytes(row.bytes(1));
                           }));
    return found;
}

/// Returns the transition of NotificationPast::change and the one before it, as far as they exist.
Result<std::vector<PastInstance>> NotificationPastStore::oldestChange(const NotificationEntry &entry, const Stored &row)
{
    if (entry.kind == "repeat"_L1 || entry.kind == "test"_L1)
        return std::vector<PastInstance>();
    std::set<std::tuple<int, TimePoint, QString, std::string>> candidates;
    const auto consider = [&](const Row &change) {
        const TimePoint tick = fromEpochMillis(change.integer(3));
        const bool isFiring = isFiringState(alertStateOf(change.text(2)));
        const auto rank = row.rankOf(instanceHashOf(change.text(0), change.utf8(1)), isFiring, tick);
        if (rank && (isFiring ? entry.firing > 0 : entry.resolved > 0))
            candidates.emplace(*rank, tick, change.text(0), change.utf8(1));
    };
    // The last start and the last end of each instance.
    TRY(m_database.forEach(
        u"SELECT t.rule_uid, t.labels_hash, MIN(t.to_state), MAX(t.tick) FROM alert_message_rule m"
        " JOIN alert_transition t ON t.org_id = m.org_id AND t.rule_uid = m.rule_uid WHERE m.nkey = ? AND t.tick <= ? AND %1"
        " GROUP BY t.rule_uid, t.labels_hash, t.to_state IN ('Normal', 'Pending')"_s.arg(changesFiringSql),
        {entry.idempotencyKey, entry.decidedAt}, consider));
    if (candidates.empty())
        return std::vector<PastInstance>();
    const auto &[rank, tick, ruleUid, labelsHash] = *candidates.begin();
    return m_history.lastTransitions(m_orgId, ruleUid, labelsHash, tick);
}

Result<std::vector<NotificationPast::Policies>> NotificationPastStore::policies(qint64 version, TimePoint from, TimePoint to)
{
    constexpr std::size_t maxVersions = 100;
    std::vector<NotificationPast::Policies> found;
    while (to > from && version > 0 && found.size() < maxVersions) {
        const auto entries = TRY(ConfigHistoryStore(m_database).list(m_orgId, 1, version));
        if (entries.empty())
            break;
        const ConfigHistoryStore::Entry &entry = entries.front();
        found.push_back({std::max(from, entry.updatedAt), to, configOf(m_orgId, entry.document)});
        to = entry.updatedAt;
        version = entry.document.version - 1;
    }
    if (to > from && version == 0)
        found.push_back({from, to, configOf(m_orgId, defaultNotifications())});
    return found;
}

Result<std::vector<NotificationPast::Source>> NotificationPastStore::sources(const std::vector<NotificationPast::Policies> &versions,
                                                                             const AlertInstance &alert, TimePoint to)
{
    constexpr qint64 maxTransitions = 50'000;
    const Labels target = withRuleUid(alert.labels, alert.ruleUid);
    NotificationConfig relevant;
    for (const NotificationPast::Policies &version : versions)
        std::ranges::copy_if(version.config.inhibitRules, std::back_inserter(relevant.inhibitRules),
                             [&](const InhibitRule &rule) { return matchesAll(rule.target, target); });
    std::vector<NotificationPast::Source> found;
    if (relevant.inhibitRules.empty())
        return found;
    auto changes = TRY(m_history.transitions(m_orgId, {}, alert.since, to, maxTransitions));
    auto initial = TRY(m_history.instancesAt(m_orgId, std::ssize(changes) < maxTransitions ? alert.since : changes.back().instance.since));
    std::ranges::move(initial, std::back_inserter(changes));
    std::map<quint64, TimePoint> nextChange;
    for (PastInstance &each : changes) {
        const TimePoint end = std::exchange(nextChange.try_emplace(instanceHashOf(each.instance), to).first->second, each.instance.since);
        if (each.instance.isFiring() && mayInhibit(relevant, withRuleUid(each.instance.labels, each.instance.ruleUid)))
            found.push_back({std::move(each.instance), end});
    }
    return found;
}

Result<std::vector<NotificationPast::Earlier>> NotificationPastStore::earlier(const NotificationEntry &entry, const AlertInstance &alert)
{
    static constexpr Columns columns({"decided_at", "finished_at", "integration_uid", "receiver", "tells"});
    return m_database.select(
        columns.select(u"FROM alert_outbox WHERE group_id = ? AND decided_at < ? AND (finished_at IS NULL OR finished_at > ?)"
                       " ORDER BY decided_at DESC LIMIT 1000"_s),
        {entry.groupId, entry.decidedAt, epochMillisOf(alert.since)}, [&](const Row &row) {
            const TimePoint from = fromEpochMillis(row.integer(columns["decided_at"]));
            const bool listsAsFiring = NotifiedSet::fromBytes(row.bytes(columns["tells"])).has(instanceHashOf(alert));
            return NotificationPast::Earlier{.from = from,
                                             .to = fromEpochMillis(row.optionalInteger(columns["finished_at"]).value_or(entry.decidedAt)),
                                             .integrationUid = row.text(columns["integration_uid"]),
                                             .receiver = row.text(columns["receiver"]),
                                             .hadChange = from >= alert.since && listsAsFiring == alert.isFiring()};
        });
}

Result<NotificationPast> NotificationPastStore::read(const NotificationDetails &details)
{
    const NotificationEntry &entry = details.notification;
    const TimePoint createdAt = fromEpochMillis(entry.decidedAt);
    const Stored row = TRY(stored(entry));
    const auto changes = TRY(oldestChange(entry, row));
    NotificationPast past;
    past.now = TRY(SilencesStore(m_database).now());
    past.scheduleOrigin = row.scheduleOrigin;
    past.start = entry.kind == "firing"_L1 && row.before.isEmpty() ? listedStart(details, nullptr) : createdAt;
    if (!changes.empty()) {
        const AlertInstance &alert = changes.front().instance;
        past.change = changes.front();
        if (alert.isFiring() && changes.back().instance.state == AlertState::Pending)
            past.pending = TRY(readPendingPast(m_database, alert, changes.back().instance.since));
        past.start =
            past.pending.empty() ? startOfChange(details, alert) : std::ranges::min(past.pending, {}, &PendingPeriodPart::from).from;
        past.policies = TRY(policies(row.configVersion, std::max(alert.since, createdAt - AlertHistoryStore::retention), createdAt));
        past.earlier = TRY(earlier(entry, alert));
        if (alert.isFiring()) {
            past.sources = TRY(sources(past.policies, alert, createdAt));
            past.silences = TRY(SilencesStore(m_database).list(m_orgId, alert.since));
            std::erase_if(past.silences, [&](const Silence &each) { return each.startsAt >= createdAt || !each.covers(alert); });
        }
    }
    past.outages = TRY(readPastOutages(m_database, past.start - OutageRecovery::maxDuration));
    return past;
}

} // namespace mdash
