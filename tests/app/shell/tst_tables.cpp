// Copying, filtering and comparing table rows.
#include "client/fileio.h"
#include "shellkit.h"

using namespace mdash;
using namespace mdash::console;
using namespace mdash::console::shelltest;

class tst_Tables : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { prepareApplication(); }

    void copiedRowsContainNoFormulaOrMarkup()
    {
        const std::vector<console::Column> columns{{u"name"_s, u"Name"_s}, {u"n"_s, u"N"_s, true}};
        QCOMPARE(rowsText(RowsFormat::Tsv, columns, {{u"=1+1\tx"_s, u"-2.5"_s}, {u"-a"_s, u"+2"_s}}), u"Name\tN\n'=1+1 x\t-2.5\n'-a\t+2"_s);
        QCOMPARE(rowsText(RowsFormat::Markdown, columns, {{u"<b>|\n*"_s, u"1"_s}}),
                 u"| Name | N |\n| --- | ---: |\n| \\<b\\>\\| \\* | 1 |"_s);
    }

    void aFilterOverManyRowsSignalsWhenItClearsTheSelection()
    {
        KeyedModel model({{u"name"_s, u"Name"_s}});
        std::vector<Row> rows;
        for (int number = 0; number < 600; ++number)
            rows.push_back({QString::number(number), {{QString::number(number), number}}});
        model.setRows(rows);
        RowsView view(model);
        QVERIFY(view.selectKey(u"577"_s));
        int failovers = 0;
        connect(&view, &RowsView::selectionMoved, this, [&failovers] { ++failovers; });

        view.rows().setFilter(u"77"_s);
        QCOMPARE(std::pair(view.selectedKeys(), failovers), std::pair(QStringList{u"577"_s}, 0));
        view.rows().setFilter(u"78"_s);
        QCOMPARE(std::pair(view.selectedKeys(), failovers), std::pair(QStringList(), 1));
    }

    void settingsAreComparedBetweenNodes()
    {
        const Started console({.name = u"lab"_s, .nodes = {nodeUrl()}});
        MainWindow &window = console.cluster->window();
        window.visit({.page = u"settings"_s, .object = u"smtp.from_name"_s, .filter = u"others:differs"_s});
        WAIT_TO_SEE(window, u"|Differs. node-2: Second|"_s);
        saveScreenshots(window, u"settings"_s);

        QVERIFY(writeAtomically(qEnvironmentVariable("MDASH_KILL"), "now"));

        QTRY_VERIFY2_WITH_TIMEOUT(visibleText(window).contains(u"from_name|Second|"_s), qPrintable(visibleText(window)), timeoutMs);
        QCOMPARE(shownTable(window).selectedKeys(), QStringList{u"smtp.from_name"_s});
    }
};

QTEST_MAIN(tst_Tables)
#include "tst_tables.moc"
