#include "pages/access/userspage.h"

#include "pages/access/accessform.h"
#include "pages/access/accessrows.h"
#include "pages/access/pagination.h"
#include "pages/access/relatedrows.h"
#include "pages/access/rowactions.h"
#include "pages/access/teamchanges.h"
#include "pages/access/userchanges.h"
#include "widgets/buttons.h"
#include "widgets/rowsview.h"

#include <QCheckBox>
#include <QClipboard>
#include <QComboBox>
#include <QGuiApplication>
#include <QLineEdit>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

void UsersPage::followSelectedUsers()
{
    m_areAllRolesSynced =
        std::ranges::all_of(list().selectedValues(), [](const QVariant &row) { return row.value<UserRow>().isRoleSynced; });
    m_profile = {};
    rowActions().follow();
    loadProfile();
}

void UsersPage::loadProfile()
{
    const qint64 id = selected().id;
    if (id == 0)
        return;
    client().fetch<ProfileReport>({.path = u"/api/users/%1"_s.arg(id)}, this, [this, id](const Result<ProfileReport> &profile) {
        if (!profile || id != selected().id) // only server administrators can read the profile
            return;
        m_profile = *profile;
        rowActions().follow();
        const Cell created = momentCell(profile->createdAt);
        if (profile->isExternal)
            setFurtherFacts({{tr("Created"), created}, {tr("Managed by"), Cell{profile->authLabels.join(u", "_s)}}});
        else
            setFurtherFacts({{tr("Created"), created}});
    });
}

void UsersPage::addEditAction()
{
    AccessForm *form = addForm(tr("Save"));
    QLineEdit *login = form->addText(tr("Login")), *name = form->addText(tr("Name")), *email = form->addEmail();
    form->require(login, tr("Enter a login."));
    QCheckBox *isServerAdmin = form->addCheckBox(tr("Server administrator"));
    const auto before = std::make_shared<UserRow>();
    const auto submit = [=, this](const Conflicts &conflicts) {
        UserRow wanted = *before;
        wanted.login = login->text().trimmed();
        wanted.name = name->text().trimmed();
        wanted.email = email->text().trimmed();
        wanted.isServerAdmin = isServerAdmin->isChecked();
        perform(*form, userEdit(*before, wanted, conflicts));
    };
    const auto open = [=, this](const UserRow &user) {
        if (!form->open(tr("Profile of %1").arg(user.login), [submit, conflicts = Conflicts()] { submit(conflicts); }))
            return;
        *before = user;
        login->setText(user.login);
        name->setText(user.name);
        email->setText(user.email);
        isServerAdmin->setChecked(user.isServerAdmin);
        login->setDisabled(m_profile.isExternal);
        email->setDisabled(m_profile.isExternal);
        isServerAdmin->setDisabled(m_profile.isGrafanaAdminExternallySynced.value_or(false));
    };
    addDetailAction(writing(rowActions().ofOne<UserRow>(u"pencil"_s, tr("Edit user…"), open), u"users:write"_s));
}

void UsersPage::addPasswordAction()
{
    AccessForm *form = addForm(tr("Set password"));
    QLineEdit *password = form->addPassword(tr("New password")), *again = form->addPassword(tr("Confirm password"));
    form->addCheck([=] { return newPasswordProblem(password->text()); });
    form->addCheck([=] { return password->text() == again->text() ? QString() : tr("The passwords do not match."); });
    const auto open = [=, this](const QVariantList &rows) {
        const auto user = rows.value(0).value<UserRow>();
        form->open(tr("New password for %1. Their other sessions end.").arg(user.login),
                   [=, this] { perform(*form, userPasswordChange(user, password->text())); });
    };
    const auto isLocalUser = [this](const QVariantList &rows) { return rows.size() == 1 && !m_profile.isExternal; };
    addDetailAction(writing(rowActions().create(u"key-round"_s, tr("Set password…"), isLocalUser, open), u"users.password:write"_s));
}

