#pragma once

#include "platform/storage/database.h"

#include <QSet>

#include <map>

namespace mdash {

struct TableColumn
{
    enum class Type { Integer, Real, Text, PaddedText, Bytes };
    QString name;
    Type type = Type::Text;
};

struct TableSchema
{
    QString name;
    std::vector<TableColumn> columns; // sorted by name, so the order is the same in every database
    std::vector<std::size_t> key; // indexes into `columns`, in primary key order
    bool hasSerial = false; // `id {serial}`

    [[nodiscard]] QStringList columnNames() const;
    [[nodiscard]] QStringList keyNames() const;
};

/// All tables that the schema migrations create.
[[nodiscard]] Result<QSet<QString>> ownTableNames();
/// Those that a database has once it is expanded to @p release.
/// Without those that its contract phase drops, whether or not that has run.
[[nodiscard]] Result<QSet<QString>> tableNamesOfRelease(int release);
/// All tables of @p database, including those of other applications.
[[nodiscard]] Result<QStringList> readTableNames(Database &database);
/// The tables to copy, sorted by name: all that the schema migrations created, except those specific to one database.
[[nodiscard]] Result<std::vector<TableSchema>> readMigratedTables(Database &database);
/// Likewise, but a table may lack its primary key.
[[nodiscard]] Result<std::vector<TableSchema>> describeMigratedTables(Database &database);
/// Fails with PreconditionFailed, naming the first table or column that differs.
[[nodiscard]] Result<void> requireSameTables(const std::vector<TableSchema> &source, const std::vector<TableSchema> &target);

/// The highest id ever assigned, by table. It must not be reused, even if its row was deleted.
using SerialCounters = std::map<QString, qint64>;
[[nodiscard]] Result<SerialCounters> readSerialCounters(Database &database);
/// Call outside a transaction.
[[nodiscard]] Result<void> advanceSerialCounter(Database &database, const QString &table, qint64 lastId);
/// Logical replication of PostgreSQL copies rows, but not the values of sequences. Logs what it does, and a failure.
void advanceLaggingSequences(Database &database);

} // namespace mdash
