#include "platform/storage/drivers/driver.h"

#include "platform/crypto/truststore.h"
#include "platform/storage/drivers/serverhandle.h"
#include "platform/storage/idletimeout.h"

#include <QDeadlineTimer>
#include <QRegularExpression>
#include <QSqlError>

#include <dlfcn.h>
#include <libpq-fe.h>
#include <poll.h>
#include <sys/socket.h>

#include <memory>
#include <utility>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

// The reader may work elsewhere for a long time between two statements.
constexpr char beginReading[] = "BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY; SET LOCAL idle_in_transaction_session_timeout = 0";
thread_local bool isOpeningReader = false;
thread_local std::chrono::milliseconds firstResponseTimeout{0}; // for the connection that is being opened; 0: none

/// A pooler that is paused or full accepts the login, and holds the first statement for minutes. Breaks @p connection in that case.
void awaitFirstResponse(PGconn *connection, std::chrono::milliseconds timeout)
{
    if (!PQsendQuery(connection, "SELECT 1"))
        return;
    for (const QDeadlineTimer deadline(timeout); PQconsumeInput(connection) && PQisBusy(connection);) {
        pollfd socket{PQsocket(connection), POLLIN, 0};
        if (poll(&socket, 1, static_cast<int>(deadline.remainingTime())) == 0)
            shutdown(socket.fd, SHUT_RDWR);
    }
    while (PGresult *result = PQgetResult(connection))
        PQclear(result);
}

/// A value of a libpq connection string.
QString quoted(QString value)
{
    return u'\'' + value.replace(u'\\', "\\\\"_L1).replace(u'\'', "\\'"_L1) + u'\'';
}

SetUpResult describePostgres(QSqlDatabase &connection, const DatabaseOptions &options, const HostAddress &address)
{
    QStringList settings = {u"connect_timeout=%1"_s.arg(qMax(2, wholeSeconds(options.timeToConnect()))), u"gssencmode=disable"_s,
                            u"application_name="_s + quoted(u"metrics-dashboard "_s + options.origin)};
    const auto add = [&](QLatin1StringView key, const QString &value) {
        if (!value.isEmpty())
            settings += key + quoted(value);
    };
    add("sslmode="_L1, options.tlsMode);
    add("sslrootcert="_L1, options.usesTrustStore() ? QString::fromLatin1(trustStorePath()) : options.caCertPath);
    if (!options.searchPath.isEmpty()) // a space would start another option
        add("options="_L1, "-c search_path="_L1 + QString(options.searchPath).replace(u'\\', "\\\\"_L1).replace(u' ', "\\ "_L1));
    add("sslcert="_L1, options.clientCertPath);
    add("sslkey="_L1, options.clientKeyPath);
    connection.setHostName(address.host);
    connection.setPort(address.port);
    connection.setConnectOptions(settings.join(u' '));
    firstResponseTimeout = std::max(options.timeToConnect(), options.lockTimeout);
    return {};
}

SetUpResult setUpPostgres(QSqlDatabase &connection, const DatabaseOptions &options)
{
    const auto rows = ask(connection, DatabaseKind::Postgres,
                          u"SELECT current_setting('transaction_read_only'), current_setting('server_encoding'),"
                          " set_config('default_transaction_isolation', 'read committed', false), %1,"
                          " set_config('client_min_messages', 'warning', false), set_config('TimeZone', 'UTC', false),"
                          " set_config('jit', 'off', false)," // compiling takes far longer than any of our statements
                          // Packs a dashboard several times as fast as the default; where the server has it, and nobody chose.
                          " (SELECT set_config(name, 'lz4', false) FROM pg_settings"
                          " WHERE name = 'default_toast_compression' AND source = 'default' AND 'lz4' = ANY (enumvals))"_s.arg(
                              postgresTimeouts(options, SettingScope::Session)));
    if (!rows)
        return tl::unexpected(rows.error());
    if (rows->front().front() == "on"_L1)
        return tl::unexpected(readOnlyFailure());
    const QString encoding = rows->front()[1];
    if (encoding != "UTF8"_L1 && encoding != "SQL_ASCII"_L1) // which keeps what it is given
        return refused(userText(
            "database.wrongEncoding",
            u"the encoding of the database %1 is %2, which cannot store all characters; create the database with ENCODING 'UTF8'"_s,
            options.name, encoding));
    return {};
}

