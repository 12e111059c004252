#include "features/alerting/editing/ruletalliesstore.h"

#include "features/alerting/states/alertstatesstore.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Result<QHash<QString, RuleTally>> RuleTalliesStore::of(OrgId orgId)
{
    QHash<QString, RuleTally> tallies;
    const auto count = [&](const Row &row) {
        RuleTally &tally = tallies[row.text(0)];
        (row.utf8(1) == "Pending" ? tally.pending : tally.firing) += row.integer(2);
    };
    const auto noteHealth = [&](const Row &row) {
        RuleTally &tally = tallies[row.text(0)];
        tally.health = row.text(1);
        tally.lastError = row.text(2);
        tally.errorReason = row.text(3);
    };
    return m_database
        .forEach(u"SELECT rule_uid, state, COUNT(*) FROM alert_instance WHERE org_id = ?"
                 " AND state IN ('Pending', 'Alerting', 'Recovering') GROUP BY rule_uid, state"_s,
                 {orgId}, count)
        .and_then([&] {
            return m_database.forEach(
                u"SELECT rule_uid, health, last_error, %1 FROM alert_rule_state WHERE org_id = ? AND health IN ('error', 'nodata')"_s.arg(
                    errorReasonColumn),
                {orgId}, noteHealth);
        })
        .map([&] { return std::move(tallies); });
}

} // namespace mdash
