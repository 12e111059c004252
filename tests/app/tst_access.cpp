// The Users, Teams, Sessions and Service accounts pages against real nodes. test_access.py seeds and kills the nodes, and checks the
// results.
#include "client/fileio.h"
#include "pages/access/usersfile.h"
#include "pages/access/userspage.h"
#include "windowkit.h"

#include <QClipboard>
#include <QMenu>
#include <QPushButton>
#include <QStringEncoder>
#include <QTabWidget>
#include <QToolButton>

using namespace mdash;
using namespace mdash::console;

namespace {

/// A console that shows one page, with a model tester on each of its models.
struct OnPage
{
    explicit OnPage(const QString &id, bool testsModels = true, Environment environment = Environment::None)
        : console({.name = u"lab"_s, .environment = environment, .nodes = {nodeUrl()}}, id), page(*window.page(id))
    {
        window.resize(1280, 720);
        for (RowsView *view : testsModels ? page.findChildren<RowsView *>() : QList<RowsView *>())
            testers.push_back(std::make_unique<QAbstractItemModelTester>(view->model()));
    }

    /// Selects the rows of a list by their first cells.
    void select(const QString &list, const QStringList &names) const
    {
        auto &view = part<RowsView>(page, list);
        view.clearSelection();
        for (int row = 0; row < view.model()->rowCount(); ++row) {
            if (const QModelIndex first = view.model()->index(row, 0); names.contains(first.data().toString()))
                view.selectionModel()->select(first, QItemSelectionModel::Select | QItemSelectionModel::Rows);
        }
    }
    void openTab(const QString &title) const
    {
        auto &tabs = part<QTabWidget>(page, u"details"_s);
        for (int tab = 0; tab < tabs.count(); ++tab) {
            if (tabs.tabText(tab) == title)
                tabs.setCurrentIndex(tab);
        }
    }
    template<class Field = QLineEdit>
    [[nodiscard]] Field &field(const QString &name) const
    {
        return part<Field>(page, [&name](const Field &each) { return each.isVisible() && each.accessibleName() == name; });
    }
    /// Types into the fields of the open form, then presses Enter.
    void fill(const QList<std::pair<QString, QString>> &values) const
    {
        for (const auto &[name, value] : values) {
            field(name).selectAll();
            field(name).insert(value);
        }
        QTest::keyClick(&field(values.back().first), Qt::Key_Return);
    }
    [[nodiscard]] QAction &action(const QString &text) const
    {
        return part<QAction>(page, [&text](const QAction &each) { return each.text() == text; });
    }
    /// Waits for a confirmation prompt and accepts it with the named button.
    void confirm(const QString &actionText) const
    {
        QTRY_VERIFY_WITH_TIMEOUT(
            std::ranges::any_of(page.findChildren<QPushButton *>(),
                                [&actionText](const QPushButton *each) { return each->isVisible() && each->text() == actionText; }),
            hangLimit);
        press(page, actionText);
    }
    /// Simulates a concurrent change by another user.
    void submit(const QByteArray &method, const QString &path, const std::string &body = "{}") const
    {
        const auto response = std::make_shared<std::optional<Result<ApiResponse>>>();
        console.cluster->client().send(ApiCall::submit(method, path, body), &page,
                                       [response](const Result<ApiResponse> &received) { *response = received; });
        QTRY_VERIFY_WITH_TIMEOUT(*response, hangLimit);
        QVERIFY(**response);
    }
    [[nodiscard]] UsersPage &users() const { return dynamic_cast<UsersPage &>(page); }

    Started console;
    MainWindow &window = console.cluster->window();
    Page &page;
    std::vector<std::unique_ptr<QAbstractItemModelTester>> testers;
};

/// Parses a file that contains @p bytes. Returns `login/name/role/teams/disabled` for each user, or the error without the file name.
QString readBack(const QByteArray &bytes, const QString &encoding = {})
{
    const QTemporaryDir folder;
    const QString path = folder.filePath(u"users.csv"_s);
    const auto file = writeAtomically(path, bytes.toStdString()).and_then([&] { return readUsersTable(path, encoding); });
    if (!file)
        return QString(file.error().detail).remove(path);
    QStringList users;
    for (const ListedUser &user : listedUsersOf(*file)) {
        if (!user.problem.isEmpty())
            return u": Line %1: %2"_s.arg(user.line).arg(user.problem);
        users.append(
            QStringList{user.login, user.name, user.role, user.teams.join(u'+'), user.isDisabled == true ? u"off"_s : u""_s}.join(u'/'));
    }
    return users.join(u' ');
}

} // namespace

