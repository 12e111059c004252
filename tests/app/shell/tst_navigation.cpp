// Page URLs, tabs, search and badges.
#include "shell/clusterswindow.h"
#include "shellkit.h"

#include <QClipboard>
#include <QJsonDocument>
#include <QTabBar>
#include <QTextEdit>
#include <QTreeWidget>

using namespace mdash;
using namespace mdash::console;
using namespace mdash::console::shelltest;

class tst_Navigation : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { prepareApplication(); }

    void pageUrlsRoundTrip()
    {
        const QStringList pages{u"users"_s, u"alerting/ha"_s};
        const PageUrl odd{u"Prod EU/ü?"_s, u"alerting/ha"_s, u"a&b=c#d"_s, u"role:admin \"a+b\" 100%"_s};
        QCOMPARE(parsePageUrl(odd.text(), pages).value_or(PageUrl()), odd);
        QCOMPARE(parsePageUrl(u" MDASH://lab/users/?new=1#x"_s, pages).value_or(PageUrl()), (PageUrl{u"lab"_s, u"users"_s}));
        for (const QString &wrong : {u"mdash:lab"_s, u"mdash:///users"_s, u"mdash://lab/nowhere"_s, u"mdash://"_s + QString(5'000, u'a')})
            QVERIFY2(!parsePageUrl(wrong, pages), qPrintable(wrong));
    }

    void navigationTabsAndSearch()
    {
        const Started console({.name = u"lab 1"_s, .colour = u"green"_s, .nodes = {nodeUrl()}});
        MainWindow &window = console.cluster->window();
        WAIT_TO_SEE(window, u"1 of 1 up"_s);
        const PageUrl setting{u"lab 1"_s, u"settings"_s, u"smtp.from_name"_s, u"section:smtp"_s};

        run(window, setting.text());
        const QAbstractItemModelTester tester(shownTable(window).model());
        QTRY_COMPARE_WITH_TIMEOUT(shownTable(window).selectedKeys(), QStringList{setting.object}, timeoutMs);
        keys(window, "Ctrl+Shift+L");
        QCOMPARE(QApplication::clipboard()->text(), u"mdash://lab%201/settings?object=smtp.from_name&filter=section%3Asmtp"_s);

        keys(window, "Ctrl+T");
        RowsView &inTab = shownTable(window);
        QVERIFY(!window.page(u"settings"_s)->isAncestorOf(&inTab));
        QTRY_COMPARE_WITH_TIMEOUT(inTab.selectedKeys(), QStringList{setting.object}, timeoutMs);
        inTab.setFocus();
        run(window, u">copy as json"_s);
        QCOMPARE(QJsonDocument::fromJson(QApplication::clipboard()->text().toUtf8())[0][u"value"].toString(), marked);
        saveScreenshots(window, u"tabs"_s);
        keys(window, "Ctrl+W");
        QVERIFY(!inTab.isVisible());
        keys(window, "Ctrl+Shift+T");
        QVERIFY(inTab.isVisible());
        keys(window, "Ctrl+Tab");
        QVERIFY(window.page(u"settings"_s)->isVisible());

        run(window, u"#marked"_s, Qt::ControlModifier);
        QCOMPARE(window.url(), (PageUrl{u"lab 1"_s, u"dashboards"_s, u"marked"_s}));
        QCOMPARE(part<QTabBar>(window, u"Tabs"_s).count(), 3);
        keys(window, "Ctrl+1");
        run(window, u"@ki"_s);
        QCOMPARE(window.url(), (PageUrl{u"lab 1"_s, u"users"_s, u"kim"_s}));
        run(window, u"!node-a"_s);
        QCOMPARE(window.url().object, u"node-a"_s);
        keys(window, "Alt+Left");
        QCOMPARE(window.url().page, u"users"_s);
        keys(window, "Alt+Right");
        QCOMPARE(window.url().object, u"node-a"_s);

        run(window, u"mdash://lab%201/audit?object=dashboard/marked"_s);
        QTRY_COMPARE_WITH_TIMEOUT(shownTable(window, u"Audit log"_s).model()->rowCount(), 1, timeoutMs);
        keys(window, "F1");
        WAIT_TO_SEE(window, u"Close tab|Ctrl+W|"_s);
        saveScreenshots(window, u"keys"_s);
        keys(window, "Ctrl+K");
        saveScreenshots(shown<CommandPalette>(), u"palette"_s);
        shown<CommandPalette>().close();

        for (const Page *page : window.pageRegistry().pages()) { // a shortcut that is assigned to two actions does nothing
            for (const QAction *own : page->findChildren<QAction *>())
                QVERIFY2(own->shortcut().isEmpty() || std::ranges::count(window.actions(), own->shortcut(), &QAction::shortcut) == 0,
                         qPrintable(own->text()));
        }
    }

    void searchNeedsNoPrefix()
    {
        const Started console({.name = u"lab"_s, .nodes = {nodeUrl()}});
        MainWindow &window = console.cluster->window();
        WAIT_TO_SEE(window, u"1 of 1 up"_s);
        const std::tuple<QString, QString, QString> searches[] = {{u"kim"_s, u"users"_s, u"kim"_s},
                                                                  {u"marked"_s, u"dashboards"_s, u"marked"_s},
                                                                  {u"oven is"_s, u"alerting/rules"_s, u"oven"_s},
                                                                  {u"license"_s, u"licence"_s, {}},
                                                                  {u"add user"_s, u"users"_s, u"kim"_s}};
        for (const auto &[typed, page, object] : searches) {
            run(window, typed);
            QCOMPARE(window.url().page, page);
            QCOMPARE(window.url().object, object);
        }
    }

    void aPageUrlOpensNeitherProductionNorAHost()
    {
        const QTemporaryDir folder;
        QVERIFY(ProfileStore(folder.path()).put({.name = u"Prod"_s, .environment = Environment::Production, .nodes = {nodeUrl()}}));
        QVERIFY(ProfileStore(folder.path()).put({.name = u"lab"_s, .nodes = {nodeUrl()}}));
        std::optional<WindowManager> windowManager;
        const std::pair<QString, QString> rejected[] = {{QUrl(nodeUrl()).authority(), u"does not exist"_s},
                                                        {u"prod"_s, u"is a production cluster"_s}};
        for (const auto &[name, message] : rejected) {
            QVERIFY(windowManager.emplace(Command{.url = PageUrl{name, u"audit"_s}}, folder.path()).start() == nullptr);
            WAIT_TO_SEE(shown<ClustersWindow>(), message);
        }

        MainWindow &lab = restart(windowManager, folder, {.url = PageUrl{u"LAB"_s, u"users"_s}});
        QCOMPARE(lab.url(), (PageUrl{u"lab"_s, u"users"_s}));
        const auto windows = [] {
            return std::ranges::count_if(QApplication::topLevelWidgets(), [](QWidget *each) { return qobject_cast<MainWindow *>(each); });
        };
        run(lab, u"mdash://Prod/audit"_s);
        WAIT_TO_SEE(lab, u"is a production cluster"_s);
        QCOMPARE(windows(), 1);

        run(lab, u"Prod"_s);
        QTRY_COMPARE(lab.clock().interval().count(), 30);
        lab.hide();
        QCOMPARE(shown<MainWindow>().url(), (PageUrl{u"Prod"_s, u"audit"_s}));
        windowManager->signOut();
    }

    void aBadgeLinksToTheCountedItems_andAllClustersAreListed()
    {
        const Started console({.name = u"lab"_s, .nodes = {nodeUrl()}}, u"service-accounts"_s);
        MainWindow &window = console.cluster->window();
        WAIT_TO_SEE(window, u"lasting|"_s);
        window.go(u"teams"_s);
        const auto &navigation = part<QTreeWidget>(window, u"Pages"_s);
        const QModelIndex name = navigation.indexFromItem(navigation.findItems(u"Service accounts"_s, Qt::MatchExactly).value(0));

        QTest::mouseClick(navigation.viewport(), Qt::LeftButton, {}, navigation.visualRect(name.siblingAtColumn(1)).center());
        QCOMPARE(window.url().page, u"service-accounts"_s);
        QVERIFY2(visibleText(window).contains(u"expiring|"_s) && !visibleText(window).contains(u"lasting|"_s),
                 qPrintable(visibleText(window)));

        Q_EMIT window.page(u"dashboards"_s)->badgeChanged({.drafts = 2});
        QVERIFY(visibleText(window).contains(u"Unsaved drafts: 2"_s));
        Q_EMIT window.page(u"dashboards"_s)->badgeChanged({});
        QVERIFY(!visibleText(window).contains(u"Unsaved"_s));

        keys(window, "Ctrl+O");
        const QRegularExpression row(uR"(lab\|\|1 of 1 up\|%1\|\d+ ms\|)"_s.arg(QApplication::applicationVersion()));
        QTRY_VERIFY2_WITH_TIMEOUT(visibleText(shown<ClustersWindow>()).contains(row), qPrintable(visibleText(shown<ClustersWindow>())),
                                  timeoutMs);
        saveScreenshots(shown<ClustersWindow>(), u"all-clusters"_s);
    }
};

QTEST_MAIN(tst_Navigation)
#include "tst_navigation.moc"
