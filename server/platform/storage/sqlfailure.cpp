#include "platform/storage/sqlfailure.h"

#include <QRegularExpression>
#include <QSqlError>

#include <array>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

struct Code
{
    QLatin1StringView code;
    SqlFailure failure;
};

// Extended result codes are `primary + 256 × detail`, so some kinds of constraint have numbers of their own.
SqlFailure classifySqlite(const QString &code)
{
    constexpr int uniqueViolated = 2067, primaryKeyTaken = 1555, rowIdTaken = 2579, refusedByHook = 531;
    const int number = code.toInt();
    if (number == uniqueViolated || number == primaryKeyTaken || number == rowIdTaken)
        return SqlFailure::Conflict;
    if (number == refusedByHook) // of keepToFile()
        return SqlFailure::Moved;
    if (constexpr int refusedByTrigger = 1811; number == refusedByTrigger) // a move has left the file
        return SqlFailure::ReadOnly;
    switch (number & 0xff) {
    case 5: // busy
    case 6: // locked
        return SqlFailure::Transient;
    case 8: return SqlFailure::ReadOnly;
    case 9: return SqlFailure::Timeout; // interrupted
    case 7: return SqlFailure::Crowded; // no memory
    case 10: // input/output error
    case 13: // full
        return SqlFailure::Full;
    case 11: // malformed
    case 26: // not a database
        return SqlFailure::Damaged;
    case 14: // cannot open
        return SqlFailure::Refused;
    case 23: // not authorised
        return SqlFailure::NotInCopy;
    default: return SqlFailure::Mistake;
    }
}

SqlFailure classifyPostgres(const QString &state)
{
    static constexpr std::array codes = {
        Code{"23505"_L1, SqlFailure::Conflict},       Code{"40001"_L1, SqlFailure::Transient},   Code{"40P01"_L1, SqlFailure::Transient},
        Code{"25006"_L1, SqlFailure::ReadOnly},       Code{"55P03"_L1, SqlFailure::LockTimeout}, Code{"57014"_L1, SqlFailure::Timeout},
        Code{"25P03"_L1, SqlFailure::ConnectionLost}, Code{"0A000"_L1, SqlFailure::StalePlan},   Code{"26000"_L1, SqlFailure::StalePlan},
        Code{"3D000"_L1, SqlFailure::Refused},        Code{"42501"_L1, SqlFailure::Refused},     Code{"53100"_L1, SqlFailure::Full},
    };
    if (state.isEmpty()) // the client library failed, not the server
        return SqlFailure::ConnectionLost;
    const auto *found = std::find_if(codes.begin(), codes.end(), [&](const Code &code) { return state == code.code; });
    if (found != codes.end())
        return found->failure;
    if (state.startsWith("08"_L1) || state.startsWith("57P"_L1))
        return SqlFailure::ConnectionLost;
    if (state.startsWith("58"_L1))
        return SqlFailure::InputOutput;
    if (state.startsWith("53"_L1))
        return SqlFailure::Crowded;
    return state.startsWith("28"_L1) ? SqlFailure::Refused : SqlFailure::Mistake;
}

