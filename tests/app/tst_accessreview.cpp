// Onboarding, "Who can see this?", deletion questions and offboarding. test_access_review.py seeds the node and checks the results.
#include "client/fileio.h"
#include "keyboardreach.h"
#include "pages/access/userspage.h"
#include "pages/dashboards/audiencepane.h"
#include "windowkit.h"

#include <QCheckBox>

using namespace mdash;
using namespace mdash::console;

namespace {

struct Review
{
    explicit Review(const QString &id) : console({.name = u"lab"_s, .nodes = {nodeUrl()}}, id), page(*window.page(id))
    {
        window.resize(1280, 720);
        window.activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(&window));
        QTRY_COMPARE_WITH_TIMEOUT(page.progress(), Page::Progress::Ready, 60'000);
    }

    template<class Part>
    [[nodiscard]] Part &visible(const QString &name = {}) const
    {
        return part<Part>(page,
                          [&name](const Part &each) { return each.isVisible() && (name.isEmpty() || each.accessibleName() == name); });
    }
    void importFile(const QByteArray &bytes) const
    {
        const QString file = console.folder.filePath(u"staff.csv"_s);
        QVERIFY(writeAtomically(file, bytes.toStdString()));
        dynamic_cast<UsersPage &>(page).importFrom(file);
    }
    void selectContent(const QString &key) const { QTRY_VERIFY_WITH_TIMEOUT(visible<RowsView>(u"Dashboards"_s).selectKey(key), hangLimit); }
    void openTab(const QString &title) const
    {
        for (QTabBar *bar : page.findChildren<QTabBar *>()) {
            for (int tab = 0; bar->isVisible() && tab < bar->count(); ++tab) {
                if (bar->tabText(tab) == title)
                    bar->setCurrentIndex(tab);
            }
        }
    }

    Started console;
    MainWindow &window = console.cluster->window();
    Page &page;
};

void filterByKeyboard(RowsView &view, const QString &text)
{
    view.setFocus();
    QTest::keyClick(&view, Qt::Key_F, Qt::ControlModifier);
    QTest::keyClicks(QApplication::focusWidget(), text);
}

} // namespace

