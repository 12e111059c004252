// The console's windows, driven as by a user, against real nodes. test_windows.py passes their addresses and checks what they stored.
#include "client/fileio.h"
#include "pages/audit/auditlogpage.h"
#include "shell/clusterswindow.h"
#include "shell/connectpanel.h"
#include "widgets/banner.h"
#include "windowkit.h"

using namespace mdash;
using namespace mdash::console;

class tst_Windows : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { prepareApplication(); }

    void aProfileIsTestedAndOpened_withoutAKeychain()
    {
        const QTemporaryDir folder;
        WindowManager windowManager({}, folder.path());
        QVERIFY(windowManager.start() == nullptr);
        auto &list = shown<ClustersWindow>();
        const QAbstractItemModelTester profiles(part<RowsView>(list, u"Clusters"_s).model());
        const QAbstractItemModelTester steps(part<RowsView>(list, u"Test steps"_s).model());
        part<QLineEdit>(list, u"name"_s).setText(u"<b>prod</b> & eu"_s);
        part<QComboBox>(list, u"environment"_s).setCurrentText(u"Production"_s);
        part<QLineEdit>(list, u"nodes"_s).setText(qEnvironmentVariable("MDASH_NOBODY") + u' ' + nodeUrl());
        part<QLineEdit>(list, u"user"_s).setText(u"admin"_s);
        part<QLineEdit>(list, u"secret"_s).setText(password);
        part<QAbstractButton>(list, u"keeps"_s).click();
        press(list, u"Save"_s);
        press(list, u"Test"_s);
        WAIT_TO_SEE(list, u"Connection failed."_s);
        WAIT_TO_SEE(list, u"|Server administrator.|"_s);
        saveScreenshots(list, u"clusters"_s);

        press(list, u"Connect"_s);
        WAIT_TO_SEE(shown<MainWindow>(), u"The keychain is missing or locked"_s);
        saveScreenshots(shown<MainWindow>(), u"no-keychain"_s);
        shown<MainWindow>().close();
        list.show();
        press(list, u"Connect"_s);
        WAIT_TO_SEE(shown<MainWindow>(), u"1 of 1 up"_s);
        windowManager.signOut();

        QVERIFY(!readSmallFile(folder.filePath(u"profiles.json"_s)).value_or(password.toUtf8()).contains(password.toUtf8()));
        QVERIFY(WindowManager({}, folder.path()).start() == nullptr);
    }

    void anExpiredSessionPromptsInTheWindow()
    {
        const Started console({.name = u"lab"_s, .nodes = {nodeUrl()}}, u"users"_s, {});
        MainWindow &window = console.cluster->window();
        enter(window.connectPanel(), u"secret"_s, password);
        WAIT_TO_SEE(window, u"kim|"_s);

        console.cluster->client().send(ApiCall::submit("POST", u"/api/login/console/logout"_s), this,
                                       [&window](const Result<ApiResponse> &) { window.page(u"users"_s)->refresh(); });

        WAIT_TO_SEE(window, u"The session has ended."_s);
        QVERIFY(visibleText(window).contains(u"kim|"_s));
        saveScreenshots(window, u"session-ended"_s);
        enter(window.connectPanel(), u"secret"_s, password);
        QTRY_COMPARE(console.cluster->client().state().phase, Phase::Online);
    }

    void productionRequiresAReason()
    {
        const Started console({.name = u"prod-eu"_s, .environment = Environment::Production, .nodes = {nodeUrl()}}, u"users"_s);
        MainWindow &window = console.cluster->window();
        WAIT_TO_SEE(window, u"kim|"_s);
        auto &users = part<RowsView>(window, u"Users"_s);
        users.setCurrentIndex(users.rows().index(1, 0));

        press(window, u"Disable"_s);
        WAIT_TO_SEE(window, u"has not been applied yet: kim: Disable."_s);
        saveScreenshots(window, u"production-asks"_s);
        press(window, u"Cancel"_s);
        WAIT_TO_SEE(window, u"Nothing was changed"_s);
        press(window, u"Disable"_s);
        WAIT_TO_SEE(window, u"Your change has not been applied yet"_s);
        console.cluster->jobs().cancel(console.cluster->jobs().all().back().number);
        WAIT_TO_SEE(window, u"Nothing was changed"_s);
        QVERIFY(!visibleText(window).contains(u"Your change has not been applied yet"_s));
        press(window, u"Disable"_s);
        enter(window, u"reason"_s, u"Ticket <b>4711</b>"_s);

        WAIT_TO_SEE(window, u"|Disabled|"_s);
        saveScreenshots(window, u"production-open"_s);
        press(window, u"Disable write access"_s);
        QVERIFY(!console.cluster->guard().isOpen());
    }

    void theNodesEnforceTheProductionGuard()
    {
        const Started console({.name = u"prod-eu"_s, .environment = Environment::Production, .nodes = {nodeUrl()}});
        WAIT_TO_SEE(console.cluster->window(), u"1 of 1 up"_s);
        std::optional<Result<ApiResponse>> response;

        const ApiCall pastTheGuard{.path = u"/api/folders"_s, .method = "POST", .body = R"({"title":"No"})"};
        console.cluster->client().send(pastTheGuard, this, [&response](const Result<ApiResponse> &received) { response = received; });

        QTRY_VERIFY(response);
        QVERIFY(!*response && !console.cluster->guard().isAlone());
        QCOMPARE(response->error().messageId, u"session.readOnly"_s);
    }

    void aRenewedCertificateIsComparedAndAccepted()
    {
        const Started console({.name = u"lab"_s, .colour = u"blue"_s, .nodes = {nodeUrl()}});
        MainWindow &window = console.cluster->window();
        WAIT_TO_SEE(window, u"Certificate not trusted."_s);
        press(window, u"Trust certificate"_s);
        WAIT_TO_SEE(window, u"1 of 1 up"_s);

        QVERIFY(writeAtomically(qEnvironmentVariable("MDASH_RENEW"), "now"));

        WAIT_TO_SEE(window, u"Certificate changed."_s);
        QVERIFY2(visibleText(window).contains(u"Issued to: test server (as before)"_s), qPrintable(visibleText(window)));
        saveScreenshots(window, u"certificate"_s);
        press(window, u"Trust certificate"_s);
        QTRY_COMPARE(console.cluster->client().state().phase, Phase::Online);
    }

    void theAuditLogIsPagedFilteredAndExported()
    {
        const Started console({.name = u"lab"_s, .colour = u"green"_s, .nodes = {nodeUrl()}}, u"audit"_s);
        MainWindow &window = console.cluster->window();
        auto &page = part<AuditLogPage>(window, [](const AuditLogPage &) { return true; });
        auto &events = part<RowsView>(page, u"Audit log"_s);
        QTRY_COMPARE_WITH_TIMEOUT(events.model()->rowCount(), 100, hangLimit);
        press(page, u"Load older events"_s);
        QTRY_VERIFY(events.model()->rowCount() > 100);
        saveScreenshots(window, u"audit"_s);

        enter(page, u"from"_s, u"yesterday"_s);
        WAIT_TO_SEE(page, u"expected 2026-12-24"_s);
        part<QLineEdit>(page, u"from"_s).clear();
        enter(page, u"search"_s, u"admin many"_s);
        WAIT_TO_SEE(page, u"|admin created the token many for the service account many|"_s);
        enter(page, u"search"_s, u"<I>new"_s);
        WAIT_TO_SEE(page, u"|admin renamed the folder Old to <i>New</i>|"_s);
        WAIT_TO_SEE(page, u"title|Old|<i>New</i>|"_s);
        press(page, u"Object history"_s);
        QTRY_COMPARE(events.model()->rowCount(), 2);
        saveScreenshots(window, u"audit-object"_s);

        const QString file = console.folder.filePath(u"audit.csv"_s);
        page.exportTo(file, u"csv"_s);
        QTRY_VERIFY(QFile::exists(file));
        QCOMPARE(readSmallFile(file).value_or(QByteArray()).count("/api/folders"), 2);
    }
};

QTEST_MAIN(tst_Windows)
#include "tst_windows.moc"