SqlFailure classifyMysql(int code)
{
    switch (code) {
    case 1062: // duplicate entry
    case 1586:
    case 1050: // table, column or index exists; nothing to drop: a migration that is run again
    case 1060:
    case 1061:
    case 1091:
        return SqlFailure::Conflict;
    case 1020: // row changed since it was read
    case 1213: // deadlock
        return SqlFailure::Transient;
    case 1205: return SqlFailure::LockTimeout;
    case 1047: // a Galera server outside the primary component
    case 1053: // shutdown
    case 1077:
    case 1079:
    case 1152: // aborted
    case 1158: // the server gave up reading or writing
    case 1159:
    case 1160:
    case 1161:
    case 1927: // killed
    case 2002: // client side: cannot connect, gone, lost
    case 2003:
    case 2005:
    case 2006:
    case 2013:
    case 2055:
    case 4031: // closed for inactivity
        return SqlFailure::ConnectionLost;
    case 1290: // --read-only
    case 1792:
    case 1836:
        return SqlFailure::ReadOnly;
    case 1317: // interrupted
    case 1969: // max_statement_time
    case 3024: // max_execution_time
        return SqlFailure::Timeout;
    case 1021: // disk full
    case 1114: // table full
        return SqlFailure::Full;
    case 1024: // a file cannot be read or written
    case 1026:
    case 1030: return SqlFailure::InputOutput;
    case 1153: return SqlFailure::TooLarge;
    case 1037: // memory
    case 1040: // connections
    case 1041:
    case 1203:
    case 1226:
    case 1461: // prepared statements
        return SqlFailure::Crowded;
    case 1044: // rights, password, database name
    case 1045:
    case 1049:
    case 1129:
    case 1130:
    case 1142:
    case 1524: // MySQL 8.4, for some unknown users
    case 1698:
    case 2026: // TLS
        return SqlFailure::Refused;
    case 1243: // unknown prepared statement
    case 1615: // must be prepared again
        return SqlFailure::StalePlan;
    default: return SqlFailure::Mistake;
    }
}

/// MariaDB's library has one code for a refused certificate and for a socket that failed under TLS. The latter's text ends in errno.
bool isCutTlsConnection(const QSqlError &error)
{
    static const QRegularExpression socketFailure(uR"(\(\d+\)$|unexpected eof)"_s);
    return error.nativeErrorCode() == "2026"_L1 && error.databaseText().contains(socketFailure);
}

} // namespace

SqlFailure classify(DatabaseKind kind, const QSqlError &error)
{
    const QString code = error.nativeErrorCode();
    switch (kind) {
    case DatabaseKind::Sqlite: return classifySqlite(code);
    case DatabaseKind::Postgres: return classifyPostgres(code);
    case DatabaseKind::Mysql: return isCutTlsConnection(error) ? SqlFailure::ConnectionLost : classifyMysql(code.toInt());
    }
    return SqlFailure::Mistake;
}