class tst_AccessReview : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { prepareApplication(); }

    void columnsAreMappedAndUsersInvited()
    {
        const Review on(u"users"_s);
        const QByteArray file =
            u"Kürzel;First name;Last name;Contact;Role;Department;Phone\r\nana;Ana;López;ana@example.org;Editor;Finance;1\r\n"
            "ole;Ole;Berg;ole@example.org;Viewer;;2\r\nkiosk;;Lobby;;Viewer;;3\r\n"_s.toUtf8();
        on.importFile(file + "other;;;leaver@example.org;;;\r\n");
        WAIT_TO_SEE(on.page, u"Choose the column with the login or the e-mail address."_s);
        on.visible<QComboBox>(u"Column for Login"_s).setCurrentText(u"Kürzel"_s);
        on.visible<QComboBox>(u"Column for E-mail"_s).setCurrentText(u"Contact"_s);
        on.visible<QComboBox>(u"Column for Teams"_s).setCurrentText(u"Department"_s);
        WAIT_TO_SEE(on.page, u"Line 5: leaver@example.org is the address of the user leaver."_s);
        saveScreenshots(on.window, u"onboarding-problem"_s);
        press(on.page, u"Import users"_s);
        QVERIFY(on.console.cluster->jobs().all().empty());

        on.importFile(file);
        WAIT_TO_SEE(on.page, u"New: 3. Changed: 0. Invitations to send: 2.</b> Users without an invitation: 1."_s);
        WAIT_TO_SEE(on.page, u"2|ana|Ana López|ana@example.org|Editor|Finance|Add user|By e-mail|"_s);
        QCOMPARE(keyboardFaultsFrom(on.visible<RowsView>()).join(u"; "_s), QString());
        saveScreenshots(on.window, u"onboarding"_s);
        press(on.page, u"Import users"_s);
        WAIT_TO_SEE(on.page, u"3 changes were applied."_s);

        on.importFile(file);
        WAIT_TO_SEE(on.page, u"New: 0. Changed: 0. Invitations to send: 0."_s);
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Escape);
        WAIT_TO_SEE(on.page, u"ana|Ana López|ana@example.org|Editor|Active|Finance|"_s);
    }

    void anOrganisationAdminInvitesFromAFile()
    {
        const Review on(u"users"_s);
        on.console.cluster->client().signIn({.user = u"successor"_s, .secret = Secret(password.toUtf8())});
        const auto &add = part<QAction>(on.page, [](const QAction &each) { return each.text() == u"Add user…"_s; });
        QTRY_VERIFY_WITH_TIMEOUT(!add.isEnabled(), hangLimit);
        on.importFile("guest@example.org\nole@example.org\n");
        WAIT_TO_SEE(on.page, u"Users in the file: 2. New: 1. Changed: 0. Invitations to send: 1."_s);
        press(on.page, u"Import users"_s);
        WAIT_TO_SEE(on.page, u"Your change to guest@example.org was applied."_s);
        on.importFile("Guest@example.org\n");
        WAIT_TO_SEE(on.page, u"|No change|Already invited|"_s);
    }

    void deletionQuestionsNameWhatBreaks()
    {
        const Review on(u"dashboards"_s);
        on.selectContent(u"folder/salaries"_s);
        press(on.page, u"Delete…"_s);
        WAIT_TO_SEE(on.page, u": Board pack."_s);
        saveScreenshots(on.window, u"delete-folder"_s);
        on.selectContent(u"folder/shared"_s);
        press(on.page, u"Delete…"_s);
        WAIT_TO_SEE(on.page, u"You cannot delete Shared."_s);
        WAIT_TO_SEE(on.page, u"Costs"_s);
        saveScreenshots(on.window, u"delete-refused"_s);

        on.window.visit({.page = u"users"_s, .object = u"leaver"_s});
        WAIT_TO_SEE(on.window, u"leaver@example.org|"_s);
        press(on.window, u"Delete…"_s);
        for (const QString &name : {u"Board pack"_s, u"nightly"_s, u"Payroll"_s})
            WAIT_TO_SEE(on.window, name);
        saveScreenshots(on.window, u"delete-user"_s);

        on.window.visit({.page = u"users"_s, .object = u"admin"_s});
        for (const QString &action : {u"Delete…"_s, u"Retry"_s}) {
            press(on.window, action);
            WAIT_TO_SEE(on.window, u"admin|Delete user|The server would refuse this."_s);
        }
        QVERIFY(on.console.cluster->jobs().all().empty());
    }

    void theAudienceIsListedFilteredAndSaved()
    {
        const Review on(u"dashboards"_s);
        on.selectContent(u"folder/salaries"_s);
        WAIT_TO_SEE(on.page, u"Team Finance|Edit|"_s);
        on.openTab(u"Who can see this?"_s);
        for (const QString &row : {u"leaver|User|Edit|"_s, u"successor|User|Admin|"_s, u"|Service account|Admin|"_s, u"|Public link|"_s,
                                   u"board@example.org|Report recipient|"_s})
            WAIT_TO_SEE(on.page, row);
        auto &view = on.visible<RowsView>(u"Who can see this?"_s);
        QCOMPARE(keyboardFaultsFrom(view).join(u"; "_s), QString());
        view.setCurrentIndex(view.model()->index(view.model()->rowCount() - 2, 0));
        saveScreenshots(on.window, u"audience"_s);
        filterByKeyboard(view, u"reason:finance leaver"_s);
        QTRY_COMPARE_WITH_TIMEOUT(view.model()->rowCount(), 1, hangLimit);
        on.visible<AudiencePane>().exportTo(qEnvironmentVariable("MDASH_FILE"));
        WAIT_TO_SEE(on.page, u"The whole list was saved"_s);
    }

    void aLongAudienceIsListedWhole()
    {
        const Review on(u"dashboards"_s);
        on.page.showObject(u"pay"_s);
        WAIT_TO_SEE(on.page, u"Version 1"_s);
        on.openTab(u"Permissions"_s);
        on.openTab(u"Who can see this?"_s);
        auto &view = on.visible<RowsView>(u"Who can see this?"_s);
        WAIT_TO_SEE(on.page, u" with the same reason|"_s);
        QVERIFY(view.model()->rowCount() < 20);
        saveScreenshots(on.window, u"audience-long"_s);
        filterByKeyboard(view, u"staff9999"_s);
        QTRY_COMPARE_WITH_TIMEOUT(view.model()->rowCount(), 1, hangLimit);
        QTRY_VERIFY(view.indexBelow(view.model()->index(0, 0)).data().toString().startsWith(u"staff9999"));
    }

    void aUserIsOffboarded()
    {
        const Review on(u"users"_s);
        on.page.showObject(u"leaver"_s);
        press(on.page, u"Offboarding…"_s);
        WAIT_TO_SEE(on.page, u"Board pack|"_s);
        auto &view = on.visible<RowsView>(u"Offboarding"_s);
        QCOMPARE(keyboardFaultsFrom(view).join(u"; "_s), QString());
        on.visible<QCheckBox>().click();
        WAIT_TO_SEE(on.page, u"|No creator recorded|"_s);
        saveScreenshots(on.window, u"offboarding"_s);
        on.visible<QCheckBox>().click();

        view.keyboardSearch(u"Board"_s);
        for (const QString &answer : {u"Cancel"_s, u"Transfer to successor with wider access"_s}) {
            press(on.page, u"Transfer…"_s);
            enter(on.page, u"New owner"_s, u"nobody"_s);
            WAIT_TO_SEE(on.page, u"“nobody” is not the login or address of another active user."_s);
            saveScreenshots(on.window, u"offboarding-transfer"_s);
            enter(on.page, u"New owner"_s, u"successor"_s);
            WAIT_TO_SEE(on.page, u"Board pack: Transfer to successor with wider access?"_s);
            saveScreenshots(on.window, u"offboarding-wider"_s);
            press(on.page, answer);
        }
        QTRY_COMPARE_WITH_TIMEOUT(view.model()->rowCount(), 2, hangLimit);

        view.selectAll();
        press(on.page, u"Revoke…"_s);
        saveScreenshots(on.window, u"offboarding-revoke"_s);
        press(on.page, u"Apply 2 changes"_s);
        QTRY_COMPARE_WITH_TIMEOUT(view.model()->rowCount(), 0, hangLimit);
        press(on.page, u"Disable account"_s);
        WAIT_TO_SEE(on.page, u"The account is disabled."_s);
    }
};

QTEST_MAIN(tst_AccessReview)
#include "tst_accessreview.moc"
