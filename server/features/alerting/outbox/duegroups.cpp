#include "features/alerting/outbox/duegroups.h"

#include "base/try.h"
#include "features/alerting/outbox/queuesql.h"
#include "features/alerting/routing/provenance.h"
#include "features/alerting/states/alertinstance.h"
#include "platform/storage/dialect.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// An alert storm fills tables long before autovacuum notices. With plans made for small tables, PostgreSQL would read all rows for each
/// batch.
Result<void> analyseGrownTables(Database &database)
{
    const auto tables = TRY(database.select(
        u"SELECT relname FROM pg_class WHERE relname IN ('alert_group', 'alert_group_member', 'alert_instance', 'alert_transition',"
        " 'alert_told', 'alert_outbox', 'alert_message_rule') AND pg_table_is_visible(oid) AND pg_has_role(relowner, 'USAGE')"
        " AND (pg_relation_size(oid) / 8192 > 3.0 * relpages + 8 OR pg_stat_get_live_tuples(oid) > 3 * reltuples + 500)"_s,
        {}, [](const Row &row) { return row.text(0); }));
    if (tables.empty())
        return {};
    return database.transact([&](Transaction &) -> Result<void> {
        TRY(database.run(u"SET LOCAL default_statistics_target = 3"_s)); // a sample of 900 rows
        return database.run(u"ANALYZE (SKIP_LOCKED) "_s + QStringList(tables.begin(), tables.end()).join(u','));
    });
}

} // namespace

QString hasFinishedWaitingSql()
{
    return u"(waits_until > SCANNOW AND (SELECT COUNT(*) FROM alert_told w JOIN alert_outbox n ON n.nkey = w.open_nkey"
           " WHERE w.group_id = alert_group.group_id AND %1) = 0)"_s.arg(queuesql::withoutIndex(u"n.state IN ('claimed', 'sending')"_s));
}

QString isGroupOfPanelsSql(const QString &group)
{
    return u"NOT EXISTS (SELECT 1 FROM alert_group_member m LEFT JOIN alert_rule r ON r.org_id = m.org_id AND r.uid = m.rule_uid"
           " WHERE m.group_id = %1.group_id AND (m.rule_uid = '%2' OR r.provenance <> '%3'))"_s.arg(group, receivedRuleUid,
                                                                                                    dashboardProvenance);
}

Result<DueGroups> findDueGroups(Database &database, bool isOnlyForPanels)
{
    static const QString dueBy = u"SCANNOW - %1"_s.arg(recordingTime.count());
    static const QString summary =
        u"SELECT SCANNOW, (SELECT MIN(next_flush_at) FROM alert_group), (SELECT MAX(waits_until) FROM alert_group),"
        " (SELECT MIN(next_flush_at) FROM alert_group WHERE next_flush_at > %1 AND next_flush_at < SCANNOW + 1000"
        " AND next_flush_at < grid_from)"_s.arg(dueBy);
    const auto queueOf = [](const QString &groups) {
        const QString rows = u"SELECT group_id, org_id, COALESCE(receiver, route_uid) AS target, next_flush_at AS due_at FROM "_s + groups;
        return queuesql::inTurns(
            u"group_id"_s, u"%1 next_flush_at <= %2 UNION ALL %1 next_flush_at + 0 > %2 AND %3"_s.arg(rows, dueBy, hasFinishedWaitingSql()),
            DueGroups::limit);
    };
    static const QString ofAll = queueOf(u"alert_group WHERE"_s),
                         ofPanels = queueOf(u"alert_group WHERE %1 AND"_s.arg(isGroupOfPanelsSql(u"alert_group"_s)));
    DueGroups due;
    bool isAnyWaiting = false;
    TRY(database.forEach(summary, {}, [&](const Row &row) {
        const qint64 now = row.integer(0);
        due.now = fromEpochMillis(now);
        if (!row.isNull(1) && row.integer(1) <= now - recordingTime.count())
            due.longestDelay = Millis(now - row.integer(1));
        isAnyWaiting = row.integer(2) > now;
        if (!row.isNull(3))
            due.nextPostedIn = Millis(row.integer(3) - now) + recordingTime;
    }));
    if (due.longestDelay > Millis(0) || isAnyWaiting)
        due.ids = TRY(database.select(isOnlyForPanels ? ofPanels : ofAll, {}, [](const Row &row) { return row.utf8(0); }));
    constexpr std::size_t stormSize = 128;
    if (due.ids.size() > stormSize && database.dialect().kind() == DatabaseKind::Postgres)
        static_cast<void>(analyseGrownTables(database)); // a failure only costs time
    return due;
}

} // namespace mdash