Error toError(SqlFailure failure)
{
    const auto unavailable = [](UserText detail) {
        return Error{ErrorCode::Unavailable, std::move(detail), u"database.unavailable"_s, {}};
    };
    switch (failure) {
    case SqlFailure::Conflict:
        return {ErrorCode::Conflict, userText("database.duplicateEntry", u"An entry with these values already exists"_s), {}, {}};
    case SqlFailure::SequenceBehind:
        return {
            ErrorCode::Unavailable,
            userText(
                "database.sequenceBehind",
                u"A sequence of the database is behind its table, as after logical replication. The nodes advance it within seconds; try again"_s),
            u"database.sequenceBehind"_s,
            {}};
    case SqlFailure::InputOutput:
        return unavailable(userText("database.inputOutput", u"The database server cannot read or write its files"_s));
    case SqlFailure::LockTimeout:
    case SqlFailure::Transient: return unavailable(userText("database.busy", u"The database is busy"_s));
    case SqlFailure::ConnectionLost: return unavailable(userText("database.notResponding", u"The database is not responding"_s));
    case SqlFailure::NotInCopy:
        return unavailable(userText("database.notInCopy", u"This is not possible until the database is available again"_s));
    case SqlFailure::Frozen:
        return {ErrorCode::Unavailable,
                userText("database.alertingFrozen",
                         u"Alert rules, notification settings and data sources cannot be changed while alerting cannot use the database"_s),
                u"database.alertingFrozen"_s,
                {}};
    case SqlFailure::ReadOnly: return unavailable(userText("database.readOnly", u"The database is currently read-only"_s));
    case SqlFailure::Superseded:
        return unavailable(userText(
            "database.onlySuperseded",
            u"Only a former primary of the database responds, and it lacks the changes since the failover. Bring back the server that replaced it, or run \"metrics-dashboard-server admin accept-database-server HOST\""_s));
    case SqlFailure::Timeout: return unavailable(userText("database.statementTimeout", u"A database statement timed out"_s));
    case SqlFailure::Full:
        return {ErrorCode::Unavailable,
                userText("database.diskFull", u"The database disk is full or not writable; free some space on it"_s),
                databaseFull,
                {}};
    case SqlFailure::Stalled:
        return {
            ErrorCode::Unavailable,
            userText(
                "database.commitUnconfirmed",
                u"The database is not confirming commits: its synchronous standby may be down, or its log disk may be stalled. A change that was in progress may still take effect"_s),
            databaseStalled,
            {}};
    case SqlFailure::Emptied:
        return {
            ErrorCode::Unavailable,
            userText(
                "database.tablesMissing",
                u"The database does not hold this cluster: its tables are missing, or belong to another cluster. Run \"metrics-dashboard-server restore FILE\" with a backup, or \"metrics-dashboard-server migrate\" to start again with the database as it is. The nodes then recover automatically"_s),
            databaseEmptied,
            {}};
    case SqlFailure::Crowded:
        return unavailable(userText("database.resourcesExhausted", u"The database has run out of connections or memory"_s));
    case SqlFailure::TooLarge:
        return {ErrorCode::TooLarge,
                userText("database.packetTooLarge", u"The data is too large for the database; increase its max_allowed_packet setting"_s),
                {},
                {}};
    case SqlFailure::Damaged:
        return unavailable(userText("database.fileCorrupt", u"The database file is corrupt; stop the node and restore a backup"_s));
    case SqlFailure::Moved:
        return unavailable(userText(
            "database.fileReplaced",
            u"The database file was deleted or replaced while the node was using it; stop the node, delete the -wal and -shm files next to it, and start the node again"_s));
    case SqlFailure::Refused:
        return {ErrorCode::Unavailable, userText("database.accessDenied", u"The database denied access"_s), databaseRefused, {}};
    case SqlFailure::StalePlan:
        return unavailable(userText("database.preparedStatementLost", u"A prepared statement no longer exists in the database"_s));
    case SqlFailure::None:
    case SqlFailure::Mistake: break;
    }
    return {ErrorCode::Internal, u"A database statement failed; see the log for details"_s, {}, {}};
}

SqlFailure failureOfWrites(WriteMonitor::State state)
{
    switch (state) {
    case WriteMonitor::State::Stalled: return SqlFailure::Stalled;
    case WriteMonitor::State::Full: return SqlFailure::Full;
    case WriteMonitor::State::ReadOnly: return SqlFailure::ReadOnly;
    case WriteMonitor::State::Ok: break;
    }
    return SqlFailure::None;
}

bool lacksTable(DatabaseKind kind, const QSqlError &error)
{
    return kind != DatabaseKind::Sqlite && error.nativeErrorCode() == (kind == DatabaseKind::Postgres ? "42P01"_L1 : "1146"_L1);
}

bool isDatabaseError(const Error &error)
{
    return error.code == ErrorCode::Unavailable || error.detail == toError(SqlFailure::Mistake).detail ||
           error.detail == toError(SqlFailure::Conflict).detail;
}

bool isLocked(const Error &error)
{
    return error.detail == toError(SqlFailure::LockTimeout).detail;
}

bool isUnwritable(const Error &error)
{
    const bool isUnknown = error.detail == toError(SqlFailure::Mistake).detail; // such as a trigger's, or a transaction ID wraparound
    const bool isReadOnly = error.detail == toError(SqlFailure::ReadOnly).detail;
    return error.messageId == databaseStalled || error.messageId == databaseFull || isReadOnly || isLocked(error) || isUnknown;
}

bool isAway(const Error &error, const DatabaseOptions &database)
{
    return database.kind != DatabaseKind::Sqlite && error.code == ErrorCode::Unavailable && error.messageId != databaseRefused;
}

QString driverText(const QSqlError &error)
{
    QString text = error.databaseText().trimmed();
    if (text.isEmpty())
        text = error.driverText().trimmed();
    return text.simplified();
}

} // namespace mdash
