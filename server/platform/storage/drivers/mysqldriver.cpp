#include "platform/storage/drivers/driver.h"

#include "base/try.h"
#include "platform/crypto/truststore.h"
#include "platform/storage/databaseurl.h"
#include "platform/storage/drivers/cleartextpassword.h"
#include "platform/storage/drivers/mysqltls.h"
#include "platform/storage/drivers/serverhandle.h"
#include "platform/storage/idletimeout.h"
#include "platform/storage/interruptibleread.h"

#include <QSqlError>

#include <fcntl.h>
#include <mysql.h>
#include <poll.h>
#include <sys/socket.h>

#include <cerrno>
#include <map>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

void describeTls(const DatabaseOptions &options, QStringList &settings)
{
    const auto add = [&](QLatin1StringView key, const QString &value) {
        if (!value.isEmpty())
            settings += key + value;
    };
    if (options.tlsMode == "require"_L1 || options.tlsMode == "prefer"_L1)
        add("SSL_CIPHER="_L1, u"DEFAULT"_s);
    else if (options.usesTrustStore())
        add("SSL_CA="_L1, QString::fromLatin1(trustStorePath()));
    else if (options.tlsMode.startsWith("verify"_L1))
        add("SSL_CA="_L1, options.caCertPath);
    else
        return;
    add("SSL_CERT="_L1, options.clientCertPath);
    add("SSL_KEY="_L1, options.clientKeyPath);
}

SetUpResult describeMysql(QSqlDatabase &connection, const DatabaseOptions &options, const HostAddress &address)
{
    if (const auto checked = checkMysqlOptions(options); !checked)
        return refused(checked.error().detail);
    if (options.allowsCleartextPassword && !guardCleartextPasswords())
        return refused(userText("database.cleartextUnguarded", u"the client library cannot restrict cleartext passwords to TLS"_s));
    QStringList settings = {u"CLIENT_FOUND_ROWS=1"_s, u"MYSQL_OPT_CONNECT_TIMEOUT=%1"_s.arg(wholeSeconds(options.timeToConnect()))};
    if (const auto timeout = responseTimeoutOf(options); timeout.count() > 0)
        settings += u"MYSQL_OPT_READ_TIMEOUT=%1;MYSQL_OPT_WRITE_TIMEOUT=%1"_s.arg(timeout.count());
    if (address.isSocket()) {
        settings += "UNIX_SOCKET="_L1 + address.host;
    } else {
        // The client library takes the name localhost for its default socket.
        connection.setHostName(address.host == "localhost"_L1 && options.tlsMode != "verify-full"_L1 ? u"127.0.0.1"_s : address.host);
        connection.setPort(address.port);
        describeTls(options, settings);
    }
    prepareMysqlVerification(address.isSocket() ? QString() : options.tlsMode);
    connection.setConnectOptions(settings.join(u';'));
    return {};
}

/// Server variables that decide whether we may work there; absent ones depend on the server's brand and age.
SetUpResult checkMysql(const std::map<QString, QString> &variables)
{
    const auto is = [&](const QString &name, QLatin1StringView value) {
        const auto found = variables.find(name);
        return found != variables.end() && found->second == value;
    };
    if (is(u"group_replication_single_primary_mode"_s, "OFF"_L1))
        return refused(userText("database.multiPrimaryUnsupported",
                                u"it is a multi-primary group (group_replication_single_primary_mode=OFF); use a single primary"_s));
    if (is(u"log_bin"_s, "ON"_L1) && is(u"binlog_format"_s, "STATEMENT"_L1))
        return refused(userText("database.statementBinlog",
                                u"its binlog_format is STATEMENT, which cannot replicate the nodes' writes; set binlog_format=ROW"_s));
    return {};
}

SetUpResult checkMysqlWritable(const std::map<QString, QString> &variables)
{
    const auto isSet = [&](const QString &name) { // MariaDB has more ways of being read-only than ON
        const auto found = variables.find(name);
        return found != variables.end() && found->second != "OFF"_L1;
    };
    if (isSet(u"read_only"_s) || isSet(u"super_read_only"_s) || isSet(u"innodb_read_only"_s))
        return tl::unexpected(readOnlyFailure());
    return {};
}

/// After a failover, the new writer may still be applying the old one's commits. The first read waits for them.
SetUpResult setUpGalera(QSqlDatabase &connection, const DatabaseOptions &options)
{
    if (!options.allowsGalera)
        return refused(userText(
            "database.galeraNeedsSwitch",
            u"it is a Galera cluster (wsrep_on), whose servers do not share locks; use a single primary, or set [database] galera_single_writer = true if a proxy sends all connections to one server"_s));
    for (const QString &sql : {u"SET SESSION wsrep_sync_wait = 1"_s, u"BEGIN"_s, u"COMMIT"_s, u"SET SESSION wsrep_sync_wait = DEFAULT"_s})
        TRY(ask(connection, DatabaseKind::Mysql, sql));
    return {};
}

