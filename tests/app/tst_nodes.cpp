// The Overview, Nodes and Live pages against real nodes. test_nodes.py passes their addresses and performs the actions that a step
// requests.
#include "client/fileio.h"
#include "clipping.h"
#include "pages/nodes/nodespage.h"
#include "pages/overview/clustermap.h"
#include "pages/overview/overviewpage.h"
#include "widgets/chartcursor.h"
#include "widgets/readonly.h"
#include "widgets/tailview.h"
#include "windowkit.h"

#include <QClipboard>
#include <QPlainTextEdit>
#include <QScrollBar>
#include <QSignalSpy>
#include <QTabWidget>

using namespace mdash;
using namespace mdash::console;

namespace {

#define WAIT_LONG_TO_SEE(window, text)                                                                                                     \
    QTRY_VERIFY2_WITH_TIMEOUT(visibleText(window).contains(text), qPrintable(visibleText(window)), 45'000)

void requestFromTest(const QString &action)
{
    QVERIFY(writeAtomically(qEnvironmentVariable("MDASH_DEEDS") + u'/' + action, "now"));
}

void watchModelsOf(QWidget &page)
{
    for (RowsView *view : page.findChildren<RowsView *>())
        new QAbstractItemModelTester(view->model(), view);
}

void showTabAt(QWidget &page, int number)
{
    part<QTabWidget>(page, [](const QTabWidget &) { return true; }).setCurrentIndex(number);
    watchModelsOf(page);
}

void expectOneCrosshairAndZoom(QWidget &page)
{
    const auto charts = page.findChildren<Chart *>();
    QCOMPARE(charts.size(), 6);
    auto &first = part<ChartCursor>(*charts.first(), u"Chart values"_s);
    auto &last = part<ChartCursor>(*charts.last(), u"Chart values"_s);
    QTest::keyClick(&first, Qt::Key_End);
    QVERIFY(first.accessibleDescription().contains(u"; "_s));
    QCOMPARE(last.accessibleDescription().section(u';', 0, 0), first.accessibleDescription().section(u';', 0, 0));
    const qint64 from = charts.last()->visible().from;
    QTest::keyClick(&first, Qt::Key_Plus);
    QVERIFY(charts.last()->visible().from > from);
    QTest::keyClick(&last, Qt::Key_Escape);
    QCOMPARE(charts.first()->visible().from, from);
}

} // namespace

class tst_Nodes : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { prepareApplication(); }

