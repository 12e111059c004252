#include "platform/storage/drivers/driver.h"

#include "platform/storage/drivers/sqlitehandle.h"
#include <QSqlError>

#include <QFileInfo>

#include <sqlite3.h>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

/// SQLite would only say that it is "unable to open database file", or fail at the first write.
SetUpResult checkAccess(const QString &path)
{
    for (const auto &suffix : {""_L1, "-wal"_L1, "-shm"_L1}) {
        const QFileInfo file(path + suffix);
        if (file.exists() && !(file.isReadable() && file.isWritable()) && QFileInfo::exists(file.filePath())) // SQLite may have removed it
            return refused(userText("database.filePermissions",
                                    u"the current user cannot read and write %1; make that user the owner of the file"_s, file.filePath()));
    }
    return {};
}

SetUpResult describeSqlite(QSqlDatabase &connection, const DatabaseOptions &options, const HostAddress &)
{
    // Before the first connection: else all workers take one lock for each allocation, only to count it.
    [[maybe_unused]] static const int once = sqlite3_config(SQLITE_CONFIG_MEMSTATUS, 0);
    connection.setDatabaseName(options.path);
    connection.setConnectOptions(u"QSQLITE_BUSY_TIMEOUT=%1"_s.arg(options.lockTimeout.count()));
    QFile file(options.path);
    if (options.path != ":memory:"_L1 && !file.exists() && file.open(QIODevice::WriteOnly))
        file.setPermissions(QFile::ReadOwner | QFile::WriteOwner); // SQLite gives its -wal and -shm files the same
    return checkAccess(options.path);
}

ConnectFailure advised(ConnectFailure problem)
{
    if (problem.failure == SqlFailure::Damaged)
        problem.sentence = userText("database.restoreAdvice",
                                    u"%1; replace it with a backup, or move it away to start with an empty database"_s, problem.sentence);
    else if (problem.failure == SqlFailure::Full)
        problem.sentence = userText("database.freeSpaceAdvice", u"%1; free some space on its disk"_s, problem.sentence);
    return problem;
}

SetUpResult setUpSqlite(QSqlDatabase &connection, const DatabaseOptions &)
{
    for (const auto &pragma : {u"PRAGMA journal_mode=WAL"_s, u"PRAGMA synchronous=FULL"_s, u"PRAGMA foreign_keys=ON"_s,
                               u"PRAGMA temp_store=MEMORY"_s, u"PRAGMA journal_size_limit=67108864"_s}) {
        if (const auto done = ask(connection, DatabaseKind::Sqlite, pragma); !done)
            return tl::unexpected(advised(done.error()));
    }
    teachLower(connection);
    addHashFunction(connection);
    keepToFile(connection);
    return {};
}

} // namespace

Driver sqliteDriver()
{
    return {"QSQLITE"_L1,
            "SQLite"_L1,
            0,
            describeSqlite,
            setUpSqlite,
            [](const QSqlDatabase &connection) { return judgeByCode(DatabaseKind::Sqlite, connection.lastError()); }};
}

} // namespace mdash
