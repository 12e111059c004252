// The console in German at 1280 × 720, with thousands of objects and warnings. test_layout.py provides the cluster.
#include "clipping.h"
#include "pagelist.h"
#include "shell/uilanguage.h"
#include "widgets/banner.h"
#include "windowkit.h"

#include <QComboBox>
#include <QCompleter>
#include <QSignalSpy>
#include <QTabWidget>

using namespace mdash;
using namespace mdash::console;

class tst_Layout : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        prepareApplication();
        m_console.emplace(Profile{.name = u"one"_s, .nodes = {nodeUrl()}, .caFile = qEnvironmentVariable("MDASH_AUTHORITY")});
        window().resize(screen);
    }

    void cleanupTestCase() { m_console.reset(); }

    void eachPageNamesRoutesThatExist()
    {
        RoutePermissions routes(m_console->cluster->client());
        QVERIFY(QSignalSpy(&routes, &RoutePermissions::loaded).wait(hangLimit));
        for (const PageKind &kind : pageKinds())
            QVERIFY2(routes.forAnyOf(kind.routes).isEmpty() == (kind.id == u"dashboards" || kind.id == u"settings"), qPrintable(kind.id));
    }

    void dashboardsOpenFolded_atTheTop()
    {
        const RowsView &list = mainListOf(open(u"dashboards"_s));
        QCOMPARE(list.indexAt({0, 0}), list.model()->index(0, 0));
        QVERIFY(!list.isExpanded(list.indexAt({0, 0})));
        QCOMPARE(list.selectedKeys(), QStringList());
    }

    void eachPageFits_data()
    {
        QTest::addColumn<QString>("id");
        for (const QString &id : pageIds())
            QTest::newRow(qPrintable(id)) << id;
    }

    void eachPageFits()
    {
        QFETCH(const QString, id);
        Page &page = open(id);
        RowsView &list = mainListOf(page);
        for (const QString &name : {id, QString(id + u"-selected"_s)}) {
            QStringList faults;
            const bool fits = QTest::qWaitFor([&] { return (faults = layoutFaults(list)).isEmpty(); });
            saveScreenshots(window(), u"small-"_s + name.section(u'/', -1));
            QVERIFY2(fits, qPrintable(faults.join(u'\n')));
            list.setCurrentIndex(list.model()->index(0, 0));
            awaitResponse(page);
        }
    }

    void aFailedJobHidesNoState_andStaysOnItsPage()
    {
        open(u"overview"_s);
        Jobs &jobs = m_console->cluster->jobs();
        jobs.fail(jobs.start(u"Sicherung speichern"_s), {ErrorCode::Internal, u"Kein Speicherplatz mehr."_s});
        WAIT_TO_SEE(window(), u"Kein Speicherplatz mehr."_s);
        WAIT_TO_SEE(window(), u"Beeinträchtigt."_s);
        saveScreenshots(window(), u"small-receipt"_s);
        open(u"nodes"_s);
        QVERIFY(!visibleText(window()).contains(u"Kein Speicherplatz mehr."_s));
    }

    void theFirstProblemIsVisibleWithoutScrolling()
    {
        const RowsView &list = part<RowsView>(open(u"overview"_s), u"Probleme"_s);
        QTRY_VERIFY(list.viewport()->visibleRegion().boundingRect().contains(list.visualRect(list.model()->index(0, 0))));
    }

    void aMoveSearchesTheFolders_andSaysWhoGainsAccess()
    {
        open(u"dashboards"_s).showObject(u"d04999"_s);
        press(window(), u"Verschieben…"_s);
        auto &folder = part<QComboBox>(window(), [](const QComboBox &each) { return each.isVisible() && each.isEditable(); });
        QTest::keyClicks(&folder, u"der 47"_s);
        QCOMPARE(folder.completer()->completionCount(), 1);
        for (const Qt::Key key : {Qt::Key_Down, Qt::Key_Return})
            QTest::keyClick(folder.completer()->popup(), key);
        WAIT_TO_SEE(window(), u"Zugriff erhalten: 5.011 ("_s); // all users and service accounts but the one with a permission of their own
        saveScreenshots(window(), u"small-move"_s);

        bool isClosed = false;
        const ApiCall close = ApiCall::submit("POST", u"/api/folders/f47/permissions"_s, R"({"items":[]})");
        m_console->cluster->client().send(close, this, [&](const Result<ApiResponse> &response) { isClosed = response.has_value(); });
        QTRY_VERIFY_WITH_TIMEOUT(isClosed, hangLimit);
        press(window(), u"Verschieben"_s);
        WAIT_TO_SEE(window(), u"Nichts wurde verschoben"_s);
        saveScreenshots(window(), u"small-move-again"_s);
        press(window(), u"Abbrechen"_s);
    }

    void theReasonsOfAnAudienceAreWhole()
    {
        open(u"dashboards"_s).showObject(u"ops"_s);
        part<QTabWidget>(window(), &QTabWidget::isVisible).setCurrentIndex(1);
        WAIT_TO_SEE(window(), u"5.000 mit demselben Grund"_s);
        saveScreenshots(window(), u"small-audience"_s);
        QTRY_COMPARE(cutPartsOf(window()).join(u'\n'), QString());
    }

private:
    static constexpr QSize screen{1280, 720};

    MainWindow &window() { return m_console->cluster->window(); }

    static void awaitResponse(Page &page)
    {
        const qint64 since = QDateTime::currentMSecsSinceEpoch() - page.refreshPauseMs();
        page.refresh();
        QTRY_VERIFY_WITH_TIMEOUT(page.progress() == Page::Progress::Ready && page.respondedAt() >= since, hangLimit);
        for (int depth = 0; depth < 10; ++depth) // each changed layout posts a request to its parent
            QCoreApplication::processEvents();
    }

    Page &open(const QString &id)
    {
        window().go(id);
        awaitResponse(*window().page(id));
        return *window().page(id);
    }

    static RowsView &mainListOf(const Page &page)
    {
        const auto area = [](const RowsView *view) {
            const QRect seen = view->visibleRegion().boundingRect();
            return seen.width() * seen.height();
        };
        return *std::ranges::max(page.findChildren<RowsView *>(), {}, area);
    }

    /// A note among the details of a row takes no room from the list.
    qsizetype shownBanners()
    {
        return std::ranges::count_if(window().findChildren<Banner *>(),
                                     [](const Banner *each) { return each->isVisible() && each->width() > screen.width() / 2; });
    }

    /// An empty list needs room for eight rows too.
    QStringList layoutFaults(const RowsView &list)
    {
        QStringList faults = cutPartsOf(window());
        const int rows = list.viewport()->visibleRegion().boundingRect().height() / heightOfRows(list.fontMetrics());
        const int wanted = window().url().page == u"overview" || window().url().page == u"alerting/status" ? 4 : 8; // below a picture
        if (const int all = list.model()->rowCount(); rows < (all > 0 ? std::min(all, wanted) : wanted))
            faults.append(u"%1 shows %2 rows"_s.arg(list.accessibleName()).arg(rows));
        if (shownBanners() > 1)
            faults.append(u"%1 banners are shown"_s.arg(shownBanners()));
        if (window().size() != screen)
            faults.append(u"the window has grown"_s);
        return faults;
    }

    const UiLanguage m_german{u"de"_s};
    std::optional<Started> m_console;
};

QTEST_MAIN(tst_Layout)
#include "tst_layout.moc"
