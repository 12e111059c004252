#include "features/alerting/evaluation/missingrulescheck.h"

#include "base/try.h"
#include "platform/storage/databasegate.h"
#include "platform/storage/sqlfailure.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Result<bool> MissingRulesCheck::areRulesMissing(Database &database)
{
    const auto hasRow = [&](const QString &from) {
        return database.selectOne(u"SELECT 1 FROM %1 LIMIT 1"_s.arg(from), {}, [](const Row &) { return true; }).map([](const auto &row) {
            return row.has_value();
        });
    };
    const bool hasRules = TRY(hasRow(u"alert_rule"_s));
    if (hasRules)
        return false;
    return hasRow(u"alert_rule_state s JOIN org o ON o.id = s.org_id WHERE NOT EXISTS (SELECT 1 FROM alert_rule) AND NOT EXISTS"
                  " (SELECT 1 FROM alert_rule_version v WHERE v.org_id = s.org_id AND v.uid = s.rule_uid AND v.deleted_at <> 0)"_s);
}

Result<void> MissingRulesCheck::run(Database &database, DatabaseGate *gate)
{
    if (!gate)
        return {};
    const bool areMissing = TRY(areRulesMissing(database));
    if (std::exchange(m_wereMissing, areMissing) || !areMissing)
        return {};
    gate->isForeign = true;
    return tl::unexpected(toError(SqlFailure::Emptied));
}

} // namespace mdash
