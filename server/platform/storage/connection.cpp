#include "platform/storage/connection.h"

#include "platform/storage/databasegate.h"
#include "platform/storage/drivers/driver.h"
#include "platform/storage/drivers/serverhandle.h"

#include <QElapsedTimer>
#include <QFileInfo>
#include <QRegularExpression>
#include <QSqlError>
#include <QUrl>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

Driver driverOf(DatabaseKind kind)
{
    switch (kind) {
    case DatabaseKind::Postgres: return postgresDriver();
    case DatabaseKind::Mysql: return mysqlDriver();
    case DatabaseKind::Sqlite: break;
    }
    return sqliteDriver();
}

/// To read a file in WAL mode, SQLite creates -wal and -shm files and leaves them behind. Without a -wal file no program has it open, so it
/// can be read as immutable: for a brief check, or on a read-only volume.
bool readsAsImmutable(const DatabaseOptions &options)
{
    constexpr qsizetype writeVersionOffset = 18;
    const QFileInfo real(QFileInfo(options.path).canonicalFilePath());
    if (QFile::exists(real.filePath() + "-wal"_L1))
        return false;
    QFile file(real.filePath());
    return options.isProbe || (!QFileInfo(real.path()).isWritable() && file.open(QIODevice::ReadOnly) && file.seek(writeVersionOffset) &&
                               file.read(1) == "\2");
}

SetUpResult describeReadOnlyFile(QSqlDatabase &connection, const DatabaseOptions &options, const HostAddress &)
{
    if (const QFileInfo file(options.path); !file.isFile() || !file.isReadable())
        return refused(userText("database.fileUnreadable", u"the file does not exist or is not readable by the current user"_s));
    const QString uri = QUrl::fromLocalFile(QFileInfo(options.path).absoluteFilePath()).toString(QUrl::FullyEncoded);
    connection.setDatabaseName(readsAsImmutable(options) ? uri + "?immutable=1"_L1 : uri);
    connection.setConnectOptions(u"QSQLITE_OPEN_READONLY;QSQLITE_OPEN_URI;QSQLITE_BUSY_TIMEOUT=%1"_s.arg(options.statementTimeout.count()));
    return {};
}

SetUpResult setUpFileReader(QSqlDatabase &connection, const DatabaseOptions &)
{
    // Opening alone does not look at the file.
    return ask(connection, DatabaseKind::Sqlite, u"SELECT COUNT(*) FROM sqlite_master"_s).map([](const auto &) {});
}

SetUpResult setUpMysqlReader(QSqlDatabase &connection, const DatabaseOptions &options)
{
    return checkMysqlTls(connection, options).and_then([&] {
        return ask(connection, DatabaseKind::Mysql, u"START TRANSACTION WITH CONSISTENT SNAPSHOT, READ ONLY"_s).map([](const auto &) {});
    });
}

Driver readOnlyDriverOf(DatabaseKind kind)
{
    Driver driver = driverOf(kind);
    switch (kind) {
    case DatabaseKind::Postgres:
        driver.describe = describePostgresReader;
        driver.setUp = setUpPostgresReader;
        break;
    case DatabaseKind::Mysql: driver.setUp = setUpMysqlReader; break;
    case DatabaseKind::Sqlite:
        driver.describe = describeReadOnlyFile;
        driver.setUp = setUpFileReader;
        break;
    }
    return driver;
}

