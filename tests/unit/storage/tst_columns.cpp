#include "platform/storage/columns.h"
#include "support/testdatabase.h"

#include <type_traits>

using namespace mdash;
using namespace Qt::Literals::StringLiterals;

namespace {

constexpr Columns counterColumns({"c.org_id", "seq", {"doubled", "seq * 2"}});
static_assert(counterColumns["org_id"] == 0 && counterColumns["seq"] == 1 && counterColumns["doubled"] == 2);
static_assert(counterColumns.size() == 3);

constexpr char knownColumn[] = "seq", unknownColumn[] = "sequence";
template<const char *Name>
constexpr bool isSelectable = requires { typename std::integral_constant<int, counterColumns[Name]>; };
static_assert(isSelectable<knownColumn> && !isSelectable<unknownColumn>);

qint64 doubledCounter(Database &database, int orgId)
{
    const auto read = [](const Row &row) { return row.integer(counterColumns["doubled"]); };
    return database.selectOne(counterColumns.select(u"FROM content_seq c WHERE org_id = ?"_s), {orgId}, read).value().value();
}

} // namespace

class TestColumns final : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase_data() { TestDatabase::addRows(); }

    void select_listsColumnsWithoutTheirNames()
    {
        QCOMPARE(counterColumns.select(u"FROM t c"_s), u"SELECT c.org_id, seq, seq * 2 FROM t c"_s);
        QCOMPARE(Columns({"a", "b", "c"}).list(u"t"), u"t.a, t.b, t.c"_s);
    }

    void values_skipExpressionsWithoutAParameter()
    {
        const ColumnValues row =
            ColumnValues{{"a", 1}, {"b", SqlExpression("DBNOW")}}.with({{"c", SqlExpression("DBNOW + ?"), 2}, {"d", std::nullopt}});
        QCOMPARE(row.insertInto(u"t"_s), u"INSERT INTO t (a, b, c, d) VALUES (?, DBNOW, DBNOW + ?, ?)"_s);
        QVERIFY(row.insertInto(u"t"_s, 2).endsWith(u"VALUES (?, DBNOW, DBNOW + ?, ?), (?, DBNOW, DBNOW + ?, ?)"_s));
        QCOMPARE(row.update(u"t"_s, u"id = ?"_s), u"UPDATE t SET a = ?, b = DBNOW, c = DBNOW + ?, d = ? WHERE id = ?"_s);
        QVERIFY(row.values({3}) == (SqlValues{1, 2, std::nullopt, 3}));
    }

    void upsert_keepsOrUpdatesTheExistingRow()
    {
        TEST_DATABASE(database);
        const ColumnValues first{{"org_id", 7}, {"seq", 1}}, second{{"org_id", 7}, {"seq", 5}};
        const auto upsert = [&](OnConflict onConflict) {
            return database->execute(second.upsertInto(database->dialect(), u"content_seq"_s, onConflict), second.values());
        };
        QVERIFY(database->execute(first.insertInto(u"content_seq"_s), first.values()));

        QVERIFY(upsert({.keyColumns = 1}));
        QCOMPARE(doubledCounter(database, 7), 2);
        QVERIFY(upsert({.keyColumns = 1, .updatesExisting = true}));
        QCOMPARE(doubledCounter(database, 7), 10);
    }
};

QTEST_GUILESS_MAIN(TestColumns)
#include "tst_columns.moc"
