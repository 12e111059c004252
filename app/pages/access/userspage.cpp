#include "pages/access/userspage.h"

#include "client/wholefile.h"
#include "models/offthread.h"
#include "pages/access/accessform.h"
#include "pages/access/accessrows.h"
#include "pages/access/longlists.h"
#include "pages/access/permissiontab.h"
#include "pages/access/rowacts.h"
#include "pages/access/teamchanges.h"
#include "pages/access/userchanges.h"
#include "pages/access/userimport.h"
#include "widgets/banner.h"
#include "widgets/filechoice.h"
#include "widgets/rowsview.h"

#include <QComboBox>
#include <QLineEdit>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

UsersPage::UsersPage(ClusterClient &client, Jobs &jobs, QWidget *parent)
    : AccessPage({u"users"_s, tr("Users"), tr("Access"), u"users"_s},
                 {u"/api/users/search"_s, peopleColumns(), 5, tr("Filter, such as role:admin -state:disabled ana"), tr("Nobody matches.")},
                 client, jobs, parent),
      m_fileNote(new Banner(this))
{
    addAboveList(m_fileNote);
    offerAdding();
    addProfileTab();
    addOrganisationsTab();
    addTeamsTab();
    addSessionsTab();
    addTab(new PermissionTab(client, *this, u"users"_s));
    addHistoryTab(u"user"_s);
    addInvitationsTab();
    offerFiles();
    offerChanges();
}

void UsersPage::load()
{
    client().ask<OrganisationHit>({.path = u"/api/org"_s}, this, [this](const Result<OrganisationHit> &organisation) {
        if (!organisation)
            return loadFailed(organisation.error());
        m_organisation = *organisation;
        askForPeople(client(), this, [this](const Result<People> &people) {
            if (!people)
                return loadFailed(people.error());
            m_people = *people;
            showRows([all = *people] { return peopleRows(*all); });
        });
    });
}

void UsersPage::offerAdding()
{
    AccessForm *form = addForm(tr("Add user"));
    QLineEdit *login = form->addText(tr("Login")), *name = form->addText(tr("Name")), *email = form->addText(tr("E-mail"));
    QLineEdit *password = form->addPassword(tr("Password"));
    QComboBox *role = form->addRole();
    const auto submit = [=, this] {
        const Person wanted{.login = login->text().trimmed(),
                            .name = name->text().trimmed(),
                            .email = email->text().trimmed(),
                            .role = role->currentData().toString()};
        if (wanted.login.isEmpty() && wanted.email.isEmpty())
            return form->refuse(tr("Expected a login or an e-mail address."));
        const AccessChange change = userCreation(wanted, password->text(), m_organisation.id);
        perform(*form, change, [this, made = change.about] { showObject(made); });
    };
    changesCluster(addListAct(u"plus"_s, tr("Add user…"), [form, submit] { form->open(tr("New user"), submit); }));
}

void UsersPage::offerChanges()
{
    const auto giveRole = [this](const Person &person, const QString &role) {
        return membershipChange(person, {m_organisation.id, m_organisation.name, person.role}, role);
    };
    acts().forEachWithRole<Person>(tr("Set role"), giveRole);
    offerTeams();
    acts().forEach<Person>(u"pause"_s, tr("Disable"), [](const Person &person) { return userSwitch(person, true); });
    acts().forEach<Person>(u"play"_s, tr("Enable"), [](const Person &person) { return userSwitch(person, false); });
    acts().forEach<Person>(u"unplug"_s, tr("Sign out everywhere"),
                           [](const Person &person) { return userSignOut(person.id, person.login); });
    acts().forEach<Person>(u"trash-2"_s, tr("Delete"), [this](const Person &person) { return userDeletion(person, m_organisation.id); });
    acts().forEach<Person>(u"building-2"_s, tr("Remove from the organisation"),
                           [giveRole](const Person &person) { return giveRole(person, {}); });
}

