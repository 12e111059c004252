// The pages Dashboards and Data sources against real nodes. test_content.py fills them, and looks at what they stored.
#include "client/wholefile.h"
#include "pages/dashboards/dashboardspage.h"
#include "pages/dashboards/jsoneditor.h"
#include "widgets/chart.h"
#include "widgets/chartcursor.h"
#include "windowkit.h"

#include <QDropEvent>
#include <QListWidget>
#include <QMimeData>
#include <QTabWidget>

using namespace mdash;
using namespace mdash::console;

namespace {

/// A console that shows one page, with a tester on each of its models.
struct ContentConsole : Started
{
    explicit ContentConsole(const QString &id)
        : Started({.name = u"lab"_s, .nodes = {nodeUrl()}}, id), window(cluster->window()),
          page(part<Page>(window, [&id](const Page &each) { return each.place().id == id; }))
    {
        window.resize(1400, 860);
        for (RowsView *view : page.findChildren<RowsView *>())
            new QAbstractItemModelTester(view->model(), view);
    }

    void showTab(int number)
    {
        part<QTabWidget>(page, [](const QTabWidget &) { return true; }).setCurrentIndex(number);
    }
    [[nodiscard]] JsonEditor &editor() { return part<JsonEditor>(page, u"JSON of the dashboard"_s); }
    [[nodiscard]] DashboardsPage &dashboards() { return static_cast<DashboardsPage &>(page); }

    void retype(const QString &old, const QString &now)
    {
        QTRY_VERIFY_WITH_TIMEOUT(editor().seek(old, false), 30'000);
        QTest::keyClicks(&editor(), now);
    }
    void choose(const QString &field, const QString &text)
    {
        auto &choice = part<QComboBox>(page, field);
        QVERIFY2(choice.findText(text) >= 0, qPrintable(text));
        choice.setCurrentText(text);
        Q_EMIT choice.activated(choice.currentIndex());
    }
    void pressButton(const QString &text)
    {
        part<QAbstractButton>(page, [&text](const QAbstractButton &each) {
            return each.isVisible() && each.inherits("QPushButton") && each.text() == text;
        }).click();
    }
    /// As somebody else would, past the page.
    void order(const QByteArray &method, const QString &path, const std::string &body = "{}")
    {
        const auto answer = std::make_shared<std::optional<Result<ApiAnswer>>>();
        cluster->client().send(ApiCall::order(method, path, body), &page, [answer](const Result<ApiAnswer> &heard) { *answer = heard; });
        QTRY_VERIFY_WITH_TIMEOUT(*answer, 30'000);
        QVERIFY2(**answer, **answer ? "" : qPrintable((*answer)->error().detail));
    }

    MainWindow &window;
    Page &page;
};

} // namespace

class tst_Content : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { prepareApplication(); }

    void thePreviewFollowsVariablesAndItsChartIsRead()
    {
        ContentConsole console(u"dashboards"_s);
        console.page.showObject(u"hosts"_s);
        WAIT_TO_SEE(console.page, u"Load of web-1"_s);
        console.choose(u"host"_s, u"web-2"_s);
        WAIT_TO_SEE(console.page, u"Load of web-2"_s);
        QTRY_VERIFY(console.page.findChild<Chart *>());
        auto &chart = part<Chart>(console.page, u"Load of web-2"_s);
        auto &cursor = part<ChartCursor>(chart, u"Values of the chart"_s);
        QTRY_VERIFY(cursor.isVisible() && cursor.width() > 200);
        const ChartContent whole = chart.visible();
        QVERIFY2(chart.accessibleDescription().contains(u"lowest"_s), qPrintable(chart.accessibleDescription()));

        QTest::mousePress(&cursor, Qt::LeftButton, {}, {120, 60});
        QTest::mouseRelease(&cursor, Qt::LeftButton, {}, {200, 60});
        QVERIFY(chart.visible().from > whole.from && chart.visible().to < whole.to);
        part<QListWidget>(chart, u"Lines"_s).item(0)->setCheckState(Qt::Unchecked);
        QCOMPARE(chart.visible().lines.size(), whole.lines.size() - 1);
        QTest::keyClick(&cursor, Qt::Key_Left);
        QVERIFY(cursor.accessibleDescription().contains(whole.lines.back().name + u": "_s));
        savePictures(console.window, u"dashboards"_s);
        QTest::keyClick(&cursor, Qt::Key_Escape);
        QCOMPARE(chart.visible().from, whole.from);

        for (const auto &[name, begin] :
             {std::pair(u"a.csv"_s, "time,\"'=1+1"), std::pair(u"a.png"_s, "\x89PNG"), std::pair(u"a.svg"_s, "<?xml")}) {
            QVERIFY(chart.saveAs(console.folder.filePath(name)));
            QVERIFY2(readSmall(console.folder.filePath(name)).value_or(QByteArray()).startsWith(begin), qPrintable(name));
        }
        console.showTab(3);
        WAIT_TO_SEE(console.page, u"|May view|A folder above it|"_s);
    }