/// As Qt's driver writes it.
QByteArray connectionString(const QSqlDatabase &connection)
{
    QStringList parts;
    for (const auto &[key, value] : {std::pair("host="_L1, connection.hostName()), std::pair("dbname="_L1, connection.databaseName()),
                                     std::pair("user="_L1, connection.userName()), std::pair("password="_L1, connection.password())}) {
        if (!value.isEmpty())
            parts += key + quoted(value);
    }
    if (connection.port() > 0)
        parts += u"port=%1"_s.arg(connection.port());
    return (parts.join(u' ') + u' ' + connection.connectOptions()).toUtf8();
}

/// SQLSTATE with which the server refuses a connection; empty if none refuses within two seconds.
QString refusalState(const QSqlDatabase &connection)
{
    const std::unique_ptr<PGconn, decltype(&PQfinish)> attempt(PQconnectStart(connectionString(connection).constData()), &PQfinish);
    if (!attempt || PQstatus(attempt.get()) == CONNECTION_BAD)
        return {};
    PQsetErrorVerbosity(attempt.get(), PQERRORS_SQLSTATE);
    const QDeadlineTimer deadline(2'000);
    for (PostgresPollingStatusType next = PGRES_POLLING_WRITING; next == PGRES_POLLING_READING || next == PGRES_POLLING_WRITING;
         next = PQconnectPoll(attempt.get())) {
        pollfd socket{PQsocket(attempt.get()), static_cast<short>(next == PGRES_POLLING_READING ? POLLIN : POLLOUT), 0};
        if (poll(&socket, 1, static_cast<int>(deadline.remainingTime())) <= 0)
            return {};
    }
    static const QRegularExpression state(u": +([0-9A-Z]{5})\\s*$"_s);
    return state.match(QString::fromUtf8(PQerrorMessage(attempt.get()))).captured(1);
}

/// Qt's driver has no code for a connection that failed, and the server says why in its own language. So the code is asked for.
SqlFailure judgePostgres(const QSqlDatabase &connection)
{
    const QSqlError error = connection.lastError();
    return judgeByCode(DatabaseKind::Postgres, QSqlError({}, {}, error.type(), refusalState(connection)));
}

} // namespace

SetUpResult describePostgresReader(QSqlDatabase &connection, const DatabaseOptions &options, const HostAddress &address)
{
    isOpeningReader = true;
    return describePostgres(connection, options, address);
}

SetUpResult setUpPostgresReader(QSqlDatabase &connection, const DatabaseOptions &)
{
    isOpeningReader = false;
    if (PQtransactionStatus(postgresHandleOf(connection)) == PQTRANS_INTRANS)
        return {};
    return ask(connection, DatabaseKind::Postgres, QString::fromLatin1(beginReading)).map([](const auto &) {});
}

QString postgresTimeouts(const DatabaseOptions &options, SettingScope scope)
{
    return u"set_config('lock_timeout', '%1', %4), set_config('statement_timeout', '%2', %4),"
           " set_config('idle_in_transaction_session_timeout', '%3s', %4)"_s.arg(
               QString::number(options.lockTimeout.count()), QString::number(options.statementTimeout.count()),
               QString::number(idleTransactionTimeout.count()), scope == SettingScope::Transaction ? u"true"_s : u"false"_s);
}

Driver postgresDriver()
{
    return {"QPSQL"_L1, "PostgreSQL"_L1, 5432, describePostgres, setUpPostgres, judgePostgres};
}

} // namespace mdash

/// Qt's driver connects and changes settings in one call. The program exports this function, so the driver calls it instead of libpq's.
extern "C" PGconn *PQconnectdb(const char *conninfo)
{
    static const auto original = reinterpret_cast<decltype(&PQconnectdb)>(dlsym(RTLD_NEXT, "PQconnectdb"));
    PGconn *connection = original(conninfo);
    const auto timeout = std::exchange(mdash::firstResponseTimeout, {});
    const bool isReader = std::exchange(mdash::isOpeningReader, false);
    if (PQstatus(connection) != CONNECTION_OK)
        return connection;
    if (isReader)
        PQclear(PQexec(connection, mdash::beginReading)); // setUpPostgresReader() checks the result
    else if (timeout.count() > 0)
        mdash::awaitFirstResponse(connection, timeout);
    return connection;
}