tl::expected<HostConnection, ConnectFailure> openWithDriver(const Driver &driver, const DatabaseOptions &options, const QString &name,
                                                            const QString &host)
{
    const Result<Secret> password = options.currentPassword ? options.currentPassword() : options.password;
    if (!password) // the file may be back at the next attempt
        return tl::unexpected(ConnectFailure{SqlFailure::ConnectionLost, password.error().detail});
    QSqlDatabase connection = QSqlDatabase::addDatabase(driver.plugin, name);
    connection.setDatabaseName(options.name);
    connection.setUserName(options.user);
    connection.setPassword(QString::fromUtf8(password->reveal()));
    ConnectFailure problem;
    QElapsedTimer sinceCall;
    sinceCall.start();
    if (const auto described = driver.describe(connection, options, HostAddress::parse(host, driver.port)); !described) {
        problem = described.error();
    } else if (!connection.open()) {
        const bool isSilent = sinceCall.hasExpired(options.timeToConnect().count()); // who says nothing refuses nothing
        problem = {isSilent ? SqlFailure::ConnectionLost : driver.judge(connection), driverText(connection.lastError())};
    } else {
        enableKeepalive(connection);
        const auto done = driver.setUp(connection, options);
        if (done || (done.error().failure == SqlFailure::ReadOnly && options.kind != DatabaseKind::Sqlite))
            return HostConnection{connection, done.has_value()};
        problem = done.error();
    }
    connection = {};
    QSqlDatabase::removeDatabase(name);
    static const QRegularExpression again(u"^connection to server at .*? failed: (FATAL: )?"_s); // libpq names the place, too
    problem.sentence.remove(again);
    return tl::unexpected(failureAtHost(options, host, problem));
}

tl::expected<QSqlDatabase, ConnectFailure> openFirstHost(const Driver &driver, const DatabaseOptions &options, const QString &name)
{
    std::vector<ConnectFailure> failures;
    for (const QString &host : options.kind == DatabaseKind::Sqlite ? QStringList{QString()} : options.hosts) {
        auto opened = openWithDriver(driver, options, name, host);
        if (opened && opened->isWritable)
            return opened->connection;
        failures.push_back(opened ? failureAtHost(options, host, readOnlyFailure()) : opened.error());
        opened = HostConnection();
        QSqlDatabase::removeDatabase(name);
    }
    return tl::unexpected(failureOfAllHosts(options, failures));
}

/// A host that may come back, or be made the primary, is worth another attempt, whatever the others say. Standbys beside a host that is
/// down are no read-only database, and a superseded server is not the only one beside a host that is merely crowded.
qsizetype weightOfFailure(const ConnectFailure &each)
{
    using enum SqlFailure;
    static const QList ranking{Refused, ReadOnly, ConnectionLost, Superseded, Crowded};
    return ranking.indexOf(ranking.contains(each.failure) ? each.failure : ConnectionLost);
}

} // namespace

tl::expected<HostConnection, ConnectFailure> openHost(const DatabaseOptions &options, const QString &name, const QString &host)
{
    return openWithDriver(driverOf(options.kind), options, name, host);
}

ConnectFailure failureAtHost(const DatabaseOptions &options, const QString &host, ConnectFailure cause)
{
    const Driver driver = driverOf(options.kind);
    const QString where = options.kind == DatabaseKind::Sqlite ? options.path : HostAddress::parse(host, driver.port).toString();
    return {cause.failure, userText("database.unusable", u"%1 at %2 cannot be used: %3"_s, driver.product, where, cause.sentence)};
}

ConnectFailure failureOfAllHosts(const DatabaseOptions &options, const std::vector<ConnectFailure> &failures)
{
    if (failures.empty())
        return {SqlFailure::Refused, userText("database.hostMissing", u"no database host is configured"_s)};
    UserTextList sentences;
    for (const ConnectFailure &each : failures)
        sentences += each.sentence;
    ConnectFailure problem{std::ranges::max(failures, {}, weightOfFailure).failure, joinTexts(sentences, u"; "_s)};
    // On a full disk, PostgreSQL can refuse new connections long before a statement fails. The message has no code and no translation.
    if (options.gate && problem.sentence.contains("could not write init file"_L1))
        options.gate->writes.recordFull();
    return problem;
}

ConnectFailure readOnlyFailure()
{
    return {SqlFailure::ReadOnly, userText("database.replica", u"it is a replica or read-only"_s)};
}

tl::expected<QSqlDatabase, ConnectFailure> openConnection(const DatabaseOptions &options, const QString &name)
{
    return openFirstHost(driverOf(options.kind), options, name);
}

tl::expected<QSqlDatabase, ConnectFailure> openReadOnlyConnection(const DatabaseOptions &options, const QString &name)
{
    return openFirstHost(readOnlyDriverOf(options.kind), options, name);
}

} // namespace mdash
