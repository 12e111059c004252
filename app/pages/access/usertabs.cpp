#include "pages/access/userspage.h"

#include "pages/access/accessform.h"
#include "pages/access/accessrows.h"
#include "pages/access/longlists.h"
#include "pages/access/relatedrows.h"
#include "pages/access/rowacts.h"
#include "pages/access/teamchanges.h"
#include "pages/access/userchanges.h"
#include "widgets/rowsview.h"

#include <QCheckBox>
#include <QClipboard>
#include <QComboBox>
#include <QGuiApplication>
#include <QLineEdit>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

void UsersPage::addProfileTab()
{
    RelatedRows *tab = addTab(new RelatedRows(client(), *this, tr("Profile"), profileFactColumns(), {}));
    tab->readFrom<ProfileReport>(u"/api/users/%1"_s, &profileFactRows);
    offerEditing(tab->acts());
    offerPassword(tab->acts());
}

void UsersPage::offerEditing(RowActs &profileActs)
{
    AccessForm *form = addForm(tr("Save"));
    QLineEdit *login = form->addText(tr("Login")), *name = form->addText(tr("Name")), *email = form->addText(tr("E-mail"));
    QCheckBox *isServerAdmin = form->addTick(tr("Server administrator"));
    const auto before = std::make_shared<Person>();
    const auto submit = [=, this](const Conflicts &conflicts) {
        Person wanted = *before;
        wanted.login = login->text().trimmed();
        wanted.name = name->text().trimmed();
        wanted.email = email->text().trimmed();
        wanted.isServerAdmin = isServerAdmin->isChecked();
        perform(*form, userEdit(*before, wanted, conflicts));
    };
    const auto open = [=](const Person &person) {
        if (!form->open(tr("Profile of %1").arg(person.login), [submit, conflicts = Conflicts()] { submit(conflicts); }))
            return;
        *before = person;
        login->setText(person.login);
        name->setText(person.name);
        email->setText(person.email);
        isServerAdmin->setChecked(person.isServerAdmin);
    };
    profileActs.place(changesCluster(acts().ofOne<Person>(u"pencil"_s, tr("Edit user…"), open)));
}

void UsersPage::offerPassword(RowActs &profileActs)
{
    AccessForm *form = addForm(tr("Set password"));
    QLineEdit *password = form->addPassword(tr("New password")), *again = form->addPassword(tr("Once more"));
    const auto open = [=, this](const Person &person) {
        form->open(tr("New password for %1. Their other sessions end.").arg(person.login), [=, this] {
            if (password->text() != again->text())
                return form->refuse(tr("The two passwords differ."));
            perform(*form, userPasswordChange(person, password->text()));
        });
    };
    profileActs.place(changesCluster(acts().ofOne<Person>(u"key-round"_s, tr("Set password…"), open)));
}

void UsersPage::addOrganisationsTab()
{
    RelatedRows *tab = addTab(new RelatedRows(client(), *this, tr("Organisations"), membershipColumns(), tr("In no organisation.")));
    tab->readFrom<std::vector<MembershipReport>>(u"/api/users/%1/orgs"_s, &membershipRows);
    AccessForm *form = addForm(tr("Add to the organisation"));
    QComboBox *organisations = form->addChoice(tr("Organisation")), *role = form->addRole();
    const auto fill = [form, organisations](const Result<std::vector<OrganisationHit>> &all) {
        if (!all)
            return form->refuse(all.error().detail);
        organisations->clear();
        for (const OrganisationHit &each : *all)
            organisations->addItem(each.name, each.id);
    };
    const auto open = [=, this](const Person &person) {
        const bool isNew = form->open(tr("Another organisation for %1").arg(person.login), [=, this] {
            const MembershipReport none{organisations->currentData().toLongLong(), organisations->currentText(), {}};
            if (const MaybeChange change = membershipChange(person, none, role->currentData().toString()); change && none.orgId)
                perform(*form, *change);
        });
        if (isNew || organisations->count() == 0)
            askAllPages(client(), form, u"/api/orgs/search"_s, &OrganisationPage::orgs, fill);
    };
    tab->acts().place(changesCluster(acts().ofOne<Person>(u"plus"_s, tr("Add to an organisation…"), open)));
    const auto giveRole = [this](const MembershipReport &now, const QString &wanted) { return membershipChange(selected(), now, wanted); };
    tab->acts().forEachWithRole<MembershipReport>(tr("Set role there"), giveRole);
    tab->acts().forEach<MembershipReport>(u"x"_s, tr("Remove from there"),
                                          [giveRole](const MembershipReport &now) { return giveRole(now, {}); });
}

void UsersPage::addTeamsTab()
{
    RelatedRows *tab = addTab(new RelatedRows(client(), *this, tr("Teams"), teamColumns(), tr("In no team of this organisation.")));
    tab->readFrom<std::vector<TeamReport>>(u"/api/users/%1/teams"_s, &teamRows);
    tab->acts().forEach<TeamReport>(u"x"_s, tr("Remove from the team"),
                                    [this](const TeamReport &team) { return teamLeaving(team, selected().login, selected().id); });
    link(tab->view(), u"teams"_s);
}

void UsersPage::addSessionsTab()
{
    RelatedRows *tab = addTab(new RelatedRows(client(), *this, tr("Sessions"), sessionColumns(), tr("Signed in nowhere.")));
    tab->readFrom<SessionPage>(u"/api/admin/sessions?userId=%1"_s, [](const SessionPage &page) { return sessionRows(page.sessions); });
    tab->acts().forEach<SessionReport>(u"unplug"_s, tr("Revoke session"), &sessionRevocation);
}

void UsersPage::addInvitationsTab()
{
    RelatedRows *tab = addTab(new RelatedRows(client(), *this, tr("All invitations"), invitationColumns(), tr("No invitation waits.")));
    tab->readFrom<std::vector<InvitationReport>>(u"/api/org/invites"_s, &invitationRows);
    tab->acts().place(tab->acts().ofOne<InvitationReport>(
        u"copy"_s, tr("Copy link"), [](const InvitationReport &invitation) { QGuiApplication::clipboard()->setText(invitation.url); }));
    tab->acts().forEach<InvitationReport>(u"x"_s, tr("Revoke invitation"), &invitationRevocation);

    AccessForm *form = addForm(tr("Invite"));
    QLineEdit *address = form->addText(tr("E-mail or login")), *name = form->addText(tr("Name"));
    QComboBox *role = form->addRole();
    QCheckBox *sendsMail = form->addTick(tr("Send the link by e-mail"));
    const auto submit = [=, this] {
        const QString invited = address->text().trimmed();
        if (invited.isEmpty())
            return form->refuse(tr("Expected a login or an e-mail address."));
        perform(*form, userInvitation(invited, name->text().trimmed(), role->currentData().toString(), sendsMail->isChecked()),
                [this, tab] { showTab(tab); });
    };
    changesCluster(addListAct(u"mail"_s, tr("Invite…"), [form, submit] { form->open(tr("New invitation"), submit); }));
}

} // namespace mdash::console