    void anotherNodeIsInspectedDrainedAndResumed()
    {
        const Started console({.name = u"lab"_s, .nodes = {nodeUrl()}}, u"nodes"_s);
        MainWindow &window = console.cluster->window();
        auto &page = part<NodesPage>(window, [](const NodesPage &) { return true; });
        page.showObject(u"<b>two"_s);
        QTRY_COMPARE_WITH_TIMEOUT(page.progress(), Page::Progress::Ready, 30'000);
        expectOneCrosshairAndZoom(page);
        saveScreenshots(window, u"nodes-metrics"_s);

        showTabAt(page, 1);
        press(page, u"Only differences"_s);
        WAIT_LONG_TO_SEE(page, u"instance_name|<b>two|Command line|node-1: node-1|"_s);
        QVERIFY(!visibleText(page).contains(u"http_addr"_s));
        saveScreenshots(window, u"nodes-configuration"_s);

        showTabAt(page, 3);
        WAIT_LONG_TO_SEE(page, u"<b>two|–|Connected|"_s);
        WAIT_LONG_TO_SEE(page, u"<i>Source|Connected|Connected|"_s);
        WAIT_LONG_TO_SEE(page, QRegularExpression(uR"(<u>ops \(webhook\)\|(The receiver could not be reached[^|]*\|){2})"_s));
        QTRY_VERIFY_WITH_TIMEOUT(visibleText(page).contains(QRegularExpression(uR"(<u>ops \(webhook\)\|[\d.,]+ ms\|[\d.,]+ ms\|)"_s)),
                                 45'000);
        saveScreenshots(window, u"nodes-reach"_s);

        showTabAt(page, 4);
        WAIT_LONG_TO_SEE(page, u"Ready nodes|<b>two, node-1|<b>two, node-1|"_s);
        press(page, u"Drain…"_s);
        WAIT_TO_SEE(page, u"Drain &lt;b&gt;two?"_s);
        saveScreenshots(window, u"nodes-all"_s);
        QTest::keyClick(QApplication::activeModalWidget(), Qt::Key_Escape);
        QVERIFY(!visibleText(page).contains(u"Drain &lt;b&gt;two?"_s));
        press(page, u"Drain…"_s);
        press(page, u"Drain node"_s);
        WAIT_LONG_TO_SEE(page, u"State|Draining|Ready|"_s);
        WAIT_LONG_TO_SEE(page, u"<b>two|Drained, safe to stop|"_s);

        showTabAt(page, 2);
        WAIT_LONG_TO_SEE(page, u"|Information|"_s);
        saveScreenshots(window, u"nodes-log"_s);
        part<QComboBox>(page, u"Minimum level"_s).setCurrentText(u"Errors"_s);
        QVERIFY(!visibleText(page).contains(u"|Information|"_s));
        press(page, u"Resume"_s);
        WAIT_LONG_TO_SEE(page, u"<b>two|Ready|"_s);

        const QString file = console.folder.filePath(u"diagnostics.json"_s);
        page.saveDiagnostics(file);
        QTRY_VERIFY_WITH_TIMEOUT(readSmallFile(file).value_or(QByteArray()).contains("\"readiness\""), 30'000);
        press(page, u"Reload provisioning"_s);
        const KeyedModel &jobs = console.cluster->jobs().rows();
        QTRY_COMPARE_WITH_TIMEOUT(console.cluster->jobs().running(), 0, 30'000);
        const auto &reload = jobs.cells(jobs.index(jobs.rowCount() - 1, 0));
        QCOMPARE(reload.at(1).text, u"Reload provisioning"_s);
        QCOMPARE(reload.at(2).state, State::Ok);
    }

    void theOverviewIsSavedAndLinksToANode()
    {
        const Started console({.name = u"lab"_s, .nodes = {nodeUrl()}}, u"overview"_s);
        auto &page = part<OverviewPage>(console.cluster->window(), [](const OverviewPage &) { return true; });
        QTRY_COMPARE_WITH_TIMEOUT(page.progress(), Page::Progress::Ready, 30'000);
        saveScreenshots(console.cluster->window(), u"overview"_s);
        for (const QString &text : {u"No licence."_s, u"No rules"_s, u"Query errors, %"_s, u"Notifications/min"_s})
            WAIT_TO_SEE(page, text);
        const QString file = qEnvironmentVariable("MDASH_PICTURES", console.folder.path()) + u"/overview.pdf"_s;
        page.savePdf(file);
        QTRY_VERIFY_WITH_TIMEOUT(readSmallFile(file).value_or(QByteArray()).contains("/Subtype /Image"), 30'000);

        const QSignalSpy wanted(&page, &Page::pageRequested);
        auto &map = part<ClusterMap>(page, [](const ClusterMap &) { return true; });
        const QPoint centre = map.placeOf(u"<b>two"_s).center().toPoint();
        QTest::mouseClick(&map, Qt::LeftButton, {}, centre);
        QTest::mouseDClick(&map, Qt::LeftButton, {}, centre); // only the second half of a double click
        QCOMPARE(wanted.value(0), (QVariantList{u"nodes"_s, u"<b>two"_s}));
        console.cluster->window().go(u"overview"_s);
        press(page, u"Sessions"_s);
        QCOMPARE(wanted.value(1), (QVariantList{u"sessions"_s, QString()}));
    }

    void aWarningLeadsToTheCrashReport_andTheRefusalIsLifted()
    {
        const Started console({.name = u"lab"_s, .nodes = {nodeUrl()}}, u"overview"_s);
        MainWindow &window = console.cluster->window();
        window.resize(1280, 720);
        auto &link = part<QAbstractButton>(*window.page(u"overview"_s),
                                           [](const QAbstractButton &each) { return each.text() == u"Show crash reports"; });
        QTRY_VERIFY(link.isVisible());
        saveScreenshots(window, u"crashes-warning"_s);
        link.click();

        WAIT_TO_SEE(window, u"|SIGABRT|"_s);
        const QString report = qEnvironmentVariable("MDASH_REPORT");
        QCOMPARE(part<QPlainTextEdit>(window, u"Crash report"_s).toPlainText(), report);
        saveScreenshots(window, u"crashes"_s);
        QTRY_COMPARE(cutPartsOf(window).join(u'\n'), QString());
        window.activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(&window, hangLimit));
        QCOMPARE(keyboardFaultsFrom(part<RowsView>(window, u"Refused work"_s)).join(u'\n'), QString());
        press(window, u"Copy"_s);
        QCOMPARE(QGuiApplication::clipboard()->text(), report);

        press(window, u"Lift…"_s);
        WAIT_TO_SEE(window, u"A node may crash again"_s);
        saveScreenshots(window, u"crashes-lift"_s);
        press(window, u"Lift refusal"_s);
        QTRY_VERIFY(!part<RowsView>(window, u"Refused work"_s).isVisible());
    }

    void aQueryOfAnotherNodeIsCancelled()
    {
        const Started console({.name = u"lab"_s, .nodes = {nodeUrl()}}, u"live"_s);
        MainWindow &window = console.cluster->window();
        markProduction(window);
        Page &page = *window.page(u"live"_s);
        watchModelsOf(page);
        WAIT_LONG_TO_SEE(page, u"|Silent|<b>two|<i>younger|"_s);
        auto &running = part<RowsView>(page, u"Running queries"_s);
        QCOMPARE(running.model()->index(0, 3).data().toString(), u"<i>older"_s);
        running.setCurrentIndex(running.model()->index(0, 0));
        press(page, u"Stop queries…"_s);
        WAIT_TO_SEE(page, u"Stop the selected queries (1)?"_s);
        saveScreenshots(window, u"live-question"_s);
        press(page, u"Stop queries"_s);
        WAIT_LONG_TO_SEE(page, u"|Query|Cancelled after "_s);
        QCOMPARE(running.model()->rowCount(), 1);
        QVERIFY(running.selectedKeys().isEmpty());
        saveScreenshots(window, u"live-queries"_s);
    }

    void theTailFailsOverToAnotherNode()
    {
        const Started console({.name = u"lab"_s, .nodes = {nodeUrl()}}, u"live"_s);
        MainWindow &window = console.cluster->window();
        watchModelsOf(*window.page(u"live"_s));
        WAIT_LONG_TO_SEE(window, u"|Connected||node-1|"_s);
        WAIT_LONG_TO_SEE(window, u"node-1|1 of 100|0|3|3|"_s);
        QTRY_COMPARE_WITH_TIMEOUT(console.cluster->client().nodes().size(), 2, 30'000);
        requestFromTest(u"edit"_s);
        WAIT_LONG_TO_SEE(window, u"|Version 1 saved|<h1>Board|"_s);
        WAIT_LONG_TO_SEE(window, u"|Editor opened|<h1>Board|<b>two|admin|"_s);
        WAIT_LONG_TO_SEE(window, u"|Alert|Firing|load|"_s);

        requestFromTest(u"kill"_s);
        WAIT_LONG_TO_SEE(window, u"|Connected||<b>two|"_s);
        requestFromTest(u"delete"_s);
        WAIT_LONG_TO_SEE(window, u"|Deleted|board|"_s);
        QVERIFY(visibleText(window).contains(u"|Disconnected||node-1|"_s));
        part<RowsView>(window, u"Connections and channels"_s).expandAll();
        saveScreenshots(window, u"live"_s);
    }

    void theTailTrustsTheCertificateThatWasAccepted()
    {
        const Started console({.name = u"lab"_s, .nodes = {nodeUrl()}}, u"live"_s);
        QTRY_COMPARE_WITH_TIMEOUT(console.cluster->client().state().phase, Phase::CertificateNeeded, 30'000);
        QVERIFY(console.cluster->client().acceptCertificate());
        WAIT_LONG_TO_SEE(console.cluster->window(), u"|Connected|"_s);
    }

    void theTailTrustsTheCaOfTheProfile()
    {
        const Started console({.name = u"lab"_s, .nodes = {nodeUrl()}, .caFile = qEnvironmentVariable("MDASH_AUTHORITY")}, u"live"_s);
        WAIT_LONG_TO_SEE(console.cluster->window(), u"|Connected|"_s);
    }

    void aTailKeepsItsNewestRowsAndTheScrollPosition()
    {
        TailView tail({{u"time"_s, u"Time"_s}, {u"text"_s, u"Text"_s}}, {});
        tail.show();
        int count = 0;
        const auto add = [&](int more) {
            while (more-- > 0)
                tail.append({{u"now"_s, {}}, {QString::number(++count), {}}});
        };
        RowsView &view = tail.view();
        const auto numberIn = [&](int row) { return view.model()->index(row, 1).data().toInt(); };
        add(10'005);
        QTRY_COMPARE(view.model()->rowCount(), 10'000);
        QCOMPARE(numberIn(0), 6);
        QCOMPARE(view.verticalScrollBar()->value(), view.verticalScrollBar()->maximum());

        view.verticalScrollBar()->triggerAction(QAbstractSlider::SliderPageStepSub);
        const int read = numberIn(view.indexAt({0, 0}).row());
        press(tail, u"Pause"_s);
        add(50);
        QTRY_COMPARE(tail.rowActions().first()->text(), u"Pause (50 more)"_s);
        QCOMPARE(numberIn(9'999), 10'005);
        tail.rowActions().first()->trigger();
        QCOMPARE(numberIn(9'999), 10'055);
        QCOMPARE(numberIn(view.indexAt({0, 0}).row()), read);
    }
};

QTEST_MAIN(tst_Nodes)
#include "tst_nodes.moc"
