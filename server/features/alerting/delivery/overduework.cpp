#include "features/alerting/delivery/overduework.h"

#include "base/try.h"
#include "features/alerting/outbox/duegroups.h"
#include "features/alerting/rules/evaluationschedule.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

QString isFlushOverdueSql()
{
    constexpr Millis longestPostponement = std::chrono::minutes(5); // lets the index skip idle groups
    return u"g.next_flush_at <= SCANNOW + %1 AND (g.next_flush_at < SCANNOW - %2"
           " OR (g.last_why LIKE '{\"failures\":%' AND g.last_why NOT LIKE '{\"failures\":1,%'))"_s.arg(longestPostponement.count())
               .arg(flushOverdueAfter.count());
}

Result<OverdueFlushes> findOverdueFlushes(Database &database, bool isOnlyForPanels)
{
    OverdueFlushes overdue;
    const QString isOverdue = isFlushOverdueSql() + (isOnlyForPanels ? u" AND "_s + isGroupOfPanelsSql(u"g"_s) : QString());
    TRY(database.forEach(u"SELECT COUNT(*), COALESCE(SCANNOW - MIN(g.next_flush_at), 0) FROM alert_group g WHERE "_s + isOverdue, {},
                         [&](const Row &row) { overdue = {row.integer(0), Millis(std::max<qint64>(0, row.integer(1)))}; }));
    return overdue;
}

Result<Millis> findEvaluationDelay(Database &database, Millis tolerance)
{
    std::map<qint64, TimePoint> lateShards;
    TimePoint now;
    TRY(database.forEach(u"SELECT shard, evaluated_to, SCANNOW FROM alert_shard WHERE evaluated_to < SCANNOW - ? AND EXISTS"
                         " (SELECT 1 FROM cluster_node WHERE ended <> 'left' AND detail NOT LIKE '%\"evaluates\":false%')"_s,
                         {static_cast<qint64>(tolerance.count())}, [&](const Row &row) {
                             lateShards[row.integer(0)] = fromEpochMillis(row.integer(1));
                             now = fromEpochMillis(row.integer(2));
                         }));
    Millis delay{0};
    if (lateShards.empty())
        return delay;
    TRY(database.forEach(u"SELECT org_id, folder_uid, rule_group, interval_s, MIN(updated_at) FROM alert_rule WHERE is_paused = 0"
                         " GROUP BY org_id, folder_uid, rule_group, interval_s"_s,
                         {}, [&](const Row &row) {
                             AlertRule rule;
                             rule.orgId = row.id<OrgId>(0);
                             rule.folderUid = row.text(1);
                             rule.group = row.text(2);
                             rule.interval = std::chrono::seconds(row.integer(3));
                             const auto schedule = EvaluationSchedule::of(rule);
                             const auto shard = lateShards.find(schedule.shard);
                             if (shard == lateShards.end())
                                 return;
                             const TimePoint owedAfter = std::max(shard->second, fromEpochMillis(row.integer(4)));
                             delay = std::max<Millis>(delay, now - (schedule.newest(owedAfter) + schedule.interval));
                         }));
    return delay < tolerance ? Millis(0) : delay;
}

} // namespace mdash
