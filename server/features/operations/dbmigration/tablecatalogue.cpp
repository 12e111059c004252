#include "features/operations/dbmigration/tablecatalogue.h"

#include "base/try.h"
#include "platform/storage/dialect.h"
#include "platform/storage/migrator.h"

#include <QDebug>
#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// Selects table, column, type, position in the primary key (from 1, or 0 if not in it), and whether the column is serial.
QString columnsQuery(DatabaseKind kind)
{
    switch (kind) {
    case DatabaseKind::Sqlite:
        return u"SELECT t.name, c.name, c.type, c.pk, c.pk > 0 AND t.sql LIKE '%AUTOINCREMENT%'"
               " FROM sqlite_master t, pragma_table_info(t.name) c WHERE t.type = 'table'"_s;
    case DatabaseKind::Postgres:
        return u"SELECT t.relname, c.attname, format_type(c.atttypid, c.atttypmod), COALESCE(array_position(k.conkey, c.attnum), 0),"
               " CASE c.attidentity WHEN '' THEN 0 ELSE 1 END FROM pg_class t"
               " JOIN pg_attribute c ON c.attrelid = t.oid AND c.attnum > 0 AND NOT c.attisdropped"
               " LEFT JOIN pg_constraint k ON k.conrelid = t.oid AND k.contype = 'p'"
               " WHERE t.relkind = 'r' AND pg_table_is_visible(t.oid)"_s;
    case DatabaseKind::Mysql: break;
    }
    return u"SELECT c.table_name, c.column_name, c.column_type, COALESCE(k.seq_in_index, 0), c.extra LIKE '%auto_increment%'"
           " FROM information_schema.columns c LEFT JOIN (SELECT DISTINCT table_name, column_name, seq_in_index"
           " FROM information_schema.statistics WHERE table_schema = DATABASE() AND index_name = 'PRIMARY') k"
           " ON k.table_name = c.table_name AND k.column_name = c.column_name WHERE c.table_schema = DATABASE()"_s;
}

TableColumn::Type columnTypeOf(const QString &declared)
{
    using Type = TableColumn::Type;
    const QString type = declared.toLower();
    if (type.contains("int"_L1))
        return Type::Integer;
    if (type.contains("blob"_L1) || type == "bytea"_L1)
        return Type::Bytes;
    if (type.startsWith("double"_L1) || type == "real"_L1)
        return Type::Real;
    return type.startsWith("char("_L1) || type.startsWith("character("_L1) ? Type::PaddedText : Type::Text;
}

struct DescribedColumn
{
    TableColumn::Type type{};
    qint64 keyPosition = 0;
    bool isSerial = false;
};

TableSchema tableSchemaOf(const QString &name, const std::map<QString, DescribedColumn> &columns)
{
    TableSchema table{.name = name};
    std::map<qint64, std::size_t> key;
    for (const auto &[columnName, column] : columns) {
        if (column.keyPosition > 0)
            key[column.keyPosition] = table.columns.size();
        table.hasSerial = table.hasSerial || column.isSerial;
        table.columns.push_back({columnName, column.type});
    }
    for (const auto &[place, column] : key)
        table.key.push_back(column);
    return table;
}

QSet<QString> qualifiedColumns(const std::vector<TableSchema> &tables)
{
    QSet<QString> names;
    for (const TableSchema &table : tables) {
        for (const TableColumn &column : table.columns)
            names.insert(table.name + u'.' + column.name);
    }
    return names;
}

} // namespace

QStringList TableSchema::columnNames() const
{
    QStringList names;
    for (const TableColumn &column : columns)
        names.append(column.name);
    return names;
}

QStringList TableSchema::keyNames() const
{
    QStringList names;
    for (const std::size_t column : key)
        names.append(columns[column].name);
    return names;
}

namespace {

/// The schema releases that create and drop a table.
struct TableLife
{
    int createdBy = 0, droppedBy = std::numeric_limits<int>::max();
};

Result<QSet<QString>> tableNamesWhere(const std::function<bool(const TableLife &)> &isWanted)
{
    static const QRegularExpression change(u"^(CREATE|DROP) TABLE (?:IF (?:NOT )?EXISTS )?(\\w+)"_s);
    static const auto lives = readMigrations(MigrationOptions().folder).map([](const std::vector<MigrationStep> &steps) {
        std::map<QString, TableLife> byTable;
        for (const MigrationStep &step : steps) {
            for (const QString &statement : step.statements) {
                const auto match = change.match(statement);
                if (match.captured(1) == "CREATE"_L1)
                    byTable.try_emplace(match.captured(2), TableLife{step.release});
                else if (match.hasMatch() && step.phase == MigrationPhase::Contract)
                    byTable[match.captured(2)].droppedBy = step.release;
            }
        }
        return byTable;
    });
    if (!lives)
        return tl::unexpected(lives.error());
    QSet<QString> names;
    for (const auto &[name, life] : *lives) {
        if (isWanted(life))
            names.insert(name);
    }
    return names;
}

} // namespace

Result<QSet<QString>> tableNamesOfRelease(int release)
{
    return tableNamesWhere([release](const TableLife &life) { return life.createdBy <= release && release < life.droppedBy; });
}

Result<QSet<QString>> ownTableNames()
{
    return tableNamesWhere([](const TableLife &) { return true; });
}

