#include "pages/access/userspage.h"

#include "client/fileio.h"
#include "models/offthread.h"
#include "pages/access/accessform.h"
#include "pages/access/accessrows.h"
#include "pages/access/offboardingview.h"
#include "pages/access/pagination.h"
#include "pages/access/permissiontab.h"
#include "pages/access/rowactions.h"
#include "pages/access/teamchanges.h"
#include "pages/access/userchanges.h"
#include "pages/access/userimportview.h"
#include "widgets/banner.h"
#include "widgets/buttons.h"
#include "widgets/filechoice.h"
#include "widgets/rowsview.h"

#include <QComboBox>
#include <QLineEdit>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

UsersPage::UsersPage(ClusterClient &client, Jobs &jobs, QWidget *parent)
    : AccessPage({u"users"_s, tr("Users"), tr("Access"), u"user"_s},
                 {u"/api/users/search"_s, peopleColumns(), tr("Filter users"), tr("No user matches.")}, client, jobs, parent),
      m_fileNote(new Banner(this)), m_import(new UserImportView(client, this)), m_offboarding(new OffboardingView(client, m_people, this))
{
    addAboveList(m_fileNote);
    addEditAction();
    addPasswordAction();
    addOffboardingAction();
    addTeamsTab();
    addOrganisationsTab();
    addSessionsTab();
    addTab(new PermissionTab(client, *this, u"users"_s));
    addHistoryTab(u"user"_s);
    addFileActions();
    addInvitationsTab();
    addCreateAction();
    addChangeActions();
    connect(&list(), &RowsView::selectionMoved, this, &UsersPage::followSelectedUsers);
}

void UsersPage::load()
{
    client().fetch<OrganisationHit>({.path = u"/api/org"_s}, this, [this](const Result<OrganisationHit> &organisation) {
        if (!organisation)
            return loadFailed(organisation.error());
        m_organisation = *organisation;
        fetchPeople(client(), this, [this](const Result<People> &people) {
            if (!people)
                return loadFailed(people.error());
            m_people = *people;
            m_offboarding->showAccount();
            showRows([all = *people] { return peopleRows(*all); });
        });
    });
}

void UsersPage::addCreateAction()
{
    AccessForm *form = addForm(tr("Add user"));
    QLineEdit *login = form->addText(tr("Login")), *name = form->addText(tr("Name")), *email = form->addEmail();
    QLineEdit *password = form->addPassword(tr("Password"));
    QComboBox *role = form->addRole();
    form->addCheck(
        [=] { return (login->text() + email->text()).trimmed().isEmpty() ? tr("Enter a login or an e-mail address.") : QString(); });
    form->addCheck([=] { return newPasswordProblem(password->text()); });
    const auto submit = [=, this] {
        const UserRow wanted{.login = login->text().trimmed(),
                             .name = name->text().trimmed(),
                             .email = email->text().trimmed(),
                             .role = role->currentData().toString()};
        const AccessChange change = userCreation(wanted, password->text(), m_organisation.id);
        perform(*form, change, [this, created = change.about] { showObject(created); });
    };
    primary(writing(addListAction(u"plus"_s, tr("Add user…"), [form, submit] { form->open(tr("New user"), submit); }), u"users:create"_s));
}

void UsersPage::addChangeActions()
{
    const auto giveRole = [this](const UserRow &user, const QString &role) {
        return m_areAllRolesSynced && !role.isEmpty() ? MaybeChange()
                                                      : membershipChange(user, {m_organisation.id, m_organisation.name, user.role}, role);
    };
    const auto switchTo = [](bool isDisabled) { return [isDisabled](const UserRow &user) { return userSwitch(user, isDisabled); }; };
    const auto signOut = [](const UserRow &user) { return userSignOut(user.id, user.login); };
    const auto leave = [giveRole](const UserRow &user) { return giveRole(user, {}); };
    rowActions().forEachWithRole<UserRow>(tr("Set role"), u"org.users:write"_s, giveRole);
    rowActions().forEach<UserRow>(u"ban"_s, tr("Disable"), u"users:disable"_s, switchTo(true));
    rowActions().forEach<UserRow>(u"user-check"_s, tr("Enable"), u"users:enable"_s, switchTo(false));
    rowActions().forEach<UserRow>(u"log-out"_s, tr("Sign out everywhere"), u"users:logout"_s, signOut);
    addTeamActions();
    destructive(rowActions().forEach<UserRow>(u"trash-2"_s, tr("Delete…"), u"users:delete"_s, &userDeletion));
    destructive(rowActions().forEach<UserRow>(u"user-x"_s, tr("Remove from organisation…"), u"org.users:remove"_s, leave));
}

