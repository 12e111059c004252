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
            return [postgres, isPrepared = options.preparesStatements] { return std::make_shared<PostgresStatement>(postgres, isPrepared); };
    } else if (MYSQL *mysql = mysqlHandleOf(connection)) {
        return [mysql, largestPacket = largestPacketOf(connection)] { return std::make_shared<MysqlStatement>(mysql, largestPacket); };
    }
    return [connection] { return std::make_shared<QtStatement>(connection); };
}

bool takesPipelines(const DatabaseOptions &options, const QSqlDatabase &connection)
{
    MYSQL *mysql = mysqlHandleOf(connection);
    return options.pipelines && (mysql ? mariadb_connection(mysql) != 0 : postgresHandleOf(connection) && options.preparesStatements);
}

} // namespace mdash
