#include "features/operations/dbmigration/changelog.h"

#include "base/json.h"
#include "base/try.h"
#include "platform/storage/dialect.h"
#include "platform/storage/sqlfailure.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// Each variant raises the error that its database uses for read-only mode. See classify().
QString fenceBody(DatabaseKind kind)
{
    const QString message = u"'this database was migrated to another one'"_s;
    switch (kind) {
    case DatabaseKind::Sqlite: return u"SELECT RAISE(ABORT, %1) FROM move_fence WHERE is_closed = 1;"_s.arg(message);
    case DatabaseKind::Postgres:
        return u"IF (SELECT is_closed FROM move_fence) = 1 THEN RAISE %1 USING ERRCODE = '25006'; END IF;"_s.arg(message);
    case DatabaseKind::Mysql: break;
    }
    return u"DECLARE closed SMALLINT; SELECT is_closed INTO closed FROM move_fence WHERE one = 1 LOCK IN SHARE MODE;"
           " IF closed = 1 THEN SIGNAL SQLSTATE '25006' SET MESSAGE_TEXT = %1, MYSQL_ERRNO = 1290; END IF;"_s.arg(message);
}

Result<RowKey> keyFrom(const std::string &json, const TableSchema &table)
{
    const JsonDocument document = TRY(JsonDocument::parse(json));
    const std::vector<JsonValue> parts = document.root().elements();
    if (parts.size() != table.key.size())
        return fail(ErrorCode::Internal, u"a change to table %1 was logged with a key that does not match the table's"_s.arg(table.name));
    RowKey key;
    for (const JsonValue &part : parts) {
        const TableColumn::Type type = table.columns[table.key[key.size()]].type;
        key.push_back(type == TableColumn::Type::Integer      ? SqlValue(part.integer())
                      : type == TableColumn::Type::PaddedText ? unpadded(part.string())
                                                              : SqlValue::text(part.string()));
    }
    return key;
}

} // namespace

QString ChangeLog::nameFor(const QString &table) const
{
    return u"move_%1_%2"_s.arg(m_migrationId, table);
}

Result<void> ChangeLog::createTrigger(const QString &name, const QString &when, const QString &body)
{
    const auto run = [this](const QString &sql) { // a frozen node keeps its locks for idleTransactionTimeout, which outlasts one wait
        const auto first = m_database.run(sql);
        return !first && isLocked(first.error()) ? m_database.run(sql) : first;
    };
    const QString head = u"CREATE TRIGGER %1 %2 FOR EACH ROW "_s.arg(name, when);
    if (m_database.dialect().kind() != DatabaseKind::Postgres)
        return run(head + u"BEGIN %1 END"_s.arg(body));
    return run(u"CREATE FUNCTION %1() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN %2 RETURN NEW; END $$; "_s.arg(name, body) + head +
               u"EXECUTE FUNCTION %1()"_s.arg(name));
}

/// On SQLite this uses one commit, because readers fail if the schema changes again while they reload it. Database servers lock one table
/// at a time.
Result<void> ChangeLog::changeSchema(const std::function<Result<void>()> &work)
{
    return m_database.dialect().kind() == DatabaseKind::Sqlite ? m_database.transact([&](Transaction &) { return work(); }) : work();
}

Result<void> ChangeLog::begin(const std::vector<TableSchema> &tables, const std::function<Result<void>()> &proceed)
{
    const DatabaseKind kind = m_database.dialect().kind();
    return changeSchema([&] {
        auto done = m_database.execute(u"DELETE FROM move_change"_s).and_then([&](qint64) {
            return createTrigger(nameFor(u"fence"_s), u"BEFORE INSERT ON move_change"_s, fenceBody(kind));
        });
        for (const TableSchema &table : tables)
            done = done.and_then([&] { return watch(table); }).and_then([&] {
                return kind == DatabaseKind::Sqlite ? Result<void>() : proceed();
            });
        return done;
    });
}