    void aDraftOutlivesMistakesAndAConflict()
    {
        ContentConsole console(u"dashboards"_s);
        console.page.showObject(u"edited"_s);
        console.showTab(1);
        console.retype(u"\"random_walk\""_s, u"\"csv_content"_s);
        WAIT_TO_SEE(console.page, u"Expected a closing quotation mark."_s);
        QCOMPARE(console.editor().markedLine(), console.editor().textCursor().blockNumber() + 1);
        savePictures(console.window, u"dashboard-mistake"_s);
        QTest::keyClicks(&console.editor(), u"\""_s);

        console.page.showObject(u"hosts"_s);
        WAIT_TO_SEE(console.page, u"Edited (draft)|"_s);
        console.order("POST", u"/api/dashboards/db"_s, R"({"overwrite":true,"dashboard":{"uid":"edited","title":"Edited","panels":[]}})");
        console.page.showObject(u"edited"_s);
        WAIT_TO_SEE(console.page, u"admin saved version 2"_s);
        QVERIFY(console.editor().toPlainText().contains(u"\"csv_content\""_s));
        press(console.page, u"Difference"_s);
        WAIT_TO_SEE(console.page, u"Panel <i>CPU</i>|Added|"_s);
        savePictures(console.window, u"dashboard-conflict"_s);
        part<QLineEdit>(console.page, u"Message of the version"_s).setText(u"mine"_s);
        press(console.page, u"Overwrite"_s);
        WAIT_TO_SEE(console.page, u"Saved as version 3."_s);

        console.showTab(2);
        WAIT_TO_SEE(console.page, u"|admin|mine|"_s);
        auto &versions = part<RowsView>(console.page, u"Versions"_s);
        versions.selectionModel()->select(versions.rows().index(2, 0), QItemSelectionModel::Select | QItemSelectionModel::Rows);
        WAIT_TO_SEE(console.page, u"Panel <i>CPU</i>|Changed|query A|"_s);
        savePictures(console.window, u"dashboard-versions"_s);
        versions.setCurrentIndex(versions.rows().index(2, 0));
        press(console.page, u"Restore…"_s);
        press(console.page, u"Restore"_s);
        WAIT_TO_SEE(console.page, u"Restored from version 1"_s);

        console.showTab(1);
        console.retype(u"random_walk"_s, u"logs"_s);
        console.order("DELETE", u"/api/dashboards/uid/edited"_s);
        press(console.page, u"Save"_s);
        WAIT_TO_SEE(console.page, u"deleted meanwhile"_s);
        press(console.page, u"Create it again"_s);
        WAIT_TO_SEE(console.page, u"Saved as version 1."_s);
    }

