#include "platform/storage/idletimeout.h"

#include "platform/storage/dialect.h"

#include <QLoggingCategory>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Q_DECLARE_LOGGING_CATEGORY(lcStorage)

QString mysqlIdleSettings(std::chrono::seconds timeout)
{
    // Only MariaDB executes the comment.
    return u"net_read_timeout=%1, net_write_timeout=%1"
           " /*M! , idle_transaction_timeout=%1, idle_write_transaction_timeout=0, idle_readonly_transaction_timeout=0 */"_s.arg(
               timeout.count());
}

Result<void> extendIdleTimeout(Database &database, std::chrono::seconds timeout)
{
    switch (database.dialect().kind()) {
    case DatabaseKind::Postgres: // endAbandonedTransactions() does not match this name
        return database.run(
            u"SET LOCAL idle_in_transaction_session_timeout = '%1s'; SET LOCAL application_name = 'metrics-dashboard-slow'"_s.arg(
                timeout.count()));
    case DatabaseKind::Mysql: return database.run(u"SET SESSION wait_timeout=%1, "_s.arg(timeout.count()) + mysqlIdleSettings(timeout));
    case DatabaseKind::Sqlite: break;
    }
    return {};
}

Result<void> resetIdleTimeout(Database &database)
{
    if (database.dialect().kind() != DatabaseKind::Mysql)
        return {};
    return database.run(u"SET SESSION wait_timeout=DEFAULT, "_s + mysqlIdleSettings(idleTransactionTimeout));
}

void endAbandonedTransactions(Database &database)
{
    if (database.dialect().kind() != DatabaseKind::Postgres)
        return;
    const QString sql = u"SELECT application_name, pg_terminate_backend(pid) FROM pg_stat_activity"
                        " WHERE datname = current_database() AND usename = current_user AND application_name LIKE 'metrics-dashboard %'"
                        " AND backend_xid IS NOT NULL AND wait_event IN ('ClientRead', 'ClientWrite')"
                        " AND state_change < clock_timestamp() - make_interval(secs => ?)"_s;
    static_cast<void>(database.forEach(sql, {static_cast<qint64>(idleTransactionTimeout.count())}, [](const Row &row) {
        qCWarning(lcStorage) << "ended the transaction of a client that stopped responding:" << row.text(0);
    }));
}

} // namespace mdash
