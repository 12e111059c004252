#pragma once

#include "features/move/tablerows.h"

namespace mdash {

/// Rows that were written, as far as one reader sees.
struct ChangedRows
{
    std::vector<qint64> entries; // of the log
    std::map<QString, std::vector<RowKey>> keys; // by table, each once
};

/// Triggers on the database that is moved. They note each row that is written, and refuse all writes once the fence is closed: so
/// nothing is lost to a node that was frozen, or knows nothing of moves. Their names hold the id of the move, so whoever cleans up
/// late cannot harm the next one.
class ChangeLog
{
public:
    ChangeLog(Database &database, QString moveId) : m_database(database), m_moveId(std::move(moveId)) {}

    /// Empties the log, and returns when transactions that wrote without the triggers have ended. Calls @p goOn between the tables of a
    /// server, and ends with its failure.
    Result<void> begin(const std::vector<TableShape> &tables, const std::function<Result<void>()> &goOn);
    /// Takes away the triggers of this move, of which some or all may be missing.
    Result<void> end();

    [[nodiscard]] Result<ChangedRows> read(const std::vector<TableShape> &tables);
    Result<void> forget(std::span<const qint64> entries);
    /// In a transaction. Waits for those who write, and makes new ones wait; they are refused if it commits.
    Result<void> closeFence();

private:
    [[nodiscard]] QString nameFor(const QString &table) const;
    Result<void> changeSchema(const std::function<Result<void>()> &work);
    Result<void> watch(const TableShape &table);
    Result<void> makeTrigger(const QString &name, const QString &when, const QString &body);

    Database &m_database;
    const QString m_moveId; // hexadecimal digits
};

} // namespace mdash
