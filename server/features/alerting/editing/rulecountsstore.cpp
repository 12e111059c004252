#include "features/alerting/editing/rulecountsstore.h"

#include "base/try.h"
#include "features/alerting/states/alertstatesstore.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Result<QHash<QString, RuleCounts>> RuleCountsStore::of(OrgId orgId)
{
    QHash<QString, RuleCounts> counts;
    const auto count = [&](const Row &row) {
        RuleCounts &ruleCounts = counts[row.text(0)];
        (row.utf8(1) == "Pending" ? ruleCounts.pending : ruleCounts.firing) += row.integer(2);
    };
    const auto noteHealth = [&](const Row &row) {
        RuleCounts &ruleCounts = counts[row.text(0)];
        ruleCounts.health = row.text(1);
        ruleCounts.lastError = row.text(2);
        ruleCounts.errorReason = row.text(3);
    };
    TRY(m_database.forEach(u"SELECT rule_uid, state, COUNT(*) FROM alert_instance WHERE org_id = ?"
                           " AND state IN ('Pending', 'Alerting', 'Recovering') GROUP BY rule_uid, state"_s,
                           {orgId}, count));
    TRY(m_database.forEach(
        u"SELECT rule_uid, health, last_error, %1 FROM alert_rule_state WHERE org_id = ? AND health IN ('error', 'nodata')"_s.arg(
            errorReasonColumn),
        {orgId}, noteHealth));
    TRY(m_database.forEach(u"SELECT uid FROM alert_rule WHERE org_id = ? AND NOT EXISTS (SELECT 1 FROM alert_rule_state s"
                           " WHERE s.org_id = alert_rule.org_id AND s.rule_uid = alert_rule.uid AND s.version > 0)"_s,
                           {orgId}, [&](const Row &row) { counts[row.text(0)].isEvaluated = false; }));
    return counts;
}

} // namespace mdash
