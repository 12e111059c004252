// The window around the pages, by keyboard, against real nodes; test_shell.py starts them.
#include "client/wholefile.h"
#include "shell/clusterswindow.h"
#include "widgets/columnchoice.h"
#include "windowkit.h"

#include <QClipboard>
#include <QHeaderView>
#include <QJsonArray>
#include <QJsonDocument>
#include <QMenu>
#include <QPushButton>
#include <QTabBar>
#include <QTextEdit>
#include <QTreeWidget>

using namespace mdash;
using namespace mdash::console;

namespace {

constexpr int patienceMs = 20'000;
const QString marked = u"<b>x</b> & =y|z"_s; // test_shell.py has it in a setting and in names

void keys(QWidget &window, const char *sequence)
{
    window.activateWindow();
    if (!QTest::qWaitForWindowActive(&window))
        qFatal("the window does not get the keyboard");
    QTest::keySequence(&window, QKeySequence(QString::fromLatin1(sequence)));
}

/// Into the palette that is open; returns when Enter has closed it.
void answer(const QString &text, Qt::KeyboardModifiers modifiers = {})
{
    const QPointer palette = &shown<CommandPalette>();
    auto &field = part<QLineEdit>(*palette, [](const QLineEdit &) { return true; });
    field.setText(text);
    QTest::keyClick(&field, Qt::Key_Return, modifiers);
    if (!QTest::qWaitFor(
            [&palette] {
                const QWidget *still = palette;
                return !still || !still->isVisible();
            },
            patienceMs))
        qFatal("nothing was found for %s", qPrintable(text));
}

void run(MainWindow &window, const QString &typed, Qt::KeyboardModifiers modifiers = {})
{
    QCoreApplication::processEvents(); // the going of the palette before would close this one
    keys(window, "Ctrl+K");
    answer(typed, modifiers);
}

RowsView &shownTable(const QWidget &window, const QString &name = u"Settings of the cluster"_s)
{
    return part<RowsView>(window, [&name](const RowsView &each) { return each.isVisible() && each.accessibleName() == name; });
}

/// The same folder in a further run.
MainWindow &restart(std::optional<Desk> &desk, const QTemporaryDir &folder, Command command)
{
    desk->signOut();
    command.credentials = {.user = u"admin"_s, .secret = Secret(password.toUtf8())};
    OpenCluster *cluster = desk.emplace(command, folder.path()).start().value_or(nullptr);
    if (!cluster)
        qFatal("the profile was not opened");
    return cluster->window();
}

} // namespace

