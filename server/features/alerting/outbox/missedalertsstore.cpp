#include "features/alerting/outbox/missedalertsstore.h"

#include "base/try.h"
#include "features/alerting/alerts/silencesstore.h"
#include "features/alerting/states/transitionsql.h"
#include "platform/storage/batchwrite.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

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

struct MissedMark
{
    std::string groupId, labelsHash;
    TimePoint from{}, to{}, storedAt{}, journalledTo{};
};

/// The firing periods of the marked instances of one rule that reach into the marked time, by label hash.
Result<std::map<std::string, std::vector<FiringPeriod>>> readMarkedPeriods(Database &database, OrgId orgId, const QString &ruleUid,
                                                                           const std::vector<MissedMark> &marks)
{
    const TimePoint from = std::ranges::min_element(marks, {}, &MissedMark::from)->from;
    std::map<std::string, TimePoint> earlierStarts;
    SqlValues hashes;
    for (const MissedMark &mark : marks) {
        if (earlierStarts.emplace(mark.labelsHash, from).second)
            hashes.push_back(SqlValue::text(mark.labelsHash));
    }
    // `+ 0` avoids the index on tick, which covers the history of all rules.
    const QString rows = u" FROM alert_transition t WHERE org_id = ? AND rule_uid = ? AND "_s + changesFiringSql;
    const SqlValues values{orgId, ruleUid, epochMillisOf(from)};
    TRY(selectByKeys(database,
                     u"SELECT labels_hash, MAX(tick)"_s + rows + u" AND tick + 0 < ? AND labels_hash IN %1 GROUP BY labels_hash"_s, values,
                     hashes, [&](const Row &row) { earlierStarts[row.utf8(0)] = fromEpochMillis(row.integer(1)); }));
    std::map<std::string, std::vector<FiringPeriod>> periods;
    TRY(selectByKeys(database, u"SELECT labels_hash, tick, to_state"_s + rows + u" AND tick + 0 >= ? AND labels_hash IN %1 ORDER BY 1, 2"_s,
                     values, hashes, [&](const Row &row) {
                         const std::string hash = row.utf8(0);
                         extendPeriods(periods[hash], fromEpochMillis(row.integer(1)), row.text(2), earlierStarts[hash]);
                     }));
    return periods;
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
                       " WHERE missed_stored_at >= 0 AND org_id = ? AND rule_uid = ? AND labels_hash IN %1"_s, // see Departure
                       {epochMillisOf(span.start), epochMillisOf(span.end), orgId, ruleUid}, labelsHashes);
}

Result<void> MissedAlertsStore::read(const SqlValues &groupIds)
{
    static constexpr Columns columns({"group_id",
                                      "org_id",
                                      "rule_uid",
                                      "labels_hash",
                                      "missed_from",
                                      "missed_to",
                                      "missed_stored_at",
                                      {"journalled_to", "COALESCE((SELECT MAX(o.decided_at) FROM alert_outbox o"
                                                        " WHERE o.group_id = alert_group_member.group_id AND o.from_journal = 1), 0)"}});
    std::map<std::pair<OrgId, QString>, std::vector<MissedMark>> byRule;
    TRY(selectByKeys(m_database, columns.select(u"FROM alert_group_member WHERE missed_to > SCANNOW - ? AND group_id IN %1"_s),
                     {static_cast<qint64>(MissedAlert::retention.count())}, groupIds, [&](const Row &row) {
                         byRule[{row.id<OrgId>(columns["org_id"]), row.text(columns["rule_uid"])}].push_back(
                             {row.utf8(columns["group_id"]), row.utf8(columns["labels_hash"]),
                              fromEpochMillis(row.integer(columns["missed_from"])), fromEpochMillis(row.integer(columns["missed_to"])),
                              fromEpochMillis(row.integer(columns["missed_stored_at"])),
                              fromEpochMillis(row.integer(columns["journalled_to"]))});
                     }));
    for (const auto &[rule, marks] : byRule) {
        auto periods = TRY(readMarkedPeriods(m_database, rule.first, rule.second, marks));
        for (const MissedMark &mark : marks) {
            MissedAlert missed{mark.from, mark.storedAt, periods[mark.labelsHash], mark.journalledTo};
            std::erase_if(missed.periods, [&](const FiringPeriod &each) { return each.end < mark.from || each.start > mark.to; });
            if (missed.periods.empty())
                continue;
            missed.periods.back().end = std::min(missed.periods.back().end, mark.to);
            missed.storedAt = std::max(missed.storedAt, missed.periods.front().start);
            m_earliest = std::min(m_earliest, mark.from);
            m_missed[mark.groupId].emplace(instanceHashOf(rule.second, mark.labelsHash), std::move(missed));
        }
    }
    return {};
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
        const MissedAlert &missed = found->second;
        const TimePoint markedTo = std::max(missed.storedAt, missed.periods.back().end);
        if (*instance.resolvedAt > markedTo + std::max(input.route.groupWait, input.route.groupInterval))
            continue; // it fired on, so that a flush has seen it
        const PastSuppression *suppression = TRY(suppressionOf(input.config));
        if (!suppression->wouldHaveNotified(input.route, instance, missed))
            continue;
        instance.startsAt = std::min(instance.startsAt, missed.periods.front().start);
        MissedAlert unseen = missed;
        std::erase_if(unseen.periods, [&](const FiringPeriod &each) { return each.start <= missed.journalledTo; });
        const bool isUnseen =
            unseen.periods.size() == missed.periods.size() || suppression->wouldHaveNotified(input.route, instance, unseen);
        const std::size_t seen = missed.periods.size() - unseen.periods.size(); // a copy has no history of the first one's start
        input.missed.emplace(found->first, isUnseen ? missed.storedAt : seen == 1 ? instance.startsAt : missed.periods[seen - 1].start);
    }
    return {};
}

} // namespace mdash