#define WAIT_NOT_TO_SEE(window, text)                                                                                                      \
    QTRY_VERIFY2_WITH_TIMEOUT(!visibleText(window).contains(text), qPrintable(visibleText(window)), hangLimit)

class tst_Access : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { prepareApplication(); }

    void userFilesAreReadInCommonFormats()
    {
        const QString both = u"ana/López, Ana/Admin/sre+db/ kim/Jürgen \"K\"/Viewer//off"_s;
        const QString plain =
            u"login,name,role,teams,state\nana,\"López, Ana\",Admin,sre;db,active\nkim,\"Jürgen \"\"K\"\"\",Viewer,,disabled"_s;
        QCOMPARE(readBack(plain.toUtf8()), both);
        QCOMPARE(readBack(plain.toLatin1().replace("\n", "\r"), u"windows-1252"_s), both);
        QCOMPARE(readBack("login,name\nli,\xC0\xEE\xC3\xF7", u"GB18030"_s), u"li/李明///"_s);
        QVERIFY(readBack(plain.toLatin1()).startsWith(u": line 2: the text is not valid UTF-8"_s));
        QCOMPARE(readBack(QStringEncoder(QStringEncoder::Utf16LE, QStringEncoder::Flag::WriteBom)(plain)), both);
        QCOMPARE(readBack("\xEF\xBB\xBFsep=;\r\nUsers\r\n;;\r\n Rolle ;User Name;FULL_NAME;Team;Active;Phone;\r\n"
                          "ADMIN; ana ;López, Ana;sre, db;yes;1;\r\n\r\n# gone\r\nbetrachter;kim;Jürgen \"K\";;FALSE\r\n"),
                 both);
        QCOMPARE(readBack("#,Login,Last Name [Required],First name\n1,ana,López,Ana\n2,li,李,明\n3,kim,,Kim"),
                 u"ana/Ana López/// li/李明/// kim/Kim///"_s);
        QCOMPARE(readBack("login,name\nana,Ana\0\n"_ba), u"ana/Ana///"_s);
        QCOMPARE(readBack("Name;Vorname;Benutzer\nBerg;Ole;ole"), u"ole/Ole Berg///"_s);
        QCOMPARE(readBack("#TYPE ADUser\nName,GivenName,Surname,SamAccountName,Enabled,State\nO. Berg,Ole,Berg,ole,False,Ohio"),
                 u"ole/O. Berg///off"_s);
        QCOMPARE(readBack("ana@example.org;\nkim@example.org;user"), u"//// ////"_s); // no header, so two users
        QCOMPARE(readBack("Login\tName\nana\tA, B; C"), u"ana/A, B; C///"_s);
        QCOMPARE(readBack(usersCsvOf({{.login = u"ana"_s, .name = u"'=1+1\n\"x\""_s}})), u"ana/'=1+1\n\"x\"///"_s);

        QCOMPARE(readBack("login,role\nana,Boss"), u": Line 2: Role: expected one of Viewer, Editor, Admin, None, found “Boss”."_s);
        QCOMPARE(readBack("login\nana\nAna"), u": Line 3: ana is already on line 2."_s);
        QCOMPARE(readBack("login,name\nana,López, Ana"), u": Line 2: Expected 2 columns, found 3."_s);
        QCOMPARE(readBack("Staff\nlogin,name\nana,\"Ana\nkim,Kim"), u": the CSV row in line 3 has a double quote that is never closed"_s);
        QCOMPARE(readBack("login,email\nana,a@example.org\nkim,A@example.org"), u": Line 3: a@example.org is already on line 2."_s);
        QCOMPARE(readBack("\n\n"), u": The file is empty."_s);
        QVERIFY(readBack(QByteArray(9 << 20, 'x')).contains(u"8 MiB"_s));
    }

    void changesAreConfirmedAppliedAndUndone()
    {
        const OnPage on(u"users"_s);
        WAIT_TO_SEE(on.page, u"kim|<h1>Kim</h1>|"_s);
        on.select(u"Users"_s, {u"ana"_s, u"kim"_s});
        press(on.page, u"Disable"_s);
        WAIT_TO_SEE(on.page, u"kim@example.org|Viewer|Disabled|"_s);
        press(on.page, u"Undo"_s);
        WAIT_NOT_TO_SEE(on.page, u"|Disabled|"_s);

        on.select(u"Users"_s, {u"admin"_s, u"ana"_s, u"kim"_s});
        on.action(u"Set role: Editor"_s).trigger();
        WAIT_TO_SEE(on.page, u"<li>kim: Role in Main Org.: Viewer → Editor."_s);
        saveScreenshots(on.window, u"access-question"_s);
        press(on.page, u"Cancel"_s);
        QVERIFY(!visibleText(on.page).contains(u"Editor"_s));
        on.action(u"Set role: Editor"_s).trigger();
        on.confirm(u"Apply 3 changes"_s);
        WAIT_TO_SEE(on.page, u"One change failed.</b> 2 changes were applied."_s); // the last admin keeps the role
        WAIT_TO_SEE(on.page, u"kim@example.org|Editor|Active|"_s);
        saveScreenshots(on.window, u"access-plan"_s);
        press(on.page, u"Undo"_s);
        WAIT_NOT_TO_SEE(on.page, u"|Editor|Active|"_s);

        on.select(u"Users"_s, {u"ole"_s});
        on.action(u"Delete…"_s).trigger();
        WAIT_TO_SEE(on.page, u"<li>This cannot be undone.<li>Teams: sre."_s);
        WAIT_TO_SEE(on.page, u"ole@example.org|Viewer|Active|sre|0|never|"_s);
        on.confirm(u"Delete user"_s);
        WAIT_NOT_TO_SEE(on.page, u"ole@example.org"_s);
    }

    void anOrganisationIsManagedAndSwitchedTo()
    {
        const OnPage on(u"organisations"_s, false);
        MainWindow &window = on.window;
        auto &button = part<QToolButton>(window, u"organisation"_s);
        QTRY_COMPARE_WITH_TIMEOUT(button.text(), u"Main Org."_s, hangLimit);
        WAIT_TO_SEE(on.page, u"Main Org.|1|Current|"_s);
        press(on.page, u"Add organisation…"_s);
        on.fill({{u"Name"_s, u"Typo"_s}});
        WAIT_TO_SEE(on.page, u"admin|admin|Admin|"_s);
        press(on.page, u"Rename…"_s);
        on.fill({{u"Name"_s, u"Staging"_s}});
        WAIT_TO_SEE(on.page, u"Staging|"_s);
        press(on.page, u"Add member…"_s);
        on.fill({{u"E-mail or login"_s, u"kim@example.org"_s}});
        WAIT_TO_SEE(on.page, u"kim|<h1>Kim</h1>|Viewer|"_s);
        saveScreenshots(window, u"access-organisations"_s);
        const QString id = part<RowsView>(on.page, u"Organisations"_s).selectedKeys().value(0);
        press(on.page, u"Add organisation…"_s);
        on.field(u"Name"_s).insert(u"Half typed"_s);

        on.submit("POST", u"/api/user/using/"_s + id); // as a browser would
        window.go(u"teams"_s);
        WAIT_TO_SEE(window, u"sre|"_s);
        on.submit("POST", u"/api/user/using/1"_s);

        const auto choose = [&button](const QString &entry) {
            const auto isListed = [&] {
                Q_EMIT button.menu()->aboutToShow();
                return std::ranges::count(button.menu()->actions(), entry, &QAction::text) == 1;
            };
            QTRY_VERIFY_WITH_TIMEOUT(isListed(), hangLimit);
            part<QAction>(*button.menu(), [&entry](const QAction &each) { return each.text() == entry; }).trigger();
        };
        choose(u"Staging (Admin)"_s);
        WAIT_TO_SEE(window, u"and lose these unsaved changes?</b><p>Organisations: New organisation"_s);
        press(window, u"Discard and switch"_s); // which deletes on.page
        QCOMPARE(button.text(), u"Staging"_s);
        QTRY_COMPARE_WITH_TIMEOUT(window.page(u"teams"_s)->progress(), Page::Progress::Ready, hangLimit);
        QVERIFY(!visibleText(window).contains(u"sre|"_s));
        QCOMPARE(on.console.cluster->client().socketRequest(u"/"_s).rawHeader("X-Grafana-Org-Id"), id.toUtf8());

        on.console.cluster->client().send(ApiCall::submit("POST", u"/api/teams"_s, R"({"name":"staged"})"), this, [](const auto &) {});
        choose(u"Main Org. (Admin)"_s);
        WAIT_TO_SEE(window, u"sre|"_s);
        window.visit({.page = u"organisations"_s, .object = u"Staging"_s});
        WAIT_TO_SEE(window, u"kim|<h1>Kim</h1>|Viewer|"_s);
        press(window, u"Delete…"_s);
        WAIT_TO_SEE(window, u"Members: admin, kim.<li>Teams: staged."_s);
        press(window, u"Delete organisation"_s);
        WAIT_NOT_TO_SEE(window, u"Staging|"_s);
    }

    void anOrganisationAdminSeesWhichActionsAreNotPermitted()
    {
        const OnPage on(u"users"_s);
        WAIT_TO_SEE(on.page, u"kim|"_s);
        on.console.cluster->client().signIn({.user = u"org-admin"_s, .secret = Secret(password.toUtf8())});
        QTRY_VERIFY_WITH_TIMEOUT(!on.action(u"Add user…"_s).isEnabled(), hangLimit);
        on.select(u"Users"_s, {u"kim"_s});
        QVERIFY(on.action(u"Add user…"_s).toolTip().contains(u"users:create"_s));
        QVERIFY(!on.action(u"Disable"_s).isEnabled() && on.action(u"Set role: Editor"_s).isEnabled());

        on.console.cluster->client().signIn({.user = u"admin"_s, .secret = Secret(password.toUtf8())});
        QTRY_VERIFY_WITH_TIMEOUT(on.action(u"Add user…"_s).isEnabled() && on.action(u"Disable"_s).isEnabled(), hangLimit);
    }

    void aUserIsAddedEditedAndExplained()
    {
        const OnPage on(u"users"_s);
        WAIT_TO_SEE(on.page, u"kim|"_s);
        press(on.page, u"Add user…"_s);
        on.field<QComboBox>(u"Role"_s).setCurrentText(u"Editor"_s);
        on.fill({{u"Login"_s, u"kim"_s}, {u"Name"_s, u"Noor"_s}, {u"Password"_s, password}, {u"E-mail"_s, u"not-an-email"_s}});
        WAIT_TO_SEE(on.page, u"“not-an-email” is not a valid e-mail address."_s);
        QCOMPARE(on.console.cluster->jobs().all().size(), 0U);
        QCOMPARE(on.page.unsavedChanges(), QStringList{u"New user"_s});
        saveScreenshots(on.window, u"access-invalid"_s);
        on.fill({{u"E-mail"_s, u""_s}});
        WAIT_TO_SEE(on.page, u"already exists"_s);
        saveScreenshots(on.window, u"access-new-user"_s);
        on.fill({{u"Login"_s, u"noor+1&%1"_s}});
        WAIT_TO_SEE(on.page, u"noor+1&%1|Noor|"_s);

        press(on.page, u"Edit user…"_s);
        on.fill({{u"Login"_s, u"noor"_s}});
        WAIT_TO_SEE(on.page, u"noor|Noor||Editor|"_s);
        press(on.page, u"Set password…"_s);
        on.fill({{u"New password"_s, u"another-one"_s}, {u"Confirm password"_s, u"another-one"_s}});
        WAIT_NOT_TO_SEE(on.page, u"New password"_s);

        on.action(u"Add to team…"_s).trigger();
        QTRY_VERIFY(on.field<QComboBox>(u"Team"_s).count() > 0);
        on.field<QComboBox>(u"Team"_s).setCurrentText(u"sre"_s);
        press(on.page, u"Add to the team"_s);
        WAIT_TO_SEE(on.page, u"Your change to noor was applied."_s);
        on.openTab(u"Permissions"_s);
        on.fill({{u"Find a folder or dashboard"_s, u"latency"_s}});
        WAIT_TO_SEE(on.page, u"Permission on Production / Latency: Admin."_s);
        WAIT_TO_SEE(on.page, u"Admin|The team sre|The folder Production|"_s);
        saveScreenshots(on.window, u"access-permission"_s);

        on.openTab(u"Organisations"_s);
        press(on.page, u"Add…"_s);
        QTRY_VERIFY(on.field<QComboBox>(u"Organisation"_s).count() > 1);
        on.field<QComboBox>(u"Organisation"_s).setCurrentText(u"Other"_s);
        press(on.page, u"Add to the organisation"_s);
        WAIT_TO_SEE(on.page, u"Other|Viewer|"_s);

        press(on.page, u"Invite…"_s);
        on.fill({{u"E-mail or login"_s, u"guest@example.org"_s}});
        WAIT_TO_SEE(on.page, u"guest@example.org||Viewer|admin|"_s);
        on.select(u"Details: Invitations"_s, {u"guest@example.org"_s});
        press(on.page, u"Copy link"_s);
        QVERIFY(QGuiApplication::clipboard()->text().contains(u"/invite/"_s));
    }

    void usersAreImportedAndExported()
    {
        const OnPage on(u"users"_s);
        WAIT_TO_SEE(on.page, u"kim|"_s);
        const QString file = on.console.folder.filePath(u"users.csv"_s);
        QVERIFY(writeAtomically(file, "Login;Teams\numa;nope\n"));
        on.users().importFrom(file);
        WAIT_TO_SEE(on.page, u"There is no team “nope”."_s);
        press(on.page, u"Create the teams"_s);
        WAIT_TO_SEE(on.page, u"New: 1. Changed: 0."_s);

        QVERIFY(writeAtomically(file, "Login;Name\nsoren;S\xF8ren\n")); // as Excel saves it
        on.users().importFrom(file);
        WAIT_TO_SEE(on.page, u"line 2: the text is not valid UTF-8"_s);
        for (QComboBox *choice : on.page.findChildren<QComboBox *>()) {
            if (choice->accessibleName() == u"Encoding"_s)
                choice->setCurrentIndex(choice->findData(u"windows-1252"_s));
        }
        WAIT_TO_SEE(on.page, u"Søren"_s);
        saveScreenshots(on.window, u"access-encoding"_s);

        QVERIFY(writeAtomically(file, "Login;Name;Role;Teams;State;Phone\numa;=1+1;editor;SRE;disabled;1\nANA;Ana L.;;;;2\n"));
        on.users().importFrom(file);
        WAIT_TO_SEE(on.page, u"Ignored columns: Phone."_s);
        WAIT_TO_SEE(on.page, u"New: 1. Changed: 1."_s);
        press(on.page, u"Import users"_s);
        WAIT_TO_SEE(on.page, u"uma|=1+1||Editor|Disabled|"_s);
        WAIT_TO_SEE(on.page, u"ana|Ana L.|ana@example.org|"_s);

        on.users().exportTo(file);
        WAIT_TO_SEE(on.page, u"Users exported to"_s);
        QVERIFY(readSmallFile(file).value_or(QByteArray()).contains("\"uma\",\"'=1+1\",\"\",\"Editor\",\"disabled\",\"false\",\"\"\r\n"));
        on.users().importFrom(file);
        WAIT_TO_SEE(on.page, u"New: 0. Changed: 0. Invitations to send: 0."_s);

        QVERIFY(writeAtomically(file, "Login;Role\nwrong;\numa;Admin\n"));
        on.users().importFrom(file);
        WAIT_TO_SEE(on.page, u"New: 1. Changed: 1."_s);
        press(on.page, u"Import users"_s);
        WAIT_TO_SEE(on.page, u"No invitations are sent, because the server has no [smtp] settings. Users without an invitation: 1."_s);
        WAIT_TO_SEE(on.page, u"uma|=1+1||Admin|Disabled|sre|"_s);
        press(on.page, u"Undo"_s);
        on.confirm(u"Apply 2 changes"_s);
        WAIT_NOT_TO_SEE(on.page, u"wrong|||Viewer|"_s);
        WAIT_TO_SEE(on.page, u"uma|=1+1||Editor|"_s);
    }

    void aTeamIsCreatedFilledAndDeleted()
    {
        const OnPage on(u"teams"_s);
        WAIT_TO_SEE(on.page, u"sre|"_s);
        press(on.page, u"Add team…"_s);
        on.fill({{u"Name"_s, u"<b>db</b>"_s}});
        WAIT_TO_SEE(on.page, u"admin|"_s);
        press(on.page, u"Add members…"_s);
        on.fill({{u"Logins"_s, u"Kim, late"_s}});
        on.confirm(u"Apply 2 changes"_s);
        WAIT_TO_SEE(on.page, u"No user in this organisation has the login late."_s);
        const std::string late = R"({"login":"late","password":"a-password"})";
        on.console.cluster->client().send(ApiCall::submit("POST", u"/api/admin/users"_s, late), this,
                                          [&on](const Result<ApiResponse> &) { press(on.page, u"Retry"_s); });
        WAIT_TO_SEE(on.page, u"late|||Member|"_s);

        on.select(u"Details: Members"_s, {u"late"_s});
        on.action(u"Make admin"_s).trigger();
        WAIT_TO_SEE(on.page, u"late|||Admin|"_s);
        saveScreenshots(on.window, u"access-teams"_s);
        on.action(u"Remove from team"_s).trigger();
        WAIT_NOT_TO_SEE(on.page, u"late|||"_s);
        press(on.page, u"Undo"_s);
        WAIT_TO_SEE(on.page, u"late|||Admin|"_s);

        press(on.page, u"Edit team…"_s);
        on.fill({{u"Name"_s, u"dba"_s}});
        WAIT_TO_SEE(on.page, u"dba||3|"_s);
        press(on.page, u"Delete…"_s);
        WAIT_TO_SEE(on.page, u"Members: admin, kim, late."_s);
        on.confirm(u"Delete team"_s);
        WAIT_NOT_TO_SEE(on.page, u"dba||3|"_s);

        on.page.showObject(u"sre"_s);
        on.openTab(u"Permissions"_s);
        WAIT_TO_SEE(on.page, u"Admin|The team sre|"_s);
        on.openTab(u"Content"_s);
        WAIT_TO_SEE(on.page, u"Production|Admin|The folder and its contents|"_s);
        saveScreenshots(on.window, u"access-grants"_s);
    }

    void anEditConflictsWithAnotherAndIsUndone()
    {
        const OnPage on(u"teams"_s);
        on.page.showObject(u"web"_s);
        WAIT_TO_SEE(on.page, u"admin|"_s);
        const QString team = u"/api/teams/"_s + part<RowsView>(on.page, u"Teams"_s).selectedKeys().value(0);
        press(on.page, u"Edit team…"_s);
        on.submit("PUT", team, R"({"name":"<i>theirs</i>","email":"new@example.org"})");
        on.fill({{u"Name"_s, u"mine"_s}});
        WAIT_TO_SEE(on.page, u"Name was changed by someone else from “web” to “&lt;i&gt;theirs&lt;/i&gt;”."_s);
        press(on.page, u"Save"_s);
        WAIT_TO_SEE(on.page, u"mine|new@example.org|"_s);
        press(on.page, u"Undo"_s);
        WAIT_TO_SEE(on.page, u"web|new@example.org|"_s);
        on.openTab(u"History"_s);
        WAIT_TO_SEE(on.page, u"|admin renamed the team mine to web|"_s);
        saveScreenshots(on.window, u"access-history"_s);
        press(on.page, u"Show in the audit log"_s);
        QCOMPARE(on.window.url().page, u"audit"_s);
    }

    void deletingInProductionRequiresTypingTheCount()
    {
        const OnPage on(u"teams"_s, true, Environment::Production);
        WAIT_TO_SEE(on.page, u"old 2|"_s);
        on.select(u"Teams"_s, {u"old 1"_s});
        press(on.page, u"Delete…"_s);
        WAIT_TO_SEE(on.page, u"Members: admin.<li>This is a production cluster. Type old 1 to confirm"_s);
        on.select(u"Teams"_s, {u"old 1"_s, u"old 2"_s});
        press(on.page, u"Delete…"_s);
        WAIT_TO_SEE(on.page, u"Type 2 to confirm"_s);
        on.fill({{u"Name to confirm"_s, u"old 1"_s}});
        WAIT_TO_SEE(on.page, u"Type 2 to confirm"_s);
        saveScreenshots(on.window, u"access-destroy"_s);
        on.fill({{u"Name to confirm"_s, u"2"_s}});
        WAIT_TO_SEE(on.window, u"Your change has not been applied yet"_s);
        enter(on.window, u"reason"_s, u"Tidying up"_s);
        WAIT_TO_SEE(on.page, u"2 changes were applied."_s);
    }

    void changesInTheAuditLogAreReverted()
    {
        const OnPage on(u"audit"_s, false);
        auto &events = part<RowsView>(on.page, u"Audit log"_s);
        for (const QString &line : qEnvironmentVariable("MDASH_REVERTS").split(u'\n')) {
            const QString outcome = line.section(u' ', 1);
            QTRY_VERIFY_WITH_TIMEOUT(events.selectKey(line.section(u' ', 0, 0)), hangLimit);
            QVERIFY2(on.action(u"Revert…"_s).isEnabled() != outcome.isEmpty(), qPrintable(visibleText(on.page)));
            if (outcome.isEmpty())
                continue;
            press(on.page, u"Revert…"_s);
            saveScreenshots(on.window, u"audit-revert"_s);
            press(on.page, u"Revert"_s);
            WAIT_TO_SEE(on.page, outcome);
        }
    }

    void aDeletedDashboardIsRestoredWithItsFolder()
    {
        const OnPage on(u"audit"_s, false);
        QTRY_VERIFY_WITH_TIMEOUT(part<RowsView>(on.page, u"Audit log"_s).selectKey(qEnvironmentVariable("MDASH_EVENT")), hangLimit);
        press(on.page, u"Revert…"_s);
        press(on.page, u"Revert"_s);
        WAIT_TO_SEE(on.window, u"Restore Outer, Inner?"_s);
        press(on.window, u"Restore"_s);
        const auto isRestored = [](const Jobs::Job &job) { return job.title == u"Restore Outer, Inner"_s && job.state == State::Ok; };
        QTRY_VERIFY_WITH_TIMEOUT(std::ranges::any_of(on.console.cluster->jobs().all(), isRestored), hangLimit);
    }

    void sessionsAreRevoked()
    {
        const OnPage on(u"sessions"_s);
        WAIT_TO_SEE(on.page, u"ana|Firefox 140, Linux|127.0.0.1|"_s);
        WAIT_TO_SEE(on.page, u"admin|This console|"_s);
        on.select(u"Sessions"_s, {u"kim"_s});
        press(on.page, u"Sign out everywhere"_s);
        WAIT_NOT_TO_SEE(on.page, u"kim|Firefox"_s);
        on.select(u"Sessions"_s, {u"ana"_s});
        saveScreenshots(on.window, u"access-sessions"_s);
        press(on.page, u"Revoke session"_s);
        WAIT_NOT_TO_SEE(on.page, u"|Firefox"_s);
    }

    void aTokenIsShownOnce()
    {
        const OnPage on(u"service-accounts"_s);
        WAIT_TO_SEE(on.page, u"backup|"_s);
        press(on.page, u"Add service account…"_s);
        on.fill({{u"Name"_s, u"deploy"_s}});
        WAIT_TO_SEE(on.page, u"deploy|sa-1-deploy|Viewer|Active|0|"_s);
        press(on.page, u"Add token…"_s);
        on.field<QComboBox>(u"Expiry"_s).setCurrentIndex(2);
        on.fill({{u"Name"_s, u"ci"_s}});
        WAIT_TO_SEE(on.page, u"|1|Expires in 6 d 23 h|"_s);
        saveScreenshots(on.window, u"access-token"_s);
        const QLineEdit &key = on.field(u"Token"_s);
        press(on.page, u"Copy token"_s);
        QVERIFY(key.text().size() > 30 && QGuiApplication::clipboard()->text() == key.text());
        press(on.page, u"Close"_s);
        QVERIFY(key.text().isEmpty());

        on.action(u"Set role: Editor"_s).trigger();
        WAIT_TO_SEE(on.page, u"|Editor|Active|"_s);
        WAIT_TO_SEE(on.page, u"ci|Expires in"_s);
        on.select(u"Details: Tokens"_s, {u"ci"_s});
        press(on.page, u"Revoke token…"_s);
        on.confirm(u"Revoke the token ci"_s);
        WAIT_TO_SEE(on.page, u"|Editor|Active|0|"_s);
        on.openTab(u"Permissions"_s);
        WAIT_TO_SEE(on.page, u"Edit|The role Editor, by default|"_s);
        press(on.page, u"Disable"_s);
        WAIT_TO_SEE(on.page, u"the account is disabled"_s);
    }

    void allOfManyUsersAreListed()
    {
        const OnPage on(u"users"_s, false);
        on.page.showObject(u"u5100"_s);
        auto &users = part<RowsView>(on.page, u"Users"_s);
        QTRY_COMPARE_WITH_TIMEOUT(users.model()->rowCount(), 5101, 60000);
        QCOMPARE(users.currentIndex().siblingAtColumn(3).data().toString(), u"Editor"_s);

        QVERIFY(part<QAction>(on.page, [](const QAction &each) { return each.toolTip().contains(u"reloaded every 30 s"_s); }).isVisible());
        on.submit("POST", u"/api/admin/users"_s, R"({"login":"late","password":"a-password"})");
        press(on.page, u"Reload now"_s);
        QTRY_COMPARE_WITH_TIMEOUT(users.model()->rowCount(), 5102, 60000);
        QCOMPARE(users.currentIndex().data().toString(), u"u5100"_s);
    }

    void aUserIsAddedWhileTheNodeDies()
    {
        const OnPage on(u"users"_s);
        WAIT_TO_SEE(on.window, u"2 of 2 up"_s);
        WAIT_TO_SEE(on.page, u"admin|"_s);
        press(on.page, u"Add user…"_s);
        on.field<QComboBox>(u"Role"_s).setCurrentText(u"Editor"_s);
        const QString login = qEnvironmentVariable("MDASH_LOGIN");
        on.fill({{u"Login"_s, login}, {u"Name"_s, u"Typed"_s}, {u"Password"_s, password}});
        WAIT_TO_SEE(on.page, login + u"|Typed||Editor|"_s);
        QVERIFY(!visibleText(on.page).contains(u"New user"_s));
    }

    void aPlanContinuesWhileTheNodeDies()
    {
        const OnPage on(u"teams"_s);
        WAIT_TO_SEE(on.window, u"2 of 2 up"_s);
        WAIT_TO_SEE(on.page, u"three|"_s);
        on.select(u"Teams"_s, {u"one"_s, u"two"_s, u"three"_s});
        press(on.page, u"Delete…"_s);
        on.confirm(u"Apply 3 changes"_s);
        WAIT_TO_SEE(on.page, u"3 changes were applied."_s);
    }

    void aTokenIsCreatedWhileTheNodeDies()
    {
        const OnPage on(u"service-accounts"_s);
        WAIT_TO_SEE(on.window, u"2 of 2 up"_s);
        WAIT_TO_SEE(on.page, u"robot|"_s);
        on.select(u"Service accounts"_s, {u"robot"_s});
        press(on.page, u"Add token…"_s);
        on.fill({{u"Name"_s, u"ci"_s}});
        WAIT_TO_SEE(on.page, u"Copy the token ci now"_s);
        QVERIFY(writeAtomically(qEnvironmentVariable("MDASH_KEY"), on.field(u"Token"_s).text().toStdString()));
    }
};

QTEST_MAIN(tst_Access)
#include "tst_access.moc"
