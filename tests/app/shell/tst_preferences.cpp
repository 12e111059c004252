// Layouts, preferences and keyboard shortcuts.
#include "client/fileio.h"
#include "shellkit.h"
#include "widgets/columnchoice.h"

#include <QHeaderView>
#include <QMenu>
#include <QTabBar>
#include <QTabWidget>
#include <QTextEdit>

using namespace mdash;
using namespace mdash::console;
using namespace mdash::console::shelltest;

class tst_Preferences : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { prepareApplication(); }

    void preferencesSurviveARestart()
    {
        Started console({.name = u"lab"_s, .nodes = {nodeUrl()}}, u"settings"_s);
        MainWindow &window = console.cluster->window();
        WAIT_TO_SEE(window, u"from_name|"_s);
        const int defaultHeight = shownTable(window).sizeHintForRow(0);
        const qreal defaultSize = QApplication::font().pointSizeF();
        QMenu columns;
        shownTable(window).columnChoice().addToMenu(columns);
        columns.actions().at(3)->trigger();
        shownTable(window).sortByColumn(1, Qt::DescendingOrder);
        QCoreApplication::processEvents(); // the columns are fitted in a queued call, which would move the edge
        QHeaderView &header = *shownTable(window).header();
        const QPoint edge(header.sectionSize(0) - 1, 5);
        QTest::mousePress(header.viewport(), Qt::LeftButton, {}, edge);
        QTest::mouseMove(header.viewport(), edge + QPoint(40, 0));
        QTest::mouseRelease(header.viewport(), Qt::LeftButton, {}, edge + QPoint(40, 0));
        keys(window, "Ctrl+J");
        run(window, u"mdash://lab/settings?filter=smtp"_s);
        for (const QString &typed : {u"compact"_s, u"zone: utc"_s, u"interval: 30"_s, u"save layout"_s})
            run(window, typed);
        respond(marked);
        QVERIFY(shownTable(window).sizeHintForRow(0) < defaultHeight);
        keys(window, "Ctrl++");
        run(window, u"audit"_s, Qt::ControlModifier);
        window.close();

        MainWindow &next = restart(console.windowManager, console.folder, {.profile = u"lab"_s, .page = u"settings"_s});
        QCOMPARE(next.pageRegistry().pages().size(), 1);
        WAIT_TO_SEE(next, u"from_name|"_s);
        const auto arrangement = [&next] {
            const RowsView &view = shownTable(next);
            return std::tuple(view.isColumnHidden(3), view.header()->sortIndicatorSection(), next.url().filter,
                              part<RowsView>(next, u"Jobs"_s).isVisible());
        };
        QCOMPARE(arrangement(), std::tuple(true, 1, u"smtp"_s, true));
        QCOMPARE(shownTable(next).columnWidth(0), edge.x() + 41);
        QCOMPARE(part<QTabBar>(next, u"Tabs"_s).tabText(1), u"Audit log"_s);
        QCOMPARE(next.clock().interval().count(), 30);
        QVERIFY(visibleText(next).split(u'\n').contains(u"UTC"_s) && QApplication::font().pointSizeF() > defaultSize);
        run(next, u"reset layout"_s);
        QCOMPARE(arrangement(), std::tuple(false, 0, QString(), false));
        run(next, u"load layout"_s);
        respond(u"<b>"_s);
        QCOMPARE(arrangement(), std::tuple(true, 1, u"smtp"_s, true));
        keys(next, "Ctrl+0");
        QCOMPARE(QApplication::font().pointSizeF(), defaultSize);
        next.close();

        const QString file = console.folder.filePath(u"layouts.json"_s);
        QVERIFY(
            writeAtomically(file, readSmallFile(file).value_or(QByteArray()).replace("\"version\": 1", "\"version\": 2").toStdString()));
        QCOMPARE(restart(console.windowManager, console.folder, {.profile = u"lab"_s, .page = u"settings"_s}).url().filter, QString());
    }

    void shortcutsCanBeChanged_andTheKeychainIsChecked()
    {
        const Started console({.name = u"lab"_s, .nodes = {nodeUrl()}}, u"settings"_s);
        MainWindow &window = console.cluster->window();
        WAIT_TO_SEE(window, u"from_name|"_s);
        auto &tabs = part<QTabWidget>(*window.page(u"settings"_s), [](const QTabWidget &) { return true; });
        tabs.setCurrentIndex(1);
        press(window, u"Check the keychain"_s);
        WAIT_TO_SEE(window, u"Missing or locked"_s);
        saveScreenshots(window, u"preferences"_s);

        tabs.setCurrentIndex(2);
        const QAbstractItemModelTester tester(shownTable(window, u"Shortcuts"_s).model());
        QVERIFY(shownTable(window, u"Shortcuts"_s).selectKey(u"jobs"_s));
        const std::pair<const char *, QString> attempts[] = {
            {"Ctrl+T", u"is already assigned to"_s}, {"J", u"needed for typing"_s}, {"F7", u"Jobs|F7|"_s}};
        for (const auto &[sequence, seen] : attempts) {
            press(window, u"Change shortcut…"_s);
            QTest::keySequence(&shownTable(window, u"Shortcuts"_s), QKeySequence(QString::fromLatin1(sequence)));
            WAIT_TO_SEE(window, seen);
        }
        saveScreenshots(window, u"shortcuts"_s);
        keys(window, "F7");
        QVERIFY(part<RowsView>(window, u"Jobs"_s).isVisible());
        QCOMPARE(Preferences(console.folder.path()).keys(u"jobs"_s), QKeySequence(Qt::Key_F7));

        bool isCancelled = false;
        console.cluster->jobs().start(marked, [&isCancelled] { isCancelled = true; });
        run(window, u"cancel job"_s);
        QVERIFY(isCancelled);
        WAIT_TO_SEE(window, u"|Cancelled|"_s);
    }
};

QTEST_MAIN(tst_Preferences)
#include "tst_preferences.moc"