    void dashboardsAreImportedMovedDeletedAndExported()
    {
        ContentConsole console(u"dashboards"_s);
        QTRY_COMPARE_WITH_TIMEOUT(console.page.progress(), Page::Progress::Ready, 30'000);
        QMimeData dropped;
        dropped.setUrls({QUrl::fromLocalFile(qEnvironmentVariable("MDASH_FILES") + u"/in"_s)});
        QDragEnterEvent coming({}, Qt::CopyAction, &dropped, {}, {});
        QDropEvent drop({}, Qt::CopyAction, &dropped, {}, {});
        QApplication::sendEvent(&console.page, &coming);
        QApplication::sendEvent(&console.page, &drop);
        WAIT_TO_SEE(console.page, u"New: 2. Replaced: 0. Left out: 1. Refused: 2. New folders: 1."_s);
        WAIT_TO_SEE(console.page, u"It has 50.0 MiB, expected at most 16 MiB."_s);
        console.choose(u"If it is there already"_s, u"Import as a copy"_s);
        console.choose(u"DS (testdata)"_s, u"Spare"_s);
        savePictures(console.window, u"import"_s);
        console.pressButton(u"Import"_s);
        WAIT_TO_SEE(console.page, u"Imported: 3 of 3."_s);
        press(console.page, u"Close"_s);

        console.page.showObject(u"second"_s);
        console.showTab(1);
        console.retype(u"Old name"_s, u"New name"_s);
        QTest::keyClick(&console.editor(), Qt::Key_S, Qt::ControlModifier);
        WAIT_TO_SEE(console.page, u"Saved as version 2."_s);
        press(console.page, u"Move…"_s);
        console.choose(u"Move to the folder"_s, u"<b>Prod</b>"_s);
        press(console.page, u"Move"_s);
        WAIT_TO_SEE(console.page, u"Version 3"_s);
        console.showTab(2);
        auto &tree = part<RowsView>(console.page, u"Dashboards"_s);
        QTRY_COMPARE(tree.currentIndex().parent().data().toString(), u"<b>Prod</b>"_s);

        console.page.showObject(u"hosts"_s);
        press(console.page, u"Delete…"_s);
        WAIT_TO_SEE(console.page, u"Playlists that show it: 1."_s);
        savePictures(console.window, u"dashboard-delete"_s);
        press(console.page, u"Delete"_s);
        WAIT_TO_SEE(console.page, u"Deleted: 1."_s);
        QTRY_VERIFY(!tree.selectedKeys().contains(u"dashboard/hosts"_s));
        press(console.page, u"Undo"_s);
        console.page.showObject(u"hosts"_s);
        QTRY_COMPARE_WITH_TIMEOUT(tree.selectedKeys(), QStringList{u"dashboard/hosts"_s}, 15'000);

        console.dashboards().exportTree(qEnvironmentVariable("MDASH_FILES") + u"/out"_s, true);
        const auto &jobs = part<RowsView>(
            console.window, [](const RowsView &each) { return each.model()->index(0, 1).data().toString().startsWith(u"Export"_s); });
        QTRY_COMPARE_WITH_TIMEOUT(jobs.model()->index(0, 2).data().toString(), u"Done"_s, 15'000);
        console.dashboards().importFrom({qEnvironmentVariable("MDASH_FILES") + u"/out"_s});
        console.choose(u"If it is there already"_s, u"Keep what is there"_s);
        WAIT_TO_SEE(console.page, u"New: 0. Replaced: 0."_s);
        WAIT_TO_SEE(console.page, u"Refused: 0. New folders: 0."_s);
    }

    void aDataSourceIsAddedAskedAndDeleted()
    {
        ContentConsole console(u"data-sources"_s);
        WAIT_TO_SEE(console.page, u"Made up|TestData||Yes|"_s);
        WAIT_TO_SEE(console.page, u"|Works from all nodes|"_s);
        press(console.page, u"Add data source…"_s);
        part<QLineEdit>(console.page, u"Name"_s).setText(u"Made up"_s);
        part<QLineEdit>(console.page, u"Address"_s).setText(qEnvironmentVariable("MDASH_NOBODY"));
        part<QLineEdit>(console.page, u"Its password"_s).setText(u"very secret"_s);
        press(console.page, u"Save and test from all nodes"_s);
        WAIT_TO_SEE(console.page, u"same name"_s);
        part<QLineEdit>(console.page, u"Name"_s).setText(u"<u>Metrics</u>"_s);
        press(console.page, u"Save and test from all nodes"_s);
        WAIT_TO_SEE(console.page, u"node-a|Fails|"_s);
        savePictures(console.window, u"data-sources"_s);

        const QString uid = part<RowsView>(console.page, u"Data sources"_s).selectedKeys().value(0);
        press(console.page, u"Edit…"_s);
        WAIT_TO_SEE(console.page, u"Its password"_s);
        QCOMPARE(part<QLineEdit>(console.page, u"Its password"_s).text(), QString());
        part<QLineEdit>(console.page, u"Timeout in seconds"_s).setText(u"7"_s);
        console.order("PUT", u"/api/datasources/uid/"_s + uid,
                      R"({"name":"Theirs","type":"prometheus","access":"proxy","jsonData":{"own":1}})");
        press(console.page, u"Save and test from all nodes"_s);
        WAIT_TO_SEE(console.page, u"changed meanwhile"_s);
        savePictures(console.window, u"data-source-form"_s);
        press(console.page, u"Save again"_s);
        WAIT_TO_SEE(console.page, u"node-a|Fails|"_s);

        console.page.showObject(u"doomed"_s);
        console.showTab(2);
        enter(console.page, u"Query"_s, u"random_walk"_s);
        QTRY_VERIFY2_WITH_TIMEOUT(console.page.findChild<Chart *>(), qPrintable(seenIn(console.page)), 15'000);
        savePictures(console.window, u"data-source-query"_s);
        press(console.page, u"Delete…"_s);
        WAIT_TO_SEE(console.page, u"(Dashboards: 1)"_s);
        press(console.page, u"Delete"_s);
        QTRY_VERIFY_WITH_TIMEOUT(!seenIn(console.page).contains(u"Doomed|"_s), 15'000);
    }

    /// The first node dies when it has committed; the second one stands still before it reads the next save.
    void aSaveOutlivesItsNode()
    {
        ContentConsole console(u"dashboards"_s);
        console.showTab(1);
        console.retype(u"first"_s, u"second"_s);
        QTRY_COMPARE_WITH_TIMEOUT(console.cluster->client().nodes().size(), 3, 30'000);
        press(console.page, u"Save"_s);
        QTRY_VERIFY2_WITH_TIMEOUT(seenIn(console.page).contains(u"Saved as version 2."_s), qPrintable(seenIn(console.page)), 60'000);
        const QString second = console.cluster->client().state().nodeName;

        console.retype(u"second"_s, u"third"_s);
        QVERIFY(writeWhole(qEnvironmentVariable("MDASH_FILES") + u"/freeze"_s, second.toStdString()));
        while (!QFile::exists(qEnvironmentVariable("MDASH_FILES") + u"/frozen"_s))
            QThread::msleep(10); // without events, so that the save leaves before the console notices
        press(console.page, u"Save"_s);
        QTRY_VERIFY2_WITH_TIMEOUT(seenIn(console.page).contains(u"Saved as version 3."_s), qPrintable(seenIn(console.page)), 60'000);
        QVERIFY(console.cluster->client().state().nodeName != second);
    }
};

QTEST_MAIN(tst_Content)
#include "tst_content.moc"
