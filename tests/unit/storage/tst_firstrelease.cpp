#include "support/madeupmigrations.h"

#include "platform/storage/dialect.h"
#include "platform/storage/schemastore.h"

using namespace mdash;
using namespace Qt::Literals::StringLiterals;

namespace {

struct StoredTable
{
    QString name;
    QStringList columns, types;
};

/// All tables except the migrator's own.
std::vector<StoredTable> tablesOf(TestDatabase &database)
{
    QString sql;
    switch (database.kind()) {
    case DatabaseKind::Sqlite:
        sql = u"SELECT t.name, c.name, c.type FROM sqlite_master t, pragma_table_info(t.name) c WHERE t.type = 'table'"
              " AND t.name NOT LIKE 'sqlite_%' ORDER BY t.name, c.cid"_s;
        break;
    case DatabaseKind::Postgres:
        sql = u"SELECT table_name, column_name, data_type FROM information_schema.columns WHERE table_schema = 'public'"
              " ORDER BY table_name, ordinal_position"_s;
        break;
    case DatabaseKind::Mysql:
        sql = u"SELECT table_name, column_name, data_type FROM information_schema.columns WHERE table_schema = DATABASE()"
              " ORDER BY table_name, ordinal_position"_s;
        break;
    }
    std::vector<StoredTable> tables;
    const auto done = database->forEach(sql, {}, [&](const Row &row) {
        if (row.text(0).startsWith(u"schema_"_s))
            return;
        if (tables.empty() || tables.back().name != row.text(0))
            tables.push_back({row.text(0), {}, {}});
        tables.back().columns += row.text(1);
        tables.back().types += row.text(2).toLower();
    });
    if (!done)
        qFatal("%s", qPrintable(database->lastDriverText()));
    return tables;
}

SqlValue valueFor(const QString &type, int number)
{
    if (type.contains(u"char"_s) || type.contains(u"text"_s))
        return QString(u"é%1"_s.arg(number)); // fits every column
    if (type.contains(u"blob"_s) || type.contains(u"bytea"_s))
        return QByteArray("\0\xff", 2) + QByteArray::number(number);
    return number;
}

void addRow(Database &database, const StoredTable &table, int number)
{
    SqlValues values;
    for (const QString &type : table.types)
        values.push_back(valueFor(type, number));
    const QString places = QStringList(table.columns.size(), u"?"_s).join(u", "_s);
    const QString withId = database.dialect().kind() == DatabaseKind::Postgres ? u"OVERRIDING SYSTEM VALUE"_s : QString();
    QVERIFY2(database.execute(u"INSERT INTO %1 (%2) %3 VALUES (%4)"_s.arg(table.name, table.columns.join(u", "_s), withId, places), values),
             qPrintable(table.name + u": "_s + database.lastDriverText()));
}

/// Each row of a table, limited to the columns of release 1.
QStringList rowsOf(Database &database, const StoredTable &table)
{
    const auto rows = database.select(u"SELECT %1 FROM %2"_s.arg(table.columns.join(u", "_s), table.name), {}, [&](const Row &row) {
        QStringList cells;
        for (int i = 0; i < table.columns.size(); ++i)
            cells += row.isNull(i) ? u"NULL"_s : QString::fromLatin1(row.bytes(i).toHex());
        return cells.join(u' ');
    });
    if (!rows)
        return {database.lastDriverText()};
    QStringList all(rows->begin(), rows->end());
    all.sort();
    return all;
}

} // namespace

/// Databases that release 1 created open in this release.
class tst_FirstRelease final : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase_data() { TestDatabase::addRows(); }

    void migrate_keepsEveryRowOfEveryTable()
    {
        TEST_DATABASE_OF(database, TestDatabase::Contents::Empty);
        MigrationOptions first;
        first.release = 1;
        first.nodeName = u"old"_s;
        VERIFY_OK(migrate(database, first));
        const std::vector<StoredTable> tables = tablesOf(database);
        QVERIFY(tables.size() > 30);
        for (const StoredTable &table : tables) {
            addRow(database, table, 71);
            addRow(database, table, 72);
        }
        std::vector<QStringList> before;
        for (const StoredTable &table : tables)
            before.push_back(rowsOf(database, table));

        MigrationOptions present;
        present.nodeName = u"new"_s;
        VERIFY_OK(migrate(database, present));

        QCOMPARE(SchemaStore(database).state()->expanded, schemaRelease);
        for (std::size_t i = 0; i < tables.size(); ++i) {
            QVERIFY(before[i].size() >= 2);
            QVERIFY2(rowsOf(database, tables[i]) == before[i], qPrintable(tables[i].name));
        }
    }
};

QTEST_GUILESS_MAIN(tst_FirstRelease)
#include "tst_firstrelease.moc"
