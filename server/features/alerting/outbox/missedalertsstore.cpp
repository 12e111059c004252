#include "features/alerting/outbox/missedalertsstore.h"

#include "base/try.h"
#include "features/alerting/alerts/silencesstore.h"
#include "platform/storage/batchwrite.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

const QString changesFiringSql = u"(t.from_state IN ('Normal', 'Pending')) <> (t.to_state IN ('Normal', 'Pending'))"_s;

/// Adds a transition that starts or ends firing. A period whose start has not been read begins at @p knownStart.
void extendPeriods(std::vector<FiringPeriod> &periods, TimePoint tick, QStringView state, TimePoint knownStart)
{
    if (isFiringState(alertStateOf(state)))
        periods.push_back({tick});
    else if (periods.empty())
        periods.push_back({knownStart, tick});
    else
        periods.back().end = tick;
}

} // namespace

Result<void> MissedAlertsStore::markIfOverdue(OrgId orgId, const QString &ruleUid, const SqlValues &labelsHashes, TimePoint tick)
{
    const QString dueAt = u"(SELECT g.next_flush_at FROM alert_group g WHERE g.group_id = alert_group_member.group_id)"_s;
    // A mark that no flush has seen yet is extended. missed_from comes first, because MySQL assigns from left to right.
    return writeByKeys(m_database,
                       u"UPDATE alert_group_member SET missed_from = CASE WHEN missed_to >= %1 THEN missed_from ELSE %1 END, missed_to = ?"
                       " WHERE org_id = ? AND rule_uid = ? AND %1 < ? AND %1 < DBNOW - ? AND labels_hash IN "_s.arg(dueAt) +
                           u"%1"_s,
                       {epochMillisOf(tick), orgId, ruleUid, epochMillisOf(tick), static_cast<qint64>(maxFlushDelay.count())},
                       labelsHashes);
}

Result<void> MissedAlertsStore::markUnstored(OrgId orgId, const QString &ruleUid, const SqlValues &labelsHashes, FiringPeriod span)
{
    return writeByKeys(m_database,
                       u"UPDATE alert_group_member SET missed_from = ?, missed_to = ?, missed_stored_at = DBNOW"
                       " WHERE org_id = ? AND rule_uid = ? AND labels_hash IN %1"_s,
                       {epochMillisOf(span.start), epochMillisOf(span.end), orgId, ruleUid}, labelsHashes);
}

Result<void> MissedAlertsStore::read(const SqlValues &groupIds)
{
    static constexpr Columns columns(
        {"m.group_id",
         "m.rule_uid",
         "m.labels_hash",
         "m.missed_from",
         "m.missed_stored_at",
         "t.tick",
         "t.to_state",
         {"started", "(SELECT MAX(s.tick) FROM alert_transition s WHERE s.org_id = m.org_id AND s.rule_uid = m.rule_uid"
                     " AND s.labels_hash = m.labels_hash AND s.tick < m.missed_from AND s.from_state IN ('Normal', 'Pending'))"}});
    static const QString sql = columns.select(
        u"FROM alert_group_member m JOIN alert_transition t ON t.org_id = m.org_id AND t.rule_uid = m.rule_uid"
        " AND t.labels_hash = m.labels_hash AND t.tick >= m.missed_from AND t.tick <= m.missed_to WHERE m.missed_to > SCANNOW - ? AND "_s +
        changesFiringSql + u" AND m.group_id IN %1 ORDER BY t.tick + 0"_s); // + 0: the index on tick would scan the whole history
    return selectByKeys(m_database, sql, {static_cast<qint64>(MissedAlert::retention.count())}, groupIds, [&](const Row &row) {
        const quint64 hash = instanceHashOf(row.text(columns["rule_uid"]), row.utf8(columns["labels_hash"]));
        MissedAlert &missed = m_missed[row.utf8(columns["group_id"])][hash];
        const qint64 from = row.integer(columns["missed_from"]);
        missed.from = fromEpochMillis(from);
        extendPeriods(missed.periods, fromEpochMillis(row.integer(columns["tick"])), row.text(columns["to_state"]),
                      fromEpochMillis(row.optionalInteger(columns["started"]).value_or(from)));
        missed.storedAt = std::max(fromEpochMillis(row.integer(columns["missed_stored_at"])), missed.periods.front().start);
        m_earliest = std::min(m_earliest, missed.from);
    });
}

Result<PastSuppression::Sources> MissedAlertsStore::readSources(const NotificationConfig &config)
{
    PastSuppression::Sources sources;
    if (config.inhibitRules.empty())
        return sources;
    std::map<Labels, std::vector<FiringPeriod>> periods;
    TRY(m_database.forEach(
        u"SELECT t.labels, t.rule_uid, t.tick, t.to_state FROM alert_transition t WHERE t.org_id + 0 = ? AND t.tick >= ? AND %1"
        " UNION ALL SELECT labels, rule_uid, starts_at, state FROM alert_instance"
        " WHERE org_id = ? AND starts_at < ? AND state NOT IN ('Normal', 'Pending') ORDER BY 3"_s.arg(changesFiringSql),
        {config.orgId, epochMillisOf(m_earliest), config.orgId, epochMillisOf(m_earliest)}, [&](const Row &row) {
            if (const Labels labels = withRuleUid(readLabels(row.utf8(0)), row.text(1)); mayInhibit(config, labels))
                extendPeriods(periods[labels], fromEpochMillis(row.integer(2)), row.text(3), m_earliest);
        }));
    for (auto &[labels, ofSource] : periods) {
        sources.labels.push_back(labels);
        sources.periods.push_back(std::move(ofSource));
    }
    return sources;
}

Result<const PastSuppression *> MissedAlertsStore::suppressionOf(const NotificationConfig &config)
{
    if (!m_suppression.contains(&config)) {
        auto silences = TRY(SilencesStore(m_database).list(config.orgId, m_earliest));
        auto sources = TRY(readSources(config));
        m_suppression.try_emplace(&config, config, std::move(silences), std::move(sources));
    }
    return &m_suppression.at(&config);
}

Result<void> MissedAlertsStore::addTo(FlushInput &input, const std::string &groupId)
{
    const auto group = m_missed.find(groupId);
    if (group == m_missed.end())
        return {};
    for (AlertInstance &instance : input.instances) {
        const auto found = group->second.find(instanceHashOf(instance));
        if (found == group->second.end() || instance.isFiring() || !instance.resolvedAt)
            continue;
        MissedAlert &missed = found->second;
        FiringPeriod &last = missed.periods.back();
        const TimePoint markedTo = std::max(missed.storedAt, last.end == TimePoint::max() ? last.start : last.end);
        if (*instance.resolvedAt > markedTo + std::max(input.route.groupWait, input.route.groupInterval))
            continue; // it fired on, so that a flush has seen it
        last.end = std::min(last.end, *instance.resolvedAt);
        const PastSuppression *suppression = TRY(suppressionOf(input.config));
        if (!suppression->wouldHaveNotified(input.route, instance, missed))
            continue;
        instance.startsAt = std::min(instance.startsAt, missed.periods.front().start);
        input.missed.emplace(found->first, missed.storedAt);
    }
    return {};
}

} // namespace mdash