Result<void> ChangeLog::watch(const TableSchema &table)
{
    const QString array = m_database.dialect().kind() == DatabaseKind::Postgres ? u"json_build_array"_s : u"json_array"_s;
    const auto entry = [&](const QString &row) {
        return u"('%1', %2(%3%4))"_s.arg(table.name, array, row, table.keyNames().join(u", "_s + row));
    };
    const QString before = entry(u"OLD."_s), after = entry(u"NEW."_s);
    for (const auto &[event, entries] :
         {std::pair(u"insert"_s, after), std::pair(u"update"_s, QString(before + u',' + after)), std::pair(u"delete"_s, before)}) {
        TRY(createTrigger(nameFor(table.name + u'_' + event.front()), u"AFTER %1 ON %2"_s.arg(event, table.name),
                          u"INSERT INTO move_change (table_name, row_key) VALUES %1;"_s.arg(entries)));
    }
    return {};
}

Result<void> ChangeLog::end()
{
    const DatabaseKind kind = m_database.dialect().kind();
    const QString sql = kind == DatabaseKind::Sqlite     ? u"SELECT name FROM sqlite_master WHERE type = 'trigger'"_s
                        : kind == DatabaseKind::Postgres ? u"SELECT tgname FROM pg_trigger WHERE pg_table_is_visible(tgrelid)"_s
                                                         : u"SELECT trigger_name FROM information_schema.triggers"
                                                           " WHERE trigger_schema = DATABASE()"_s;
    const auto names = TRY(m_database.select(sql, {}, [](const Row &row) { return row.text(0); }));
    const QString drop = kind == DatabaseKind::Postgres ? u"DROP FUNCTION IF EXISTS %1() CASCADE"_s : u"DROP TRIGGER IF EXISTS %1"_s;
    return changeSchema([&]() -> Result<void> {
        for (const QString &name : names) {
            if (name.startsWith(nameFor({})))
                TRY(m_database.run(drop.arg(name)));
        }
        return {};
    });
}

Result<ChangedRows> ChangeLog::read(const std::vector<TableSchema> &tables)
{
    ChangedRows changed;
    std::map<QString, std::set<std::string>> recorded;
    TRY(m_database.forEach(u"SELECT id, table_name, row_key FROM move_change"_s, {}, [&](const Row &row) {
        changed.entries.push_back(row.integer(0));
        recorded[row.text(1)].insert(row.utf8(2));
    }));
    for (const TableSchema &table : tables) {
        for (const std::string &json : recorded[table.name]) {
            auto key = TRY(keyFrom(json, table));
            changed.keys[table.name].push_back(std::move(key));
        }
    }
    return changed;
}

/// Deletes by id rather than up to an id, because transactions may commit in a different order than their ids were assigned.
Result<void> ChangeLog::forget(std::span<const qint64> entries)
{
    constexpr std::size_t atOnce = 500;
    static const QString sql = u"DELETE FROM move_change WHERE id IN (%1)"_s.arg(QStringList(atOnce, u"?"_s).join(u','));
    return m_database.transact([&](Transaction &) -> Result<void> {
        for (std::size_t first = 0; first < entries.size(); first += atOnce) {
            SqlValues ids;
            for (std::size_t i = first; i < first + atOnce; ++i)
                ids.emplace_back(entries[std::min(i, entries.size() - 1)]);
            TRY(m_database.execute(sql, ids));
        }
        return {};
    });
}

/// A writer holds a lock on the log table on PostgreSQL, on the fence row on MySQL, and on the whole file on SQLite.
Result<void> ChangeLog::closeFence()
{
    const bool isPostgres = m_database.dialect().kind() == DatabaseKind::Postgres;
    if (isPostgres)
        TRY(m_database.run(u"LOCK TABLE move_change IN EXCLUSIVE MODE"_s));
    TRY(m_database.execute(u"UPDATE move_fence SET is_closed = 1 WHERE one = 1"_s));
    return {};
}

} // namespace mdash
