// A console that is opened after the primary has died. test_lost_primary.py provides three nodes in outage mode, and two standbys.
#include "pages/overview/clustermap.h"
#include "widgets/freshness.h"
#include "windowkit.h"

using namespace mdash::console;

class tst_LostPrimary : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        prepareApplication();
        const Credentials session{.kind = Credentials::Kind::Token, .secret = mdash::Secret(qgetenv("MDASH_TOKEN"))};
        m_windows.emplace(Command{.node = QUrl(nodeUrl()), .credentials = session}, m_settings.path());
        m_window = &m_windows->start().value()->window();
        m_window->resize(1280, 720);
    }

    void cleanupTestCase() { m_windows.reset(); }

    void theServersAndTheStandbyToPromoteAreNamed_data()
    {
        QTest::addColumn<QString>("page");
        QTest::newRow("overview") << u"overview"_s;
        QTest::newRow("database") << u"database"_s;
    }

    void theServersAndTheStandbyToPromoteAreNamed()
    {
        QFETCH(QString, page);
        const QString primary = qEnvironmentVariable("MDASH_PRIMARY"), ahead = qEnvironmentVariable("MDASH_AHEAD");
        m_window->go(page);

        WAIT_TO_SEE(*m_window, u"The primary database server %1 is down."_s.arg(primary));
        WAIT_TO_SEE(*m_window, primary + u"|Down, was the primary|node-1, node-2, node-3|"_s);
        WAIT_TO_SEE(*m_window, qEnvironmentVariable("MDASH_BEHIND") + u"|Standby|node-1, node-2, node-3|Its position is "_s);
        WAIT_TO_SEE(*m_window, ahead + u"|Standby, furthest ahead|"_s);
        WAIT_TO_SEE(*m_window, ahead + u" is furthest ahead. If nothing promotes a standby by itself, promote that one"_s);
        WAIT_TO_SEE(*m_window, u" until the database is back."_s);
        if (page == u"overview") // instead of an empty timeline
            WAIT_TO_SEE(*m_window->page(page), u"The database is not responding"_s);
        const auto &servers = part<RowsView>(*m_window->page(page), u"Database servers"_s);
        QTRY_COMPARE(servers.visibleRegion().boundingRect(), servers.rect()); // without scrolling
        QCOMPARE(m_window->size(), QSize(1280, 720));
        QVERIFY(!visibleText(*m_window).contains(u"Current database"_s));
        saveScreenshots(*m_window, u"lost-primary-"_s + page);
    }

    void nodesThatServeDashboardsAreNotShownAsUnready()
    {
        m_window->go(u"overview"_s);
        const auto boxes = [this] { return m_window->findChild<ClusterMap *>()->accessibleName(); };

        QTRY_VERIFY2_WITH_TIMEOUT(boxes().count(u"Serves dashboards"_s) == 2 && boxes().contains(u"Sends in outage mode."_s),
                                  qPrintable(boxes()), mdash::hangLimit);
        QVERIFY(boxes().contains(qEnvironmentVariable("MDASH_AHEAD") + u": Standby, furthest ahead"_s));
        WAIT_TO_SEE(*m_window, u"node-1, in outage mode"_s);
    }

    void theNotificationsOfTheOutageAreListed()
    {
        m_window->go(u"alerting/ha"_s);

        WAIT_TO_SEE(*m_window, u"This list comes from the nodes' journals"_s);
        WAIT_TO_SEE(*m_window, u"|during|pager|"_s);
        WAIT_TO_SEE(*m_window, u"What happened"_s);
        QTRY_COMPARE(freshnessOf(part<RowsView>(*m_window->page(u"alerting/ha"_s), u"Notifications"_s)), Freshness::Fresh);
        saveScreenshots(*m_window, u"lost-primary-notifications"_s);
    }

private:
    QTemporaryDir m_settings;
    std::optional<WindowManager> m_windows;
    MainWindow *m_window = nullptr;
};

QTEST_MAIN(tst_LostPrimary)
#include "tst_lostprimary.moc"
