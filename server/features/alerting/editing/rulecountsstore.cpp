#include "features/alerting/editing/rulecountsstore.h"

#include "base/try.h"
#include "features/alerting/states/alertstatesstore.h"
#include "features/alerting/states/uidcondition.h"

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
        ruleCounts.health = row.utf8(1) == "ok" ? QString() : row.text(1);
        ruleCounts.lastError = row.text(2);
        ruleCounts.errorReason = row.text(3);
    };
    TRY(m_database.forEach(u"SELECT rule_uid, state, COUNT(*) FROM alert_instance WHERE org_id = ?"
                           " AND state IN ('Pending', 'Alerting', 'Recovering') GROUP BY rule_uid, state"_s,
                           {orgId}, count));
    TRY(m_database.forEach(u"SELECT rule_uid, health, last_error, %1 FROM alert_rule_state WHERE org_id = ?"
                           " AND (health IN ('error', 'nodata') OR last_error <> '')"_s.arg(errorReasonColumn),
                           {orgId}, noteHealth));
    return counts;
}

Result<QSet<QString>> RuleCountsStore::evaluated(OrgId orgId, const QStringList &ruleUids)
{
    SqlValues values{orgId};
    const QString narrowed = narrowToUids(u"rule_uid"_s, ruleUids, values);
    QSet<QString> found;
    TRY(m_database.forEach(u"SELECT rule_uid FROM alert_rule_state WHERE org_id = ? AND version > 0"_s + narrowed, values,
                           [&](const Row &row) { found.insert(row.text(0)); }));
    return found;
}

} // namespace mdash
