// Unsaved changes, read-only windows and confirmations in production.
#include "shellkit.h"

#include <QPushButton>
#include <QStatusBar>
#include <QTreeWidget>

using namespace mdash;
using namespace mdash::console;
using namespace mdash::console::shelltest;

class tst_Safeguards : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { prepareApplication(); }

    void closingWarnsAboutUnsavedChanges_andJobsOpenOnlyForFailures()
    {
        const Started console({.name = u"lab"_s, .nodes = {nodeUrl()}});
        ClusterStatusFeed statusFeed(console.cluster->client());
        Preferences preferences(console.folder.path());
        Jobs jobs;
        MainWindow window({}, console.cluster->client(), console.cluster->guard(), statusFeed, jobs, preferences,
                          {{u"Rules"_s}, [](const QString &id) { return new FakePage(id); }, {}});
        window.go({});
        window.show();
        jobs.finish(jobs.start(u"Disable kim"_s));
        QVERIFY(!part<RowsView>(window, u"Jobs"_s).isVisible());
        QCOMPARE(window.statusBar()->currentMessage(), QString()); // the page shows the result
        jobs.fail(jobs.start(u"Enable kim"_s), {ErrorCode::Conflict, u"No."_s});
        WAIT_TO_SEE(window, u"<b>Failed: Enable kim.</b> No."_s);
        press(window, u"Show jobs"_s);
        QVERIFY(part<RowsView>(window, u"Jobs"_s).isVisible());

        static_cast<FakePage *>(window.page(u"Rules"_s))->unsaved = {u"Draft of Disk full"_s};
        jobs.start(u"Export"_s);
        for (const QString &choice : {u"Cancel"_s, u"Discard and close"_s}) {
            QString requested;
            QTimer::singleShot(0, this, [&] {
                requested = visibleText(shown<QDialog>());
                saveScreenshots(shown<QDialog>(), u"unsaved"_s);
                press(shown<QDialog>(), choice);
            });
            window.close();
            QVERIFY2(requested.contains(u"Rules: Draft of Disk full"_s) && requested.contains(u"Still running: Export"_s),
                     qPrintable(requested));
            QCOMPARE(window.isVisible(), choice == u"Cancel"_s);
        }
    }

    void aReadOnlyWindowDisablesWriteActions_andFetchesBadges()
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
        ClusterStatusFeed statusFeed(client);
        Preferences preferences(console.folder.path());
        for (const auto policy : {WriteGuard::Policy::Unrestricted, WriteGuard::Policy::Never}) {
            ClusterClient unused;
            WriteGuard guard(unused, policy);
            MainWindow window({}, client, guard, statusFeed, console.cluster->jobs(), preferences,
                              {{u"a"_s, u"b"_s}, [](const QString &id) { return new Writing(id); }, {}});
            window.go({});
            window.show();
            const auto &navigation = part<QTreeWidget>(window, u"Pages"_s);
            QTRY_COMPARE_WITH_TIMEOUT(navigation.findItems(u"7"_s, Qt::MatchExactly, 1).size(), 1, timeoutMs);
            auto &page = *static_cast<Writing *>(window.page(u"b"_s));
            page.action->setEnabled(true);
            page.button->setEnabled(true);
            page.button->setToolTip(u"its own"_s);
            const bool isFree = policy == WriteGuard::Policy::Unrestricted;
            QCOMPARE(std::pair(page.action->isEnabled(), page.button->isEnabled()), std::pair(isFree, isFree));
            QCOMPARE(page.action->toolTip().contains(u"read-only"_s) && page.button->toolTip().contains(u"read-only"_s), !isFree);
        }
    }

    void deletingInProductionRequiresTypingTheName()
    {
        const QTemporaryDir folder;
        Preferences preferences(folder.path());
        ClusterClient client;
        ClusterStatusFeed statusFeed(client);
        WriteGuard guard(client, WriteGuard::Policy::Unrestricted);
        Jobs jobs;
        for (const Environment environment : {Environment::Test, Environment::Production}) {
            MainWindow window({.environment = environment}, client, guard, statusFeed, jobs, preferences,
                              {{u"a"_s}, [](const QString &id) { return new FakePage(id); }, {}});
            Banner &banner = *static_cast<FakePage *>(window.page(u"a"_s))->prompt;
            int actions = 0;
            connect(&banner, &Banner::actionTriggered, this, [&actions] { ++actions; });
            const auto fetch = [&banner](const QString &name) {
                banner.confirmDestructive(u"Delete?"_s, u"2 use it."_s, u"Delete"_s, name);
            };

            fetch(marked);
            auto &actionButton = part<QPushButton>(banner, [](const QPushButton &each) { return each.text() == u"Delete"; });
            actionButton.click();
            QCOMPARE(actions, environment == Environment::Production ? 0 : 1);
            if (environment != Environment::Production)
                continue;
            const QString field = u"Name to confirm"_s;
            enter(banner, field, marked.left(5));
            fetch(marked); // as a refresh would
            QCOMPARE(std::pair(part<QLineEdit>(banner, field).text(), actions), std::pair(marked.left(5), 0));
            enter(banner, field, marked);
            QCOMPARE(actions, 1);
            banner.clear();
            fetch(marked);
            QVERIFY(!actionButton.isEnabled());
            part<QLineEdit>(banner, field).setText(marked);
            fetch(u"another"_s);
            QVERIFY(!actionButton.isEnabled());
            banner.showMessage(State::Info, {}, u"Deleted."_s, u"Undo"_s);
            QVERIFY(!actionButton.isVisible());
        }
    }
};

QTEST_MAIN(tst_Safeguards)
#include "tst_safeguards.moc"
