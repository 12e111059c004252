#pragma once

#include "features/operations/dbmigration/tablerows.h"

namespace mdash {

/// The changed rows that are visible to one reader.
struct ChangedRows
{
    std::vector<qint64> entries; // ids of the log entries
    std::map<QString, std::vector<RowKey>> keys; // by table, without duplicates
};

/// Triggers on the source database. They log each written row, and reject all writes once the fence is closed. So no write is lost, even
/// from a node that was frozen or does not support migrations. Trigger names contain the migration id, so a late clean-up cannot affect the
/// next migration.
class ChangeLog
{
public:
    ChangeLog(Database &database, QString migrationId) : m_database(database), m_migrationId(std::move(migrationId)) {}

    /// Clears the log, and returns once all transactions that wrote without the triggers have ended. On a database server, calls @p proceed
    /// between tables and stops if it fails.
    Result<void> begin(const std::vector<TableSchema> &tables, const std::function<Result<void>()> &proceed);
    /// Drops this migration's triggers. Some or all of them may be missing.
    Result<void> end();

    [[nodiscard]] Result<ChangedRows> read(const std::vector<TableSchema> &tables);
    Result<void> forget(std::span<const qint64> entries);
    /// Call in a transaction. Waits for current writers and blocks new ones, which are rejected if the transaction commits.
    Result<void> closeFence();

private:
    [[nodiscard]] QString nameFor(const QString &table) const;
    Result<void> changeSchema(const std::function<Result<void>()> &work);
    Result<void> watch(const TableSchema &table);
    Result<void> createTrigger(const QString &name, const QString &when, const QString &body);

    Database &m_database;
    const QString m_migrationId; // hexadecimal digits
};

} // namespace mdash
