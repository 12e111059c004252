// Single sign-on and the Authentication page, in the cluster that test_single_sign_on.py starts.
#include "shell/clusterswindow.h"
#include "shell/connectpanel.h"
#include "shellkit.h"

#include <QDesktopServices>
#include <QPlainTextEdit>
#include <QTabWidget>

using namespace mdash;
using namespace mdash::console;
using namespace mdash::console::shelltest;

class tst_SingleSignOn : public QObject
{
    Q_OBJECT

public Q_SLOTS:
    void openInBrowser(const QUrl &url)
    {
        m_opened = url;
        QTextStream(stdout) << "OPEN " << url.toEncoded() << Qt::endl;
    }

private Q_SLOTS:
    void initTestCase()
    {
        prepareApplication();
        for (const QString &scheme : {u"http"_s, u"https"_s})
            QDesktopServices::setUrlHandler(scheme, this, "openInBrowser");
    }

    void cleanupTestCase()
    {
        for (const QString &scheme : {u"http"_s, u"https"_s})
            QDesktopServices::unsetUrlHandler(scheme);
    }

    void theStartScreenSignsInThroughTheBrowser()
    {
        const QTemporaryDir folder;
        WindowManager windowManager({}, folder.path());
        QVERIFY(windowManager.start() == nullptr);
        auto &start = shown<ClustersWindow>();
        part<QLineEdit>(start, u"nodes"_s).setText(nodeUrl());
        part<QLineEdit>(start, u"authority"_s).setText(profile().caFile);
        saveScreenshots(start, u"sso-start"_s);
        press(start, u"Sign in with a browser (SSO)"_s);
        WAIT_TO_SEE(shown<MainWindow>(), u"olga"_s);
        QCOMPARE(m_opened.toString(QUrl::RemoveQuery), nodeUrl() + u"/user/console"_s);
        windowManager.signOut();
    }

    void anLdapUserSignsIn_orSeesWhyNot()
    {
        const Started console(profile(), {}, {});
        const ConnectionState &state = console.cluster->client().state();
        const ConnectPanel &panel = console.cluster->window().connectPanel();
        const auto signInAs = [&panel](const QString &login) {
            part<QLineEdit>(panel, [](const QLineEdit &each) {
                return each.isVisible() && each.echoMode() == QLineEdit::Normal;
            }).setText(login);
            enter(panel, u"secret"_s, u"password of %1"_s.arg(login));
        };
        QTRY_COMPARE_WITH_TIMEOUT(state.phase, Phase::SignInNeeded, timeoutMs);
        signInAs(u"bob"_s);
        WAIT_TO_SEE(panel, u"group"_s);
        signInAs(u"ann"_s);
        QTRY_COMPARE_WITH_TIMEOUT(state.phase, Phase::Online, timeoutMs);
        QCOMPARE(state.user, u"ann"_s);
    }

    void aDisabledPasswordFormIsExplained()
    {
        const Started console(profile());
        MainWindow &window = console.cluster->window();
        WAIT_TO_SEE(window, u"Password sign-in is disabled on this server."_s);
        saveScreenshots(window, u"sso-form-disabled"_s);
        press(window, u"Sign in with a browser (SSO)"_s);
        QCOMPARE(m_opened.path(), u"/user/console"_s);
    }

    void thePageTestsMethodsAndResolvesConflicts()
    {
        const Started console(profile(), u"authentication"_s);
        MainWindow &window = console.cluster->window();
        Page &page = *window.page(u"authentication"_s);
        WAIT_TO_SEE(page, u"Example ID|Enabled|"_s);
        page.showObject(u"generic_oauth"_s);
        WAIT_TO_SEE(page, u"node-3|Reachable|"_s);
        press(page, u"Test sign-in"_s);
        WAIT_TO_SEE(page, u": Editor (now: "_s);
        QVERIFY(part<QPlainTextEdit>(page, u"Data from the provider"_s).toPlainText().contains(u"olga@example.org"_s));
        saveScreenshots(window, u"sso-oauth"_s);

        page.showObject(u"ldap"_s);
        QVERIFY(!visibleText(page).contains(u"olga"_s));
        enter(page, u"test-login"_s, u"bob"_s);
        WAIT_TO_SEE(page, u"The sign-in would be refused."_s);
        press(page, u"Edit in browser"_s);
        QCOMPARE(m_opened.path(), u"/admin/authentication/ldap"_s);

        RowsView &conflicts = shownTable(page, u"Identity conflicts"_s);
        conflicts.sortByColumn(0, Qt::AscendingOrder);
        conflicts.setCurrentIndex(conflicts.rows().index(0, 0));
        press(page, u"Link to user…"_s);
        WAIT_TO_SEE(page, u"to the user kim?"_s);
        saveScreenshots(window, u"sso-ldap"_s);
        press(*conflicts.parentWidget()->findChild<Banner *>(), u"Link to user"_s);
        QTRY_COMPARE_WITH_TIMEOUT(conflicts.rows().rowCount(), 1, timeoutMs);
        conflicts.selectAll();
        press(page, u"Dismiss"_s);
        QTRY_COMPARE_WITH_TIMEOUT(conflicts.rows().rowCount(), 0, timeoutMs);

        window.visit({.page = u"users"_s, .object = u"kim"_s});
        WAIT_TO_SEE(window, u"OAuth|"_s);
        WAIT_TO_SEE(window, u"Managed by"_s);
        for (const QString &text : {u"Set password…"_s, u"Set role"_s}) {
            const auto isOffered = [&text](const QAction *each) { return each->text() == text && each->isEnabled(); };
            QVERIFY2(std::ranges::none_of(window.page(u"users"_s)->findChildren<QAction *>(), isOffered), qPrintable(text));
        }
        saveScreenshots(window, u"sso-users"_s);
        window.visit({.page = u"audit"_s});
        WAIT_TO_SEE(window, u"admin linked an external identity"_s);
        WAIT_TO_SEE(window, u"ole tried to sign in with "_s);
        saveScreenshots(window, u"sso-audit"_s);
    }

    void aMembershipThatTheNextSignInRemovesIsAWarning()
    {
        const Started console(profile(), u"users"_s);
        MainWindow &window = console.cluster->window();
        Page &page = *window.page(u"users"_s);
        page.showObject(u"olga"_s);
        WAIT_TO_SEE(page, u"Managed by"_s);
        auto &tabs = part<QTabWidget>(page, u"details"_s);
        for (int tab = 0; tab < tabs.count() && tabs.tabText(tabs.currentIndex()) != u"Organisations"_s; ++tab)
            tabs.setCurrentIndex(tab);
        press(page, u"Add…"_s);
        auto &organisations =
            part<QComboBox>(page, [](const QComboBox &each) { return each.isVisible() && each.accessibleName() == u"Organisation"_s; });
        QTRY_VERIFY(organisations.findText(u"Not mapped"_s) >= 0);
        organisations.setCurrentText(u"Not mapped"_s);
        press(page, u"Add to the organisation"_s);
        WAIT_TO_SEE(page, u"next sign-in removes this membership"_s);
        saveScreenshots(window, u"sso-membership"_s);
        QCOMPARE(part<Banner>(page, [](const Banner &each) { return visibleText(each).contains(u"next sign-in"_s); }).state(),
                 State::Warning);
    }

private:
    static Profile profile() { return {.name = u"site"_s, .nodes = {nodeUrl()}, .caFile = qEnvironmentVariable("MDASH_CA")}; }

    QUrl m_opened;
};

QTEST_MAIN(tst_SingleSignOn)
#include "tst_singlesignon.moc"