/// No variable tells it: whether time goes on within a statement.
SetUpResult checkClock(QSqlDatabase &connection)
{
    const auto rows = ask(connection, DatabaseKind::Mysql, u"SELECT SYSDATE(6) = NOW(6) FROM (SELECT SLEEP(0.001)) AS pause"_s);
    if (!rows)
        return tl::unexpected(rows.error());
    if (!rows->empty() && rows->front().value(0) == "1"_L1)
        return refused(userText("database.sysdateIsNow",
                                u"it runs with --sysdate-is-now, which freezes SYSDATE() during a statement; remove that option"_s));
    return {};
}

int waitForMysqlSocket(my_socket socket, my_bool reads, int /*timeout*/)
{
    timeval limit{};
    socklen_t size = sizeof limit;
    getsockopt(socket, SOL_SOCKET, reads ? SO_RCVTIMEO : SO_SNDTIMEO, &limit, &size);
    const int ready = awaitDatabaseSocket(socket, reads ? POLLIN : POLLOUT, limit.tv_sec > 0 ? static_cast<int>(limit.tv_sec * 1000) : -1);
    if (ready == 0)
        errno = ETIMEDOUT;
    return ready;
}

/// The library's own waiting cannot be given up. Under TLS, it also takes seconds for milliseconds once a signal has interrupted a read.
void replaceMysqlWaiting(const QSqlDatabase &connection)
{
    MYSQL *handle = mysqlHandleOf(connection);
    if (!handle || mysql_optionsv(handle, MARIADB_OPT_IO_WAIT, &waitForMysqlSocket) != 0)
        return;
    const int socket = socketOf(connection);
    fcntl(socket, F_SETFL, fcntl(socket, F_GETFL) | O_NONBLOCK);
}

SetUpResult setUpMysql(QSqlDatabase &connection, const DatabaseOptions &options)
{
    if (const auto checked = checkMysqlTls(connection, options); !checked)
        return checked;
    replaceMysqlWaiting(connection);
    const auto rows = ask(connection, DatabaseKind::Mysql,
                          u"SHOW VARIABLES WHERE Variable_name IN ('wsrep_on', 'group_replication_single_primary_mode',"
                          " 'read_only', 'super_read_only', 'innodb_read_only', 'max_statement_time',"
                          " 'max_execution_time', 'log_bin', 'binlog_format')"_s);
    if (!rows)
        return tl::unexpected(rows.error());
    std::map<QString, QString> variables;
    for (const QStringList &row : *rows)
        variables[row.value(0)] = row.value(1);
    if (variables[u"wsrep_on"_s] == "ON"_L1)
        TRY(setUpGalera(connection, options));
    if (const auto checked = checkMysql(variables).and_then([&] { return checkClock(connection); }); !checked)
        return checked;
    QString settings = u"SET SESSION autocommit=1, completion_type=0, sql_safe_updates=0, time_zone='+00:00',"
                       " innodb_lock_wait_timeout=%1, lock_wait_timeout=%1,"
                       " sql_mode='STRICT_ALL_TABLES,NO_ENGINE_SUBSTITUTION,ERROR_FOR_DIVISION_BY_ZERO,ONLY_FULL_GROUP_BY,"
                       "PIPES_AS_CONCAT,ANSI_QUOTES,NO_BACKSLASH_ESCAPES'"_s.arg(wholeSeconds(options.lockTimeout));
    if (variables.contains(u"max_statement_time"_s)) // MariaDB: seconds, every statement
        settings += u", max_statement_time=%1"_s.arg(static_cast<double>(options.statementTimeout.count()) / 1000);
    else if (variables.contains(u"max_execution_time"_s)) // MySQL: milliseconds, SELECT only
        settings += u", max_execution_time=%1"_s.arg(options.statementTimeout.count());
    settings += u", "_s + mysqlIdleSettings(idleTransactionTimeout);
    for (const QString &sql : {u"SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED"_s, settings}) {
        if (const auto done = ask(connection, DatabaseKind::Mysql, sql); !done)
            return tl::unexpected(done.error());
    }
    return checkMysqlWritable(variables);
}

} // namespace

SetUpResult checkMysqlTls(QSqlDatabase &connection, const DatabaseOptions &options)
{
    if (!requiresMysqlTls(options.tlsMode) || connection.hostName().isEmpty()) // a UNIX socket needs none
        return {};
    if (options.tlsMode == "verify-full"_L1 && !wasMysqlVerificationApplied())
        return refused(userText(
            "database.verifyFullUnsupported",
            u"ssl_mode verify-full is not supported with MySQL, because its Qt driver cannot verify the server name; use verify-ca with the certificate of your own CA"_s));
    // The server's Ssl_cipher would describe a proxy's connection instead of ours.
    if (MYSQL *handle = mysqlHandleOf(connection); !handle || !mysql_get_ssl_cipher(handle))
        return refused(userText("database.tlsUnsupported", u"it does not support TLS, which ssl_mode %1 requires"_s, options.tlsMode));
    return {};
}

Driver mysqlDriver()
{
    return {"QMYSQL"_L1, "MySQL/MariaDB"_L1,
            3306,        describeMysql,
            setUpMysql,  [](const QSqlDatabase &connection) { return judgeByCode(DatabaseKind::Mysql, connection.lastError()); }};
}

} // namespace mdash
