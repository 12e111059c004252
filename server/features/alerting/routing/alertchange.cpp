#include "features/alerting/routing/alertchange.h"

#include "base/try.h"
#include "platform/storage/tabledeclaration.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

const DeclaredTables alertChangeTables{{u"alert_change"_s, Copied::Writable}};

namespace {

QString rowOf(AlertChange kind)
{
    return kind == AlertChange::Rules ? u"rules"_s : u"config"_s;
}

} // namespace

Result<qint64> lastAlertChange(Database &database, AlertChange kind)
{
    return database
        .selectOne(u"SELECT last_no FROM alert_change WHERE kind = ?"_s, {rowOf(kind)}, [](const Row &row) { return row.integer(0); })
        .map([](const std::optional<qint64> &number) { return number.value_or(0); });
}

Result<qint64> nextAlertChange(Database &database, Transaction &transaction, AlertChange kind, OrgId orgId)
{
    transaction.publish(kind == AlertChange::Rules ? u"alert_rule"_s : u"alert_config"_s, QString::number(orgId.value));
    return incrementAlertChange(database, kind);
}

Result<qint64> incrementAlertChange(Database &database, AlertChange kind)
{
    TRY(database.execute(u"UPDATE alert_change SET last_no = last_no + 1 WHERE kind = ?"_s, {rowOf(kind)}));
    return lastAlertChange(database, kind);
}

} // namespace mdash
