#pragma once

#include "platform/storage/database.h"

#include <map>

namespace mdash {

struct TableColumn
{
    enum class Type { Integer, Real, Text, PaddedText, Bytes };
    QString name;
    Type type = Type::Text;
};

struct TableShape
{
    QString name;
    std::vector<TableColumn> columns; // by name, which is the same order in every database
    std::vector<std::size_t> key; // places in `columns`, in the order of the primary key
    bool hasSerial = false; // `id {serial}`

    [[nodiscard]] QStringList columnNames() const;
    [[nodiscard]] QStringList keyNames() const;
};

/// The tables that a move copies, by name: those that migrations have made, but for what describes one database only.
[[nodiscard]] Result<std::vector<TableShape>> readMovedTables(Database &database);
/// Fails with PreconditionFailed that names the first table or column that differs.
[[nodiscard]] Result<void> expectSameTables(const std::vector<TableShape> &source, const std::vector<TableShape> &target);

/// By table: the highest id that was ever given out. Rows that had it may be gone, and it must not be given again.
using SerialCounters = std::map<QString, qint64>;
[[nodiscard]] Result<SerialCounters> readSerialCounters(Database &database);
/// Of PostgreSQL or MySQL, outside a transaction.
[[nodiscard]] Result<void> raiseSerialCounter(Database &database, const QString &table, qint64 lastId);

} // namespace mdash
