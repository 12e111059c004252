#pragma once

#include "api/codec/described.h"
#include "base/json.h"
#include "features/operations/dbmigration/tablerows.h"

namespace mdash {

/// Rows of integers and texts as JSON objects. Columns are matched by name, so the two sides may be of different releases.
class JournalRows
{
public:
    explicit JournalRows(Database &database) : m_database(database) {}

    /// @p key is the value of the table's only key column.
    [[nodiscard]] Result<RawJson> read(const QString &table, const SqlValue &key);
    /// Replaces the row with the same key. A serial key is assigned anew.
    Result<void> write(const QString &table, const JsonValue &row);

private:
    Result<const TableSchema *> schemaOf(const QString &table);

    Database &m_database;
    std::map<QString, TableSchema> m_schemas;
};

} // namespace mdash