void UsersPage::addOffboardingAction()
{
    addTaskView(m_offboarding);
    connect(m_offboarding, &OffboardingView::requested, &plan(), &ChangePlan::setResult);
    const auto open = [this](const UserRow &user) { m_offboarding->open(user); };
    addDetailAction(needsPermission(rowActions().ofOne<UserRow>(u"user-x"_s, tr("Offboarding…"), open), u"org.users:write"_s));
}

void UsersPage::addTeamActions()
{
    AccessForm *form = addForm(tr("Add to the team"));
    QComboBox *teams = form->addChoice(tr("Team"));
    const auto submit = [=, this] {
        if (teams->currentIndex() < 0)
            return form->reject(tr("There are no teams yet. Add one on the Teams page."));
        AccessChanges changes;
        for (const QVariant &row : list().selectedValues()) {
            const auto user = row.value<UserRow>();
            changes.push_back(teamJoining(teams->currentData().value<TeamReport>(), user.login, std::make_shared<qint64>(user.id)));
        }
        form->finish();
        plan().setResult(changes);
    };
    const auto open = [=, this](const QVariantList &) {
        if (!form->open(tr("Add the selected users to a team"), submit) && teams->count() > 0)
            return;
        fetchAllPages(client(), form, u"/api/teams/search"_s, &TeamPage::teams, [form, teams](const Result<std::vector<TeamReport>> &all) {
            if (!all)
                return form->reject(all.error().detail);
            teams->clear();
            for (const TeamReport &team : *all)
                teams->addItem(team.name, QVariant::fromValue(team));
        });
    };
    rowActions().place(writing(rowActions().create(
                                   u"users-round"_s, tr("Add to team…"), [](const QVariantList &rows) { return !rows.isEmpty(); }, open),
                               u"teams.permissions:write"_s));
}

void UsersPage::addFileActions()
{
    const auto chooseFile = [this] {
        chooseFileToRead(this, tr("Import users"), tr("Tables (*.csv *.tsv *.txt)"), [this](const QString &path) { importFrom(path); });
    };
    writing(addListAction(u"upload"_s, tr("Import…"), chooseFile), u"org.users:write"_s);
    addListAction(u"download"_s, tr("Export…"),
                  [this] { chooseFileToWrite(this, tr("Export users"), u"users.csv"_s, [this](const QString &path) { exportTo(path); }); });
    connect(m_fileNote, &Banner::actionTriggered, m_fileNote, &Banner::clear);
    addTaskView(m_import);
    connect(m_import, &UserImportView::requested, &plan(), &ChangePlan::setResult);
    connect(m_import, &UserImportView::accepted, this, [this](const AccessChanges &changes, const QString &notice) {
        if (!notice.isEmpty())
            m_fileNote->showMessage(State::Warning, {}, notice, tr("Close"));
        plan().discard(); // what a stopped import left pending is not part of this review
        plan().collect(changes);
        plan().apply();
    });
}

void UsersPage::importFrom(const QString &path)
{
    if (!m_people)
        return m_fileNote->showMessage(State::Warning, tr("Nothing was imported."), tr("The list of users has not been loaded yet."),
                                       tr("Close"));
    m_fileNote->clear();
    m_import->open(path, m_organisation);
}

void UsersPage::exportTo(const QString &path)
{
    QVariantList rows = list().selectedValues();
    if (rows.size() < 2) {
        rows.clear();
        for (int row = 0; row < list().rows().rowCount(); ++row)
            rows.append(list().rows().index(row, 0).data(KeyedModel::ValueRole));
    }
    const auto write = [path, rows] {
        std::vector<UserRow> people;
        for (const QVariant &row : rows)
            people.push_back(row.value<UserRow>());
        return writeAtomically(path, usersCsvOf(people).toStdString());
    };
    offThread(this, write, [this, path, count = rows.size()](const Result<void> &written) {
        if (written)
            m_fileNote->showMessage(State::Ok, {}, tr("Users exported to %1: %2.").arg(path, QString::number(count)), tr("Close"));
        else
            m_fileNote->showMessage(State::Warning, tr("Nothing was exported."), written.error().detail, tr("Close"));
    });
}

} // namespace mdash::console

#include "moc_userspage.cpp"