void UsersPage::offerTeams()
{
    AccessForm *form = addForm(tr("Add to the team"));
    QComboBox *teams = form->addChoice(tr("Team"));
    const auto submit = [=, this] {
        if (teams->currentIndex() < 0)
            return form->refuse(tr("There is no team yet. Add one on the page Teams."));
        AccessChanges changes;
        for (const QVariant &row : list().selectedValues()) {
            const auto person = row.value<Person>();
            changes.push_back(teamJoining(teams->currentData().value<TeamReport>(), person.login, std::make_shared<qint64>(person.id)));
        }
        form->finish();
        plan().take(changes);
    };
    const auto open = [=, this](const QVariantList &) {
        if (!form->open(tr("Add the selected users to a team"), submit) && teams->count() > 0)
            return;
        askAllPages(client(), form, u"/api/teams/search"_s, &TeamPage::teams, [form, teams](const Result<std::vector<TeamReport>> &all) {
            if (!all)
                return form->refuse(all.error().detail);
            teams->clear();
            for (const TeamReport &team : *all)
                teams->addItem(team.name, QVariant::fromValue(team));
        });
    };
    acts().place(changesCluster(acts().make(
        u"users"_s, tr("Add to team…"), [](const QVariantList &rows) { return !rows.isEmpty(); }, open)));
}

void UsersPage::offerFiles()
{
    changesCluster(addListAct(u"file-text"_s, tr("Import…"), [this] {
        chooseFileToRead(this, tr("Import users"), tr("Tables (*.csv *.tsv *.txt)"), [this](const QString &path) { importFrom(path); });
    }));
    addListAct(u"download"_s, tr("Export…"),
               [this] { chooseFileToWrite(this, tr("Export users"), u"users.csv"_s, [this](const QString &path) { exportTo(path); }); });
    connect(m_fileNote, &Banner::acted, m_fileNote, &Banner::clear);
}

void UsersPage::importFrom(const QString &path)
{
    struct Import
    {
        UsersFile file;
        AccessChanges changes;
    };
    const auto show = [this](const Result<Import> &read) {
        if (!read)
            return m_fileNote->say(State::Warning, tr("Nothing was imported."), read.error().detail, tr("Close"));
        QString note =
            tr("Users in the file: %1. Changes that wait in the plan: %2.").arg(read->file.users.size()).arg(read->changes.size());
        if (!read->file.ignoredColumns.isEmpty())
            note += u' ' + tr("Columns that are ignored: %1.").arg(read->file.ignoredColumns.join(u", "_s));
        m_fileNote->say(State::Info, {}, note, tr("Close"));
        plan().collect(read->changes);
    };
    askAllPages(client(), this, u"/api/teams/search"_s, &TeamPage::teams, [this, path, show](const Result<std::vector<TeamReport>> &teams) {
        if (!teams)
            return show(tl::unexpected(teams.error()));
        if (!m_people)
            return show(fail(ErrorCode::Unavailable, tr("The list of users is not there yet.")));
        const auto compare = [teams = *teams, people = m_people, organisation = m_organisation](const UsersFile &file) {
            return importChangesOf(file.users, *people, teams, organisation).map([&file](AccessChanges changes) {
                return Import{file, std::move(changes)};
            });
        };
        offThread(
            this, [path, compare] { return readUsersFile(path).and_then(compare); }, show);
    });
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
        std::vector<Person> people;
        for (const QVariant &row : rows)
            people.push_back(row.value<Person>());
        return writeWhole(path, usersCsvOf(people).toStdString());
    };
    offThread(this, write, [this, path, count = rows.size()](const Result<void> &written) {
        if (written)
            m_fileNote->say(State::Ok, {}, tr("Users written to %1: %2.").arg(path, QString::number(count)), tr("Close"));
        else
            m_fileNote->say(State::Warning, tr("Nothing was exported."), written.error().detail, tr("Close"));
    });
}

} // namespace mdash::console

#include "moc_userspage.cpp"
