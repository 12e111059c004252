// What the window and each page show during each fault. test_faults.py runs the cluster, and causes and ends the faults on request.
#include "client/fileio.h"
#include "pages/overview/clustermap.h"
#include "widgets/colours.h"
#include "windowkit.h"

#include <QComboBox>
#include <QLineEdit>
#include <QSignalSpy>
#include <QStatusBar>
#include <QTabWidget>
#include <QTreeWidget>

using namespace mdash;
using namespace mdash::console;

namespace {

constexpr int timeoutMs = 30'000;

enum class Shown {
    Current, // loaded just now
    Outage, // shown as stale or unavailable, with nothing green, and without an error banner of its own
    Denied, // disabled in the navigation; shows the reason when it is opened by URL
};

// Profile names
const QString throughBalancer = u"load balancer"_s, withoutPlainHttp = u"undecided"_s, toFirstNode = u"first node"_s;

struct Fault
{
    QStringList window; // texts outside the page
    Shown pages = Shown::Current;
    QStringList denied = {}; // the exceptions
    QHash<QString, QString> texts = {}; // by page id
    QHash<QString, State> badges = {}; // by page title; checked right before the page is visited
    int withinMs = timeoutMs; // timeout for the window's texts
    QString user = u"operator"_s;
    bool precedesWindow = false; // for conditions that the console checks only once a minute
    QString profile = throughBalancer;
    QString map = {}; // part of its accessible name
    std::optional<int> failovers = 0; // empty if that depends on the node that the load balancer selects
};

/// Requests an action from test_faults.py, and returns when it is done.
bool request(const QString &action)
{
    const QString file = qEnvironmentVariable("MDASH_DEEDS") + u'/' + action;
    return writeAtomically(file + u".wanted"_s, "now") && QTest::qWaitFor([&file] { return QFile::exists(file + u".done"_s); }, 90'000);
}

QTreeWidgetItem &entryOf(const MainWindow &window, const QString &title)
{
    return *part<QTreeWidget>(window, u"Pages"_s).findItems(title, Qt::MatchExactly).last();
}

State badgeOf(const MainWindow &window, const QString &title)
{
    return static_cast<State>(entryOf(window, title).data(1, KeyedModel::StateRole).toInt());
}

QString mapText(const MainWindow &window)
{
    return window.findChild<ClusterMap *>()->accessibleName();
}

bool hasGreen(QWidget &widget)
{
    const QImage image = widget.grab().toImage().convertToFormat(QImage::Format_RGB32);
    const auto *first = reinterpret_cast<const QRgb *>(image.constBits());
    const auto *last = first + image.sizeInBytes() / qsizetype(sizeof(QRgb));
    return std::find(first, last, stateColours(widget.palette(), State::Ok).text.rgb()) != last;
}

/// A window that does not store its password, so that it cannot renew its session.
struct UserConsole
{
    explicit UserConsole(const QString &user, const QString &settings, const QString &profile = throughBalancer)
        : windowManager({.profile = profile, .credentials = {.user = user, .secret = Secret(password.toUtf8()), .signsInAgain = false}},
                        settings),
          cluster(*windowManager.start().value())
    {
        cluster.window().resize(1280, 720);
        cluster.window().pageRegistry().createAll();
    }
    ~UserConsole() { windowManager.signOut(); }

    WindowManager windowManager;
    OpenCluster &cluster;
};

void expectPage(MainWindow &window, Page &page, Shown shown)
{
    const auto seen = [&] { return QString(page.place().id + u": "_s + visibleText(page)).toUtf8(); };
    QSignalSpy responded(&page, &Page::progressChanged);
    window.go(page.place().id);
    const QTreeWidgetItem &entry = entryOf(window, window.page(page.place().entryId())->place().title);
    QCOMPARE(entry.isDisabled(), shown == Shown::Denied);
    switch (shown) {
    case Shown::Current:
        QTRY_VERIFY2_WITH_TIMEOUT(page.progress() == Page::Progress::Ready && freshnessOf(page) == Freshness::Fresh, seen(), timeoutMs);
        break;
    case Shown::Outage:
        if (responded.isEmpty() && !visibleText(*window.statusBar()).contains(u"Not connected"_s))
            responded.wait(250); // waits for the page's request to fail, if it sends one
        QVERIFY2(freshnessOf(page) != Freshness::Fresh && visibleText(page).contains(u"Last updated "_s), seen());
        QVERIFY2(!visibleText(page).contains(u"Refresh failed."_s) && !hasGreen(window), seen());
        break;
    case Shown::Denied:
        QTRY_VERIFY2_WITH_TIMEOUT(freshnessOf(page) == Freshness::Forbidden, seen(), timeoutMs);
        QVERIFY2(visibleText(page).contains(u"Permission denied."_s) && !hasGreen(page), seen());
        QVERIFY(entry.toolTip(0).contains(u"You need the permission"_s));
        QVERIFY(part<QTreeWidget>(window, u"Pages"_s).selectedItems().isEmpty());
    }
}

} // namespace

Q_DECLARE_METATYPE(Fault)

class tst_Faults : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        prepareApplication();
        const QString balancer = qEnvironmentVariable("MDASH_BALANCER"), authority = qEnvironmentVariable("MDASH_AUTHORITY");
        ProfileStore store(m_settings.path());
        QVERIFY(store.put({.name = throughBalancer, .nodes = {balancer}, .caFile = authority, .allowsPlainHttp = true}));
        QVERIFY(store.put({.name = withoutPlainHttp, .nodes = {balancer}, .caFile = authority}));
        QVERIFY(store.put({.name = toFirstNode, .nodes = {nodeUrl()}, .caFile = authority, .allowsPlainHttp = true}));
    }

    void everyPageShowsTheFault_data()
    {
        QTest::addColumn<Fault>("fault");
        const QString allUnready = u"Not ready: node-1, node-2, node-3."_s;
        const QHash<QString, QString> unready{{u"overview"_s, u"node-3|Not ready|"_s}, {u"nodes"_s, u"node-1|Not ready|"_s}};
        const QHash<QString, State> unknown{{u"Nodes"_s, State::Down}, {u"Rules"_s, State::Unknown}};
        QTest::newRow("balancer-down without plain HTTP")
            << Fault{.window = {u"The load balancer is unavailable."_s, u"The console cannot fail over."_s, u"Not connected"_s},
                     .pages = Shown::Outage,
                     .texts = {{u"nodes"_s, u"node-1|Ready|–|"_s}},
                     .withinMs = 10'000,
                     .profile = withoutPlainHttp,
                     .map = u"Load balancer: Not responding, node-1: Ready, node-2: Ready, node-3: Ready"_s};
        QTest::newRow("balancer-down") << Fault{.window = {u"Load balancer unavailable"_s, u"connected directly to node-"_s},
                                                .texts = {{u"overview"_s, u"Degraded."_s}},
                                                .withinMs = 10'000,
                                                .map = u"Load balancer: Not responding"_s,
                                                .failovers = 1};
        QTest::newRow("all-nodes-down") << Fault{
            .window = {u"No node is responding."_s, u"got no response from a node"_s, u"Not connected"_s},
            .pages = Shown::Outage,
            .texts = {{u"nodes"_s, u"node-2|Not responding|"_s}},
            .badges = unknown,
            .withinMs = 10'000,
            .map = u"Load balancer: Reaches no node"_s,
            .failovers = {}};
        QTest::newRow("two-stopped-cleanly") << Fault{.window = {u"1 of 3 up"_s, u"Degraded."_s, u"Only 1 of 3 nodes is running"_s},
                                                      .badges = {{u"Nodes"_s, State::Down}},
                                                      .withinMs = 45'000,
                                                      .failovers = {}};
        QTest::newRow("another-organisation-stuck") << Fault{.window = {u"3 of 3 up"_s, u"A notification of Tenant has"_s},
                                                             .texts = {{u"overview"_s, u"A notification of "_s}},
                                                             .precedesWindow = true};
        QTest::newRow("database-down") << Fault{
            .window = {u"The primary database server 127.0.0.1:"_s, allUnready, u"Database unavailable"_s},
            .pages = Shown::Outage,
            .texts = {{u"overview"_s, u"node-3|Not ready|"_s},
                      {u"nodes"_s, u"node-1|Not ready|"_s},
                      {u"database"_s, u"All servers|Unknown|node-"_s}},
            .badges = unknown,
            .withinMs = 8'000,
            .profile = withoutPlainHttp,
            .map = u"Load balancer: Up"_s};
        QTest::newRow("database-read-only") << Fault{
            .window = {u"The database is read-only."_s, allUnready, u"No ready node behind 127.0.0.1:"_s},
            .pages = Shown::Outage,
            .texts = unready,
            .badges = unknown};
        QTest::newRow("session-expired") << Fault{.window = {u"The session has ended."_s, u"Status unknown for "_s, u"Not connected"_s},
                                                  .pages = Shown::Outage,
                                                  .texts = {{u"overview"_s, u"node-1|Unknown|"_s},
                                                            {u"nodes"_s, u"node-1|Unknown|"_s},
                                                            {u"alerting/ha"_s, u"Delivery status unknown."_s}},
                                                  .badges = {{u"Nodes"_s, State::Unknown}, {u"Rules"_s, State::Unknown}}};
        QTest::newRow("permission-missing") << Fault{
            .window = {u"No permission for the node status"_s},
            .denied = {u"overview"_s, u"nodes"_s, u"users"_s, u"teams"_s, u"sessions"_s, u"service-accounts"_s, u"organisations"_s,
                       u"licence"_s, u"reports"_s, u"live"_s, u"audit"_s, u"database"_s, u"authentication"_s, u"maintenance"_s},
            .user = u"editor"_s};
        QTest::newRow("node-frozen") << Fault{.window = {u"2 of 3 up"_s},
                                              .texts = {{u"overview"_s, u"Degraded."_s}},
                                              .badges = {{u"Nodes"_s, State::Down}},
                                              .map = u"Load balancer: Up"_s,
                                              .failovers = {}};
        QTest::newRow("data-source-down") << Fault{.window = {u"3 of 3 up"_s},
                                                   .texts = {{u"overview"_s, u"1 failing"_s}},
                                                   .badges = {{u"Data sources"_s, State::Warning}},
                                                   .precedesWindow = true};
        QTest::newRow("receiver-dead") << Fault{.window = {u"3 of 3 up"_s},
                                                .texts = {{u"overview"_s, u"A notification of "_s}},
                                                .badges = {{u"Notifications"_s, State::Warning}}};
        QTest::newRow("node-killed") << Fault{.window = {u"2 of 3 up"_s}, // the console's own node, long before its heartbeat is missed
                                              .texts = {{u"overview"_s, u"Degraded."_s}},
                                              .badges = {{u"Nodes"_s, State::Down}},
                                              .withinMs = 8'000,
                                              .profile = toFirstNode,
                                              .map = u"Load balancer: Up (single point of failure), node-1: Down"_s,
                                              .failovers = 1};
    }

    void everyPageShowsTheFault()
    {
        QFETCH(Fault, fault);
        const QString name = QString::fromLatin1(QTest::currentDataTag());
        QVERIFY(request(u"heal before "_s + name));
        QVERIFY(!fault.precedesWindow || request(name));
        const UserConsole console(fault.user, m_settings.path(), fault.profile);
        MainWindow &window = console.cluster.window();
        if (fault.denied.isEmpty())
            WAIT_TO_SEE(window, u"3 of 3 up"_s);
        else
            QTRY_COMPARE_WITH_TIMEOUT(window.url().page, u"dashboards"_s, timeoutMs);
        for (Page *page : fault.pages == Shown::Outage ? window.pageRegistry().pages() : QList<Page *>())
            expectPage(window, *page, Shown::Current);
        if (fault.profile == throughBalancer) // the console can begin on a node, and its move to the load balancer is not the fault's
            QTRY_COMPARE(QUrl(console.cluster.client().state().node).port(), QUrl(qEnvironmentVariable("MDASH_BALANCER")).port());
        const QSignalSpy switched(&console.cluster.client(), &ClusterClient::failedOver);

        QVERIFY(fault.precedesWindow || request(name));

        const auto isShown = [&] {
            return std::ranges::all_of(fault.window, [seen = visibleText(window)](auto &text) { return seen.contains(text); });
        };
        QVERIFY2(QTest::qWaitFor(isShown, timeLimit(fault.withinMs)), qPrintable(visibleText(window)));
        QTRY_VERIFY2_WITH_TIMEOUT(mapText(window).contains(fault.map), qPrintable(mapText(window)), timeoutMs);
        for (const auto &[title, state] : fault.badges.asKeyValueRange())
            QTRY_VERIFY2_WITH_TIMEOUT(badgeOf(window, title) == state, qPrintable(title), timeoutMs);
        for (Page *page : window.pageRegistry().pages()) {
            const QString id = page->place().id;
            expectPage(window, *page, fault.denied.contains(id) ? Shown::Denied : fault.pages);
            QTRY_VERIFY2_WITH_TIMEOUT(visibleText(*page).contains(fault.texts.value(id)), qPrintable(visibleText(*page)), timeoutMs);
            if (qEnvironmentVariable("MDASH_PICTURE_PAGES").split(u',').contains(id))
                saveScreenshots(window, name + u'-' + id.section(u'/', -1));
        }
        QCOMPARE(window.height(), 720); // warnings and prompts must not enlarge the window
        if (fault.failovers)
            QCOMPARE(switched.size(), *fault.failovers);
    }

    /// Runs after the faults above. The console is given only the address of the killed node.
    void discoveredNodesAreRemembered_andEachOutageIsListedOnce()
    {
        const UserConsole console(u"operator"_s, m_settings.path(), toFirstNode);
        MainWindow &window = console.cluster.window();
        expectPage(window, *window.page(u"overview"_s), Shown::Current);
        WAIT_TO_SEE(window, u"The database was unavailable for "_s);
        QCOMPARE(visibleText(window).count(u"The database was unavailable for "_s), 2);

        window.clock().setPaused(true);
        QCOMPARE(freshnessOf(*window.page(u"overview"_s)), Freshness::Stale);
        QVERIFY2(visibleText(window).contains(u"Status unknown for "_s) && !hasGreen(*window.page(u"overview"_s)),
                 qPrintable(visibleText(window)));
    }

    void failoverNeedsPermissionForPlainHttp_andEndsWhenTheBalancerIsBack()
    {
        QVERIFY(request(u"heal before the question"_s));
        const UserConsole console(u"operator"_s, m_settings.path(), withoutPlainHttp);
        MainWindow &window = console.cluster.window();
        QTRY_VERIFY_WITH_TIMEOUT(visibleText(window).contains(u"The console cannot fail over."_s), hangLimit);
        window.go(u"nodes"_s);
        auto &tabs = *window.page(u"nodes"_s)->findChild<QTabWidget *>();
        for (int tab = 0; tab < tabs.count(); ++tab) {
            if (tabs.tabText(tab).remove(u'&') == "All nodes"_L1)
                tabs.setCurrentIndex(tab);
        }
        WAIT_TO_SEE(window, u"Cluster health|Plain HTTP is not allowed for this connection.|"_s);

        QVERIFY(request(u"balancer-down during the question"_s));
        WAIT_TO_SEE(window, u"The load balancer is unavailable."_s);
        press(window, u"Allow plain HTTP"_s);
        WAIT_TO_SEE(window, u"connected directly to node-"_s);
        QCOMPARE(ProfileStore(m_settings.path()).named(withoutPlainHttp)->allowsPlainHttp, true);

        QVERIFY(request(u"heal after the question"_s));
        QTRY_VERIFY2_WITH_TIMEOUT(mapText(window).contains(u"Load balancer: Up, you are here"_s), qPrintable(mapText(window)), timeoutMs);
    }

    void hiddenPagesRespondToBadgeRequests()
    {
        const UserConsole console(u"operator"_s, m_settings.path());
        MainWindow &window = console.cluster.window();
        for (const QString &id : {u"dashboards"_s, u"settings"_s}) {
            Page &page = *window.page(id);
            expectPage(window, page, Shown::Current);
            expectPage(window, *window.page(u"overview"_s), Shown::Current);
            const QSignalSpy responded(&page, &Page::badgeChanged);
            page.refreshBadge();
            QTRY_VERIFY2_WITH_TIMEOUT(!responded.isEmpty(), qPrintable(id), timeoutMs);
        }
    }

    void outageModeIsShownWithItsSender_andDashboardsStayAvailable()
    {
        QVERIFY(request(u"enable-outage-mode"_s));
        const UserConsole console(u"operator"_s, m_settings.path());
        MainWindow &window = console.cluster.window();
        WAIT_TO_SEE(window, u"3 of 3 up"_s);
        saveScreenshots(window, u"outage-before"_s);

        QVERIFY(request(u"long-outage"_s));
        for (const QString &text : {u"has been unavailable since "_s, u"silences work."_s, u" sends the notifications."_s})
            QTRY_VERIFY2_WITH_TIMEOUT(visibleText(window).contains(text), qPrintable(visibleText(window)), 2 * timeoutMs);
        WAIT_TO_SEE(window, u"|Down, was the primary|node-1, node-2, node-3|"_s);
        saveScreenshots(window, u"outage-during"_s);
        window.go(u"dashboards"_s);
        WAIT_TO_SEE(*window.page(u"dashboards"_s), u"Ops (one alert rule)|"_s);

        const UserConsole latecomer(u"operator"_s, m_settings.path());
        MainWindow &lateWindow = latecomer.cluster.window();
        WAIT_TO_SEE(lateWindow, u"admin sign-in-code"_s);
        saveScreenshots(lateWindow, u"outage-sign-in"_s);
        QVERIFY(request(u"make-code"_s));
        QFile code(qEnvironmentVariable("MDASH_DEEDS") + u"/code"_s);
        QVERIFY(code.open(QIODevice::ReadOnly));
        QTest::keyClicks(&part<QLineEdit>(lateWindow, u"secret"_s), u"a password"_s);
        part<QComboBox>(lateWindow, u"kind"_s).setCurrentText(u"One-time code"_s);
        QTest::keyClicks(&part<QLineEdit>(lateWindow, u"secret"_s), QString::fromLatin1(code.readAll()) + u" \r"_s);
        WAIT_TO_SEE(lateWindow, u" sends the notifications."_s);
        saveScreenshots(lateWindow, u"outage-signed-in"_s);
        lateWindow.go(u"dashboards"_s);
        WAIT_TO_SEE(*lateWindow.page(u"dashboards"_s), u"Ops (one alert rule)|"_s);

        QVERIFY(request(u"heal after the outage"_s));
        QTRY_VERIFY2_WITH_TIMEOUT(!visibleText(window).contains(u"Outage mode:"_s), qPrintable(visibleText(window)), 2 * timeoutMs);
        expectPage(window, *window.page(u"overview"_s), Shown::Current);
        saveScreenshots(window, u"outage-after"_s);
        expectPage(lateWindow, *lateWindow.page(u"overview"_s), Shown::Current);

        QVERIFY(request(u"table-locked"_s));
        for (const QString &text : {u"Alerting has been unable to use "_s, u"signing in work."_s, u" sends the notifications."_s})
            QTRY_VERIFY2_WITH_TIMEOUT(visibleText(window).contains(text), qPrintable(visibleText(window)), 2 * timeoutMs);
        QVERIFY(request(u"heal after the lock"_s));
        QTRY_VERIFY2_WITH_TIMEOUT(!visibleText(window).contains(u"Outage mode."_s), qPrintable(visibleText(window)), 2 * timeoutMs);
    }

private:
    QTemporaryDir m_settings;
};

QTEST_MAIN(tst_Faults)
#include "tst_faults.moc"