class tst_Shell : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { prepareApplication(); }

    void addressesAreReadAsTheyAreWritten()
    {
        const QStringList pages{u"users"_s, u"alerting/ha"_s};
        const PageAddress odd{u"Prod EU/ü?"_s, u"alerting/ha"_s, u"a&b=c#d"_s, u"role:admin \"a+b\" 100%"_s};
        QCOMPARE(parsePageAddress(odd.text(), pages).value_or(PageAddress()), odd);
        QCOMPARE(parsePageAddress(u" MDASH://lab/users/?new=1#x"_s, pages).value_or(PageAddress()), (PageAddress{u"lab"_s, u"users"_s}));
        for (const QString &wrong : {u"mdash:lab"_s, u"mdash:///users"_s, u"mdash://lab/nowhere"_s, u"mdash://"_s + QString(5'000, u'a')})
            QVERIFY2(!parsePageAddress(wrong, pages), qPrintable(wrong));
    }

    void copiedRowsAreNoFormulaAndNoMarkup()
    {
        const std::vector<Column> columns{{u"name"_s, u"Name"_s}, {u"n"_s, u"N"_s, true}};
        QCOMPARE(rowsText(RowsFormat::Tsv, columns, {{u"=1+1\tx"_s, u"-2.5"_s}, {u"-a"_s, u"+2"_s}}), u"Name\tN\n'=1+1 x\t-2.5\n'-a\t+2"_s);
        QCOMPARE(rowsText(RowsFormat::Markdown, columns, {{u"<b>|\n*"_s, u"1"_s}}),
                 u"| Name | N |\n| --- | ---: |\n| \\<b\\>\\| \\* | 1 |"_s);
    }

    void aFilterOverManyRowsTellsWhenItTakesTheSelection()
    {
        KeyedModel model({{u"name"_s, u"Name"_s}});
        std::vector<Row> rows;
        for (int number = 0; number < 600; ++number)
            rows.push_back({QString::number(number), {{QString::number(number), number}}});
        model.setRows(rows);
        RowsView view(model);
        QVERIFY(view.selectKey(u"577"_s));
        int moves = 0;
        connect(&view, &RowsView::selectionMoved, this, [&moves] { ++moves; });

        view.rows().setFilter(u"77"_s);
        QCOMPARE(std::pair(view.selectedKeys(), moves), std::pair(QStringList{u"577"_s}, 0));
        view.rows().setFilter(u"78"_s);
        QCOMPARE(std::pair(view.selectedKeys(), moves), std::pair(QStringList(), 1));
    }

    void placesTabsAndSearch()
    {
        const Started console({.name = u"lab 1"_s, .colour = u"green"_s, .nodes = {nodeUrl()}});
        MainWindow &window = console.cluster->window();
        WAIT_TO_SEE(window, u"1 of 1 up"_s);
        const PageAddress setting{u"lab 1"_s, u"settings"_s, u"smtp.from_name"_s, u"section:smtp"_s};

        run(window, setting.text());
        const QAbstractItemModelTester tester(shownTable(window).model());
        QTRY_COMPARE_WITH_TIMEOUT(shownTable(window).selectedKeys(), QStringList{setting.object}, patienceMs);
        keys(window, "Ctrl+Shift+L");
        QCOMPARE(QApplication::clipboard()->text(), u"mdash://lab%201/settings?object=smtp.from_name&filter=section%3Asmtp"_s);

        keys(window, "Ctrl+T");
        RowsView &inTab = shownTable(window);
        QVERIFY(!window.page(u"settings"_s)->isAncestorOf(&inTab));
        QTRY_COMPARE_WITH_TIMEOUT(inTab.selectedKeys(), QStringList{setting.object}, patienceMs);
        inTab.setFocus();
        QTest::keyClick(&inTab, Qt::Key_Space);
        QVERIFY(part<QTextEdit>(window, u"Inspector"_s).toPlainText().contains(marked));
        press(window, u"Copy all of it"_s);
        QVERIFY(QApplication::clipboard()->text().contains(u"Value: "_s + marked));
        run(window, u">copy as json"_s);
        QCOMPARE(QJsonDocument::fromJson(QApplication::clipboard()->text().toUtf8())[0][u"value"].toString(), marked);
        savePictures(window, u"tabs"_s);
        keys(window, "Ctrl+W");
        QVERIFY(!inTab.isVisible());
        keys(window, "Ctrl+Shift+T");
        QVERIFY(inTab.isVisible());
        keys(window, "Ctrl+Tab");
        QVERIFY(window.page(u"settings"_s)->isVisible());

        run(window, u"#marked"_s, Qt::ControlModifier);
        QCOMPARE(window.address(), (PageAddress{u"lab 1"_s, u"dashboards"_s, u"marked"_s}));
        QCOMPARE(part<QTabBar>(window, u"Tabs"_s).count(), 3);
        keys(window, "Ctrl+1");
        run(window, u"@ki"_s);
        QCOMPARE(window.address(), (PageAddress{u"lab 1"_s, u"users"_s, u"kim"_s}));
        run(window, u"!node-a"_s);
        QCOMPARE(window.address().object, u"node-a"_s);
        keys(window, "Alt+Left");
        QCOMPARE(window.address().page, u"users"_s);
        keys(window, "Alt+Right");
        QCOMPARE(window.address().object, u"node-a"_s);

        run(window, u"mdash://lab%201/audit?object=dashboard/marked"_s);
        QTRY_COMPARE_WITH_TIMEOUT(shownTable(window, u"Audit log"_s).model()->rowCount(), 1, patienceMs);
        keys(window, "F1");
        WAIT_TO_SEE(window, u"Close tab|Ctrl+W|"_s);
        savePictures(window, u"keys"_s);
        keys(window, "Ctrl+K");
        savePictures(shown<CommandPalette>(), u"palette"_s);
        shown<CommandPalette>().close();

        for (const Page *page : window.shelf().pages()) { // keys that two actions have do nothing
            for (const QAction *own : page->findChildren<QAction *>())
                QVERIFY2(own->shortcut().isEmpty() || std::ranges::count(window.actions(), own->shortcut(), &QAction::shortcut) == 0,
                         qPrintable(own->text()));
        }
    }

    void whatWasChosenSurvivesARestart()
    {
        Started console({.name = u"lab"_s, .nodes = {nodeUrl()}}, u"settings"_s);
        MainWindow &window = console.cluster->window();
        WAIT_TO_SEE(window, u"from_name|"_s);
        const int usualHeight = shownTable(window).sizeHintForRow(0);
        const qreal usualSize = QApplication::font().pointSizeF();
        QMenu columns;
        shownTable(window).columnChoice().offerIn(columns);
        columns.actions().at(3)->trigger();
        shownTable(window).sortByColumn(1, Qt::DescendingOrder);
        QHeaderView &header = *shownTable(window).header();
        const QPoint edge(header.sectionSize(0) - 1, 5);
        QTest::mousePress(header.viewport(), Qt::LeftButton, {}, edge);
        QTest::mouseMove(header.viewport(), edge + QPoint(40, 0));
        QTest::mouseRelease(header.viewport(), Qt::LeftButton, {}, edge + QPoint(40, 0));
        keys(window, "Ctrl+I");
        run(window, u"mdash://lab/settings?filter=smtp"_s);
        for (const QString &typed : {u"compact"_s, u"zone: utc"_s, u"interval: 30"_s, u"save the layout"_s})
            run(window, typed);
        answer(marked);
        QVERIFY(shownTable(window).sizeHintForRow(0) < usualHeight);
        keys(window, "Ctrl++");
        run(window, u"audit"_s, Qt::ControlModifier);
        window.close();

        MainWindow &next = restart(console.desk, console.folder, {.profile = u"lab"_s, .page = u"settings"_s});
        QCOMPARE(next.shelf().pages().size(), 1);
        WAIT_TO_SEE(next, u"from_name|"_s);
        const auto arrangement = [&next] {
            const RowsView &view = shownTable(next);
            return std::tuple(view.isColumnHidden(3), view.header()->sortIndicatorSection(), next.address().filter,
                              part<QTextEdit>(next, u"Inspector"_s).isVisible());
        };
        QCOMPARE(arrangement(), std::tuple(true, 1, u"smtp"_s, true));
        QCOMPARE(shownTable(next).columnWidth(0), edge.x() + 41);
        QCOMPARE(part<QTabBar>(next, u"Tabs"_s).tabText(1), u"Audit log"_s);
        QCOMPARE(next.clock().interval().count(), 30);
        QVERIFY(seenIn(next).split(u'\n').contains(u"UTC"_s) && QApplication::font().pointSizeF() > usualSize);
        run(next, u"reset the layout"_s);
        QCOMPARE(arrangement(), std::tuple(false, 0, QString(), false));
        run(next, u"take a layout"_s);
        answer(u"<b>"_s);
        QCOMPARE(arrangement(), std::tuple(true, 1, u"smtp"_s, true));
        keys(next, "Ctrl+0");
        QCOMPARE(QApplication::font().pointSizeF(), usualSize);
        next.close();

        const QString file = console.folder.filePath(u"layouts.json"_s);
        QVERIFY(writeWhole(file, readSmall(file).value_or(QByteArray()).replace("\"version\": 1", "\"version\": 2").toStdString()));
        QCOMPARE(restart(console.desk, console.folder, {.profile = u"lab"_s, .page = u"settings"_s}).address().filter, QString());
    }

    void keysAreChanged_andTheKeychainIsChecked()
    {
        const Started console({.name = u"lab"_s, .nodes = {nodeUrl()}}, u"settings"_s);
        MainWindow &window = console.cluster->window();
        WAIT_TO_SEE(window, u"from_name|"_s);
        auto &tabs = part<QTabWidget>(*window.page(u"settings"_s), [](const QTabWidget &) { return true; });
        tabs.setCurrentIndex(1);
        press(window, u"Check the keychain"_s);
        WAIT_TO_SEE(window, u"None found"_s);
        savePictures(window, u"preferences"_s);

        tabs.setCurrentIndex(2);
        const QAbstractItemModelTester tester(shownTable(window, u"Shortcuts"_s).model());
        QVERIFY(shownTable(window, u"Shortcuts"_s).selectKey(u"jobs"_s));
        const std::pair<const char *, QString> tries[] = {
            {"Ctrl+T", u"is taken by"_s}, {"J", u"needed for typing"_s}, {"F7", u"Jobs|F7|"_s}};
        for (const auto &[sequence, seen] : tries) {
            press(window, u"Change the keys…"_s);
            QTest::keySequence(&shownTable(window, u"Shortcuts"_s), QKeySequence(QString::fromLatin1(sequence)));
            WAIT_TO_SEE(window, seen);
        }
        savePictures(window, u"shortcuts"_s);
        keys(window, "F7");
        QVERIFY(part<RowsView>(window, u"What was ordered"_s).isVisible());
        QCOMPARE(Preferences(console.folder.path()).keys(u"jobs"_s), QKeySequence(Qt::Key_F7));

        bool isCancelled = false;
        console.cluster->jobs().start(marked, [&isCancelled] { isCancelled = true; });
        run(window, u"cancel the job"_s);
        QVERIFY(isCancelled);
        WAIT_TO_SEE(window, u"|Cancelled|"_s);
    }

    void aReadOnlyWindowKeepsWhatWritesGrey_andAsksForBadges()
    {
        struct Writing final : Page
        {
            explicit Writing(const QString &id) : Page({id, id, {}, {}}) {}
            void refresh() override {}
            void refreshBadge() override { Q_EMIT badgeChanged({u"7"_s}); }
            QAction *action = changesCluster(new QAction(this));
            QPushButton *button = changesCluster(new QPushButton(this));
        };
        const Started console({.name = u"lab"_s, .nodes = {nodeUrl()}});
        ClusterClient &client = console.cluster->client();
        ClusterNews news(client);
        Preferences preferences(console.folder.path());
        for (const auto policy : {WriteGuard::Policy::Free, WriteGuard::Policy::Never}) {
            ClusterClient unused;
            WriteGuard guard(unused, policy);
            MainWindow window({}, client, guard, news, console.cluster->jobs(), preferences,
                              {{u"a"_s, u"b"_s}, [](const QString &id) { return new Writing(id); }, {}});
            window.go({});
            window.show();
            const auto &navigation = part<QTreeWidget>(window, u"Pages"_s);
            QTRY_COMPARE_WITH_TIMEOUT(navigation.findItems(u"7"_s, Qt::MatchExactly, 1).size(), 1, patienceMs);
            auto &page = *static_cast<Writing *>(window.page(u"b"_s));
            page.action->setEnabled(true);
            page.button->setEnabled(true);
            page.button->setToolTip(u"its own"_s);
            const bool isFree = policy == WriteGuard::Policy::Free;
            QCOMPARE(std::pair(page.action->isEnabled(), page.button->isEnabled()), std::pair(isFree, isFree));
            QCOMPARE(page.action->toolTip().contains(u"read-only"_s) && page.button->toolTip().contains(u"read-only"_s), !isFree);
        }
    }

    void anAddressOpensNeitherProductionNorAHost()
    {
        const QTemporaryDir folder;
        QVERIFY(ProfileStore(folder.path()).put({.name = u"Prod"_s, .environment = Environment::Production, .nodes = {nodeUrl()}}));
        QVERIFY(ProfileStore(folder.path()).put({.name = u"lab"_s, .nodes = {nodeUrl()}}));
        std::optional<Desk> desk;
        const std::pair<QString, QString> refused[] = {{QUrl(nodeUrl()).authority(), u"The profile is"_s}, {u"prod"_s, u"is production"_s}};
        for (const auto &[name, sentence] : refused) {
            QVERIFY(desk.emplace(Command{.address = PageAddress{name, u"audit"_s}}, folder.path()).start() == nullptr);
            WAIT_TO_SEE(shown<ClustersWindow>(), sentence);
        }

        MainWindow &lab = restart(desk, folder, {.address = PageAddress{u"LAB"_s, u"users"_s}});
        QCOMPARE(lab.address(), (PageAddress{u"lab"_s, u"users"_s}));
        const auto windows = [] {
            return std::ranges::count_if(QApplication::topLevelWidgets(), [](QWidget *each) { return qobject_cast<MainWindow *>(each); });
        };
        run(lab, u"mdash://Prod/audit"_s);
        WAIT_TO_SEE(lab, u"is production"_s);
        QCOMPARE(windows(), 1);

        run(lab, u"Prod"_s);
        QTRY_COMPARE(lab.clock().interval().count(), 30);
        lab.hide();
        QCOMPARE(shown<MainWindow>().address(), (PageAddress{u"Prod"_s, u"audit"_s}));
        desk->signOut();
    }

    void settingsAreComparedBetweenNodes()
    {
        const Started console({.name = u"lab"_s, .nodes = {nodeUrl()}});
        MainWindow &window = console.cluster->window();
        window.visit({.page = u"settings"_s, .object = u"smtp.from_name"_s, .filter = u"others:differs"_s});
        WAIT_TO_SEE(window, u"|Differs. node-2: Second|"_s);
        savePictures(window, u"settings"_s);

        QVERIFY(writeWhole(qEnvironmentVariable("MDASH_KILL"), "now"));

        QTRY_VERIFY2_WITH_TIMEOUT(seenIn(window).contains(u"from_name|Second|"_s), qPrintable(seenIn(window)), patienceMs);
        QCOMPARE(shownTable(window).selectedKeys(), QStringList{u"smtp.from_name"_s});
    }
};

QTEST_MAIN(tst_Shell)
#include "tst_shell.moc"