void UsersPage::addOrganisationsTab()
{
    RelatedRows *tab =
        addTab(new RelatedRows(client(), *this, tr("Organisations"), membershipColumns(), tr("Not a member of any organisation.")));
    tab->readFrom<std::vector<MembershipReport>>(u"/api/users/%1/orgs"_s, &membershipRows);
    AccessForm *form = addForm(tr("Add to the organisation"));
    QComboBox *organisations = form->addChoice(tr("Organisation")), *role = form->addRole();
    const auto fill = [form, organisations](const Result<std::vector<OrganisationHit>> &all) {
        if (!all)
            return form->reject(all.error().detail);
        organisations->clear();
        for (const OrganisationHit &each : *all)
            organisations->addItem(each.name, each.id);
    };
    const auto open = [=, this](const UserRow &user) {
        const bool isNew = form->open(tr("Add %1 to an organisation").arg(user.login), [=, this] {
            const MembershipReport none{organisations->currentData().toLongLong(), organisations->currentText(), {}};
            if (const MaybeChange change = membershipChange(user, none, role->currentData().toString()); change && none.orgId)
                perform(*form, *change);
        });
        if (isNew || organisations->count() == 0)
            fetchAllPages(client(), form, u"/api/orgs/search"_s, &OrganisationPage::orgs, fill);
    };
    tab->rowActions().place(writing(rowActions().ofOne<UserRow>(u"plus"_s, tr("Add…"), open), u"users:write"_s));
    const auto giveRole = [this](const MembershipReport &now, const QString &wanted) {
        return m_profile.isExternallySynced.value_or(false) && !wanted.isEmpty() ? MaybeChange()
                                                                                 : membershipChange(selected(), now, wanted);
    };
    tab->rowActions().forEachWithRole<MembershipReport>(tr("Change role"), u"org.users:write"_s, giveRole);
    destructive(tab->rowActions().forEach<MembershipReport>(u"user-x"_s, tr("Remove…"), u"org.users:remove"_s,
                                                            [giveRole](const MembershipReport &now) { return giveRole(now, {}); }));
}

void UsersPage::addTeamsTab()
{
    RelatedRows *tab =
        addTab(new RelatedRows(client(), *this, tr("Teams"), teamColumns(), tr("Not a member of any team in this organisation.")));
    tab->readFrom<std::vector<TeamReport>>(u"/api/users/%1/teams"_s, &teamRows);
    tab->rowActions().forEach<TeamReport>(u"x"_s, tr("Remove from team"), u"teams.permissions:write"_s,
                                          [this](const TeamReport &team) { return teamLeaving(team, selected().login, selected().id); });
    link(tab->view(), u"teams"_s);
}

void UsersPage::addSessionsTab()
{
    RelatedRows *tab = addTab(new RelatedRows(client(), *this, tr("Sessions"), sessionColumns(false), tr("No active sessions.")));
    tab->readFrom<SessionPage>(u"/api/admin/sessions?userId=%1"_s,
                               [](const SessionPage &page) { return sessionRowsOfOneUser(page.sessions); });
    tab->rowActions().forEach<SessionReport>(u"log-out"_s, tr("Revoke session"), u"users.authtoken:write"_s, &sessionRevocation);
}

void UsersPage::addInvitationsTab()
{
    RelatedRows *tab =
        addSecondList(new RelatedRows(client(), *this, tr("Invitations"), invitationColumns(), tr("No pending invitations.")));
    tab->readFrom<std::vector<InvitationReport>>(u"/api/org/invites"_s, &invitationRows);
    tab->rowActions().place(tab->rowActions().ofOne<InvitationReport>(
        u"copy"_s, tr("Copy link"), [](const InvitationReport &invitation) { QGuiApplication::clipboard()->setText(invitation.url); }));
    tab->rowActions().forEach<InvitationReport>(u"x"_s, tr("Revoke invitation"), u"org.users:add"_s, &invitationRevocation);

    AccessForm *form = addForm(tr("Invite"));
    QLineEdit *address = form->addText(tr("E-mail or login")), *name = form->addText(tr("Name"));
    QComboBox *role = form->addRole();
    QCheckBox *sendsMail = form->addCheckBox(tr("Send the link by e-mail"));
    form->require(address, tr("Enter a login or an e-mail address."));
    form->addCheck([this, address] {
        const QString typed = address->text().trimmed();
        const auto isTyped = [&typed](const UserRow &each) { return each.login.compare(typed, Qt::CaseInsensitive) == 0; };
        // Only server administrators see the users of other organisations. For other callers, any text without an @ could be a login.
        const bool knowsAll = m_people && std::ranges::any_of(*m_people, &UserRow::isServerAdmin);
        const bool mayBeLogin = knowsAll ? std::ranges::any_of(*m_people, isTyped) : !typed.contains(u'@');
        return typed.isEmpty() || isEmailAddress(typed) || mayBeLogin
                   ? QString()
                   : tr("“%1” is neither a valid e-mail address nor the login of a user.").arg(typed.left(80));
    });
    const auto submit = [=, this] {
        const QString invited = address->text().trimmed();
        perform(*form, userInvitation(invited, name->text().trimmed(), role->currentData().toString(), sendsMail->isChecked()),
                [this, tab] { showList(tab); });
    };
    writing(addListAction(u"mail"_s, tr("Invite…"), [form, submit] { form->open(tr("New invitation"), submit); }), u"org.users:add"_s);
}

} // namespace mdash::console
