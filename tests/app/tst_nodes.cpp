// The pages Nodes and Live against real nodes; test_nodes.py says where they are, and does what a step asks for.
#include "client/wholefile.h"
#include "pages/nodes/nodespage.h"
#include "widgets/tailview.h"
#include "windowkit.h"

#include <QScrollBar>
#include <QTabWidget>

using namespace mdash;
using namespace mdash::console;

namespace {

#define WAIT_LONG_TO_SEE(window, text) QTRY_VERIFY2_WITH_TIMEOUT(seenIn(window).contains(text), qPrintable(seenIn(window)), 45'000)

void askTheTestTo(const QString &deed)
{
    QVERIFY(writeWhole(qEnvironmentVariable("MDASH_DEEDS") + u'/' + deed, "now"));
}

void watchModelsOf(QWidget &page)
{
    for (RowsView *view : page.findChildren<RowsView *>())
        new QAbstractItemModelTester(view->model(), view);
}

void showTab(QWidget &page, int number)
{
    part<QTabWidget>(page, [](const QTabWidget &) { return true; }).setCurrentIndex(number);
    watchModelsOf(page);
}

} // namespace

class tst_Nodes : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { prepareApplication(); }

    void anotherNodeIsLookedAtDrainedAndResumed()
    {
        const Started console({.name = u"lab"_s, .nodes = {nodeUrl()}}, u"nodes"_s);
        MainWindow &window = console.cluster->window();
        auto &page = part<NodesPage>(window, [](const NodesPage &) { return true; });
        page.showObject(u"<b>two"_s);
        QTRY_COMPARE_WITH_TIMEOUT(page.progress(), Page::Progress::Ready, 30'000);
        savePictures(window, u"nodes-metrics"_s);

        showTab(page, 1);
        press(page, u"Only differences"_s);
        WAIT_LONG_TO_SEE(page, u"instance_name|<b>two|Command line|node-1: node-1|"_s);
        QVERIFY(!seenIn(page).contains(u"http_addr"_s));
        savePictures(window, u"nodes-configuration"_s);

        showTab(page, 3);
        WAIT_LONG_TO_SEE(page, u"<b>two|–|Heard|"_s);
        WAIT_LONG_TO_SEE(page, u"<i>Source|Reached|Reached|"_s);
        savePictures(window, u"nodes-reach"_s);

        showTab(page, 4);
        WAIT_LONG_TO_SEE(page, u"Sees as ready|<b>two, node-1|<b>two, node-1|"_s);
        press(page, u"Drain…"_s);
        WAIT_TO_SEE(page, u"Drain &lt;b&gt;two?"_s);
        savePictures(window, u"nodes-all"_s);
        QTest::keyClick(&page, Qt::Key_Escape);
        QVERIFY(!seenIn(page).contains(u"Drain &lt;b&gt;two?"_s));
        press(page, u"Drain…"_s);
        press(page, u"Drain it"_s);
        WAIT_LONG_TO_SEE(page, u"State|Draining|Ready|"_s);
        WAIT_LONG_TO_SEE(page, u"<b>two|Draining|"_s);

        showTab(page, 2);
        WAIT_LONG_TO_SEE(page, u"|Information|"_s);
        savePictures(window, u"nodes-log"_s);
        part<QComboBox>(page, u"Least level"_s).setCurrentText(u"Errors"_s);
        QVERIFY(!seenIn(page).contains(u"|Information|"_s));
        press(page, u"Resume"_s);
        WAIT_LONG_TO_SEE(page, u"<b>two|Ready|"_s);

        const QString file = console.folder.filePath(u"diagnostics.json"_s);
        page.saveDiagnostics(file);
        QTRY_VERIFY_WITH_TIMEOUT(readSmall(file).value_or(QByteArray()).contains("\"readiness\""), 30'000);
    }

    void theTailGoesOnAtAnotherNode()
    {
        const Started console({.name = u"lab"_s, .nodes = {nodeUrl()}}, u"live"_s);
        MainWindow &window = console.cluster->window();
        watchModelsOf(*window.page(u"live"_s));
        WAIT_LONG_TO_SEE(window, u"|Listening||node-1|"_s);
        WAIT_LONG_TO_SEE(window, u"node-1|1 of 100|0|3|3|"_s);
        QTRY_COMPARE_WITH_TIMEOUT(console.cluster->client().nodes().size(), 2, 30'000);
        askTheTestTo(u"edit"_s);
        WAIT_LONG_TO_SEE(window, u"|Version 1 saved|<h1>Board|"_s);
        WAIT_LONG_TO_SEE(window, u"|Editor opened|<h1>Board|<b>two|admin|"_s);
        WAIT_LONG_TO_SEE(window, u"|Alert|Firing|load|"_s);

        askTheTestTo(u"kill"_s);
        WAIT_LONG_TO_SEE(window, u"|Listening||<b>two|"_s);
        askTheTestTo(u"delete"_s);
        WAIT_LONG_TO_SEE(window, u"|Deleted|board|"_s);
        QVERIFY(seenIn(window).contains(u"|Not listening||node-1|"_s));
        part<RowsView>(window, u"Connections and channels"_s).expandAll();
        savePictures(window, u"live"_s);
    }

    void theTailTrustsTheCertificateThatWasAccepted()
    {
        const Started console({.name = u"lab"_s, .nodes = {nodeUrl()}}, u"live"_s);
        QTRY_COMPARE_WITH_TIMEOUT(console.cluster->client().state().phase, Phase::CertificateNeeded, 30'000);
        QVERIFY(console.cluster->client().acceptCertificate());
        WAIT_LONG_TO_SEE(console.cluster->window(), u"|Listening|"_s);
    }

    void theTailTrustsTheAuthorityOfTheProfile()
    {
        const Started console({.name = u"lab"_s, .nodes = {nodeUrl()}, .authorityFile = qEnvironmentVariable("MDASH_AUTHORITY")},
                              u"live"_s);
        WAIT_LONG_TO_SEE(console.cluster->window(), u"|Listening|"_s);
    }

    void aTailKeepsItsNewestRowsAndTheReadersPlace()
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
        QTRY_COMPARE(tail.acts().first()->text(), u"Pause (50 more)"_s);
        QCOMPARE(numberIn(9'999), 10'005);
        tail.acts().first()->trigger();
        QCOMPARE(numberIn(9'999), 10'055);
        QCOMPARE(numberIn(view.indexAt({0, 0}).row()), read);
    }
};

QTEST_MAIN(tst_Nodes)
#include "tst_nodes.moc"
