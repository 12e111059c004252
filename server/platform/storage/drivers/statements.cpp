#include "platform/storage/drivers/statements.h"

#include "platform/storage/drivers/driver.h"
#include "platform/storage/drivers/mysqlstatement.h"
#include "platform/storage/drivers/postgresstatement.h"
#include "platform/storage/drivers/qtstatement.h"
#include "platform/storage/drivers/serverhandle.h"
#include "platform/storage/drivers/sqlitehandle.h"
#include "platform/storage/drivers/sqlitestatement.h"

#include <limits>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

/// MySQL cuts the connection of who sends more.
qint64 largestPacketOf(QSqlDatabase &connection)
{
    const auto rows = ask(connection, DatabaseKind::Mysql, u"SELECT @@max_allowed_packet"_s);
    return rows && !rows->empty() ? rows->front().front().toLongLong() : std::numeric_limits<qint64>::max();
}

} // namespace

std::function<std::shared_ptr<Statement>()> statementsOf(const DatabaseOptions &options, QSqlDatabase &connection)
{
    if (options.kind == DatabaseKind::Sqlite) {
        if (sqlite3 *sqlite = sqliteHandleOf(connection))
            return [sqlite] { return std::make_shared<SqliteStatement>(sqlite); };
    } else if (options.kind == DatabaseKind::Postgres) {
        if (PGconn *postgres = postgresHandleOf(connection))
            return [postgres, isPrepared = options.preparesStatements(), timeout = responseTimeoutOf(options)] {
                return std::make_shared<PostgresStatement>(postgres, isPrepared, timeout);
            };
    } else if (MYSQL *mysql = mysqlHandleOf(connection)) {
        return [mysql, largestPacket = largestPacketOf(connection)] { return std::make_shared<MysqlStatement>(mysql, largestPacket); };
    }
    return [connection] { return std::make_shared<QtStatement>(connection); };
}

std::optional<QSqlError> runUnprepared(const DatabaseOptions &options, const QSqlDatabase &connection, const QString &sql)
{
    if (PGconn *postgres = postgresHandleOf(connection)) { // Qt's driver would wait forever
        PostgresStatement statement(postgres, false, responseTimeoutOf(options));
        return statement.run(sql) ? std::nullopt : std::optional(statement.error());
    }
    QSqlQuery query(connection);
    return query.exec(sql) ? std::nullopt : std::optional(query.lastError());
}

bool takesPipelines(const DatabaseOptions &options, const QSqlDatabase &connection)
{
    return options.pipelines && (isMariadb(connection) || (postgresHandleOf(connection) && options.preparesStatements()));
}

} // namespace mdash
