#pragma once

#include "base/error.h"
#include "platform/storage/databaseoptions.h"

class QSqlError;

namespace mdash {

/// Why a statement or a connection failed, from the codes of the three databases.
enum class SqlFailure {
    None,
    Conflict, // a unique index is violated
    SequenceBehind, // PostgreSQL: the next id of a table is taken
    Transient, // serialisation failure, deadlock, busy file: a new attempt of the transaction may succeed
    LockTimeout, // another transaction holds a row or a table
    ConnectionLost, // the connection is of no use any more
    ReadOnly, // the server became a replica: the connection is of no use any more
    Superseded, // only a former primary can be reached
    Timeout, // the statement was cancelled after its time
    Full, // no space on the database's disk
    Stalled, // commits hang, see WriteMonitor
    Emptied, // a table is gone under a node that serves
    InputOutput, // the server cannot read or write its files
    Crowded, // no connections, no memory at the database
    TooLarge, // MySQL: more than the server takes at once
    Damaged, // SQLite: the file is damaged, or no database
    Moved, // SQLite: the file was deleted or replaced while it was open
    NotInCopy, // SQLite: see SqliteSubstitute
    Frozen, // see DatabaseGate::freezesAlerting
    Refused, // password, database name or rights are wrong: trying again does not help
    StalePlan, // the prepared statement does not fit the table any more, or is unknown
    Mistake, // everything else: the SQL is wrong
};

[[nodiscard]] SqlFailure classify(DatabaseKind kind, const QSqlError &error);

/// The error for whoever asked. What the database said goes to the log only, since it may quote values.
[[nodiscard]] Error toError(SqlFailure failure);

/// Why writes fail in that state.
[[nodiscard]] SqlFailure failureOfWrites(WriteMonitor::State state);

/// messageId of what no waiting heals: see SqlFailure::Refused.
inline const QString databaseRefused = QStringLiteral("database.refused");
/// messageId of what waits for a person: see SqlFailure::Full.
inline const QString databaseFull = QStringLiteral("database.full");

/// messageIds of SqlFailure::Stalled and SqlFailure::Emptied.
inline const QString databaseStalled = QStringLiteral("database.stalled");
inline const QString databaseEmptied = QStringLiteral("database.emptied");

/// Whether a database server says that a table does not exist.
[[nodiscard]] bool lacksTable(DatabaseKind kind, const QSqlError &error);

/// Whether the database has failed a statement for a reason that need not lie in its values.
[[nodiscard]] bool isDatabaseError(const Error &error);
[[nodiscard]] bool isLocked(const Error &error);
/// Whether a write that failed with @p error leaves the database readable.
[[nodiscard]] bool isUnwritable(const Error &error);

/// Whether @p error may heal by itself, since the database is only away; a file does not come back.
[[nodiscard]] bool isAway(const Error &error, const DatabaseOptions &database);

/// What the database said, in one line.
[[nodiscard]] QString driverText(const QSqlError &error);

} // namespace mdash