Result<QStringList> readTableNames(Database &database)
{
    const DatabaseKind kind = database.dialect().kind();
    const QString sql = kind == DatabaseKind::Sqlite ? u"SELECT name FROM sqlite_master WHERE type = 'table' AND name NOT LIKE 'sqlite_%'"_s
                        : kind == DatabaseKind::Postgres
                            ? u"SELECT tablename FROM pg_tables WHERE schemaname = ANY (current_schemas(false))"_s
                            : u"SELECT table_name FROM information_schema.tables WHERE table_schema = DATABASE()"_s;
    QStringList names;
    TRY(database.forEach(sql, {}, [&](const Row &row) { names.append(row.text(0)); }));
    return names;
}

Result<std::vector<TableSchema>> describeMigratedTables(Database &database)
{
    auto ours = TRY(ownTableNames());
    ours.subtract({u"schema_state"_s, u"schema_step"_s, u"database_move"_s, u"move_change"_s, u"move_fence"_s});
    std::map<QString, std::map<QString, DescribedColumn>> described;
    TRY(database.forEach(columnsQuery(database.dialect().kind()), {}, [&](const Row &row) {
        if (ours.contains(row.text(0)))
            described[row.text(0)][row.text(1)] = {columnTypeOf(row.text(2)), row.integer(3), row.truth(4)};
    }));
    std::vector<TableSchema> tables;
    for (const auto &[name, columns] : described)
        tables.push_back(tableSchemaOf(name, columns));
    return tables;
}

Result<std::vector<TableSchema>> readMigratedTables(Database &database)
{
    auto tables = TRY(describeMigratedTables(database));
    for (const TableSchema &table : tables) {
        if (table.key.empty())
            return fail(
                ErrorCode::PreconditionFailed,
                userText("dbMigration.primaryKeyMissing", u"table %1 has no primary key, which the migration requires"_s, table.name));
    }
    return tables;
}

Result<void> requireSameTables(const std::vector<TableSchema> &source, const std::vector<TableSchema> &target)
{
    const QSet<QString> here = qualifiedColumns(source), there = qualifiedColumns(target);
    const QStringList odd = ((here - there) + (there - here)).values();
    if (odd.isEmpty())
        return {};
    return fail(ErrorCode::PreconditionFailed,
                userText("dbMigration.columnMismatch",
                         u"the column %1 exists in only one of the two databases; expected the unmodified schema of this release"_s,
                         std::ranges::min(odd)));
}

Result<SerialCounters> readSerialCounters(Database &database)
{
    const DatabaseKind kind = database.dialect().kind();
    const QString sql =
        kind == DatabaseKind::Sqlite ? u"SELECT name, seq FROM sqlite_sequence"_s
        : kind == DatabaseKind::Postgres
            ? u"SELECT t.relname, COALESCE(pg_sequence_last_value(d.objid), 0) FROM pg_depend d JOIN pg_class t ON t.oid = d.refobjid"
              " JOIN pg_sequence s ON s.seqrelid = d.objid WHERE d.classid = 'pg_class'::regclass AND d.deptype = 'i'"
              " AND pg_table_is_visible(t.oid) AND pg_has_role(t.relowner, 'USAGE')"_s
            : u"SELECT table_name, auto_increment - 1 FROM information_schema.tables"
              " WHERE table_schema = DATABASE() AND auto_increment IS NOT NULL"_s;
    SerialCounters counters;
    return database.forEach(sql, {}, [&](const Row &row) { counters[row.text(0)] = row.integer(1); }).map([&] { return counters; });
}

Result<void> advanceSerialCounter(Database &database, const QString &table, qint64 lastId)
{
    if (database.dialect().kind() == DatabaseKind::Sqlite) {
        TRY(database.execute(u"DELETE FROM sqlite_sequence WHERE name = ?"_s, {table}));
        TRY(database.execute(u"INSERT INTO sqlite_sequence (name, seq) VALUES (?, ?)"_s, {table, lastId}));
        return {};
    }
    if (database.dialect().kind() == DatabaseKind::Mysql)
        return database.run(u"ALTER TABLE %1 AUTO_INCREMENT = %2"_s.arg(table).arg(lastId + 1));
    return database.forEach(u"SELECT setval(pg_get_serial_sequence(?, 'id'), ?)"_s, {table, lastId}, [](const Row &) {});
}

void advanceLaggingSequences(Database &database)
{
    const auto advance = [&]() -> Result<void> {
        const QSet<QString> ours = TRY(ownTableNames());
        const SerialCounters counters = TRY(readSerialCounters(database));
        QStringList selects;
        for (const auto &[table, lastId] : counters) {
            if (ours.contains(table)) {
                selects.append(u"SELECT '%1' AS name, MAX(id) AS id, pg_get_serial_sequence('%1', 'id') AS counter FROM %1"_s.arg(table));
            }
        }
        if (selects.isEmpty())
            return {};
        return database.forEach(u"SELECT name, setval(counter, GREATEST(id, nextval(counter))) FROM (%1) t"
                                " WHERE id > COALESCE(pg_sequence_last_value(counter::regclass), 0)"_s.arg(selects.join(" UNION ALL "_L1)),
                                {}, [](const Row &row) {
                                    qWarning().noquote() << "advanced a sequence that was behind its table" << "table" << row.text(0)
                                                         << "id" << row.integer(1);
                                });
    };
    if (const auto done = database.dialect().kind() == DatabaseKind::Postgres ? advance() : Result<void>(); !done)
        qWarning().noquote() << "failed to compare the sequences with their tables:" << done.error().detail;
}

} // namespace mdash
