#include "models/filteredrows.h"
#include "models/keyedmodel.h"

#include <QAbstractItemModelTester>
#include <QSignalSpy>
#include <QTest>

using namespace Qt::Literals::StringLiterals;
using namespace mdash::console;

class tst_FilteredRows : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void setFilter_acceptsColumnsAndWords_data()
    {
        QTest::addColumn<QString>("filter");
        QTest::addColumn<QString>("names");
        QTest::newRow("nothing") << QString() << u"Ana Kim Ann-Lee"_s;
        QTest::newRow("text in any column") << u"an"_s << u"Ana Ann-Lee"_s;
        QTest::newRow("column by its id") << u"role:admin"_s << u"Ana Kim"_s;
        QTest::newRow("column by its title") << u"rolle:admin"_s << u"Ana Kim"_s;
        QTest::newRow("unwanted") << u"-role:admin"_s << u"Ann-Lee"_s;
        QTest::newRow("all words count") << u"role:admin -kim"_s << u"Ana"_s;
        QTest::newRow("words in quotation marks") << u"\"server admin\""_s << u"Kim"_s;
        QTest::newRow("a colon without a column") << u"nobody:x"_s << QString();
        QTest::newRow("characters of patterns are plain") << u".*"_s << QString();
    }

    void setFilter_acceptsColumnsAndWords()
    {
        QFETCH(QString, filter);
        QFETCH(QString, names);
        KeyedModel model({{u"name"_s, u"Name"_s}, {u"role"_s, u"Rolle"_s}});
        model.setRows({{u"1"_s, {{u"Ana"_s, {}}, {u"Admin"_s, {}}}},
                       {u"2"_s, {{u"Kim"_s, {}}, {u"Server admin"_s, {}}}},
                       {u"3"_s, {{u"Ann-Lee"_s, {}}, {u"Viewer"_s, {}}}}});
        FilteredRows rows(model);

        rows.setFilter(filter);

        QStringList found;
        for (int i = 0; i < rows.rowCount(); ++i)
            found.append(rows.index(i, 0).data().toString());
        QCOMPARE(found.join(u' '), names);
    }

    void sort_followsTheOrderOfTheValues()
    {
        KeyedModel model({{u"age"_s, u"Age"_s, true}});
        model.setRows({{u"a"_s, {{u"9 min"_s, 9}}}, {u"b"_s, {{u"10 min"_s, 10}}}, {u"c"_s, {{u"2 h"_s, 120}}}});
        FilteredRows rows(model);

        rows.sort(0, Qt::DescendingOrder);

        QCOMPARE(rows.index(0, 0).data().toString(), u"2 h"_s);
        QCOMPARE(rows.index(2, 0).data().toString(), u"9 min"_s);
    }

    void sort_ofManyRowsFollowsTheirChanges()
    {
        const auto nameOf = [](int number) { return Cell{u"n%1"_s.arg(number, 4, 10, QChar(u'0')), {}}; };
        std::vector<Row> all;
        for (int i = 0; i < 3'000; ++i)
            all.push_back({QString::number(i), {nameOf(i * 7 % 3'000)}});
        all[0].children = {{u"b"_s, {nameOf(2)}}, {u"a"_s, {nameOf(1)}}};
        KeyedModel model({{u"name"_s, u"Name"_s}});
        model.setRows(all);
        FilteredRows rows(model);
        const auto isSorted = [&rows] {
            QStringList names;
            for (int i = 0; i < rows.rowCount(); ++i)
                names.append(rows.index(i, 0).data().toString());
            return std::ranges::is_sorted(names);
        };

        rows.sort(0);
        QVERIFY(isSorted());
        QCOMPARE(rows.index(0, 0, rows.index(0, 0)).data().toString(), u"n0001"_s);

        all[1].cells = {nameOf(9'999)};
        all.erase(all.begin() + 5);
        all.push_back({u"new"_s, {nameOf(1'500)}});
        model.setRows(all);
        QVERIFY(isSorted());
    }

    void scatteredRows_areSignalledTogether()
    {
        std::vector<Row> all;
        for (int i = 0; i < 100; ++i)
            all.push_back({QString::number(i), {{i % 2 ? u"odd"_s : u"even"_s, i % 50 * 2 + i / 50}}});
        KeyedModel model({{u"kind"_s, u"Kind"_s}});
        model.setRows({all.begin(), all.begin() + 50});
        FilteredRows rows(model);
        rows.sort(0, Qt::DescendingOrder);
        const QAbstractItemModelTester tester(&rows);
        const QPersistentModelIndex kept = rows.index(0, 0);
        const QSignalSpy came(&rows, &FilteredRows::rowsInserted), went(&rows, &FilteredRows::rowsRemoved);

        model.setRows(all);
        for (int row = 0; row < 100; ++row)
            QCOMPARE(rows.index(row, 0).data(KeyedModel::SortRole).toInt(), 99 - row);
        rows.setFilter(u"odd"_s);
        QCOMPARE(rows.rowCount(), 50);
        rows.setFilter({});

        QCOMPARE(came.size() + went.size(), 1);
        QCOMPARE(kept.data(KeyedModel::KeyRole).toString(), u"49"_s);
    }
};

QTEST_APPLESS_MAIN(tst_FilteredRows)
#include "tst_filteredrows.moc"
