#include "pages/access/teamspage.h"

#include "pages/access/accessform.h"
#include "pages/access/accessrows.h"
#include "pages/access/permissiontab.h"
#include "pages/access/rowactions.h"
#include "pages/access/teamchanges.h"
#include "widgets/buttons.h"
#include "widgets/rowsview.h"

#include <QLineEdit>
#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

TeamsPage::TeamsPage(ClusterClient &client, Jobs &jobs, QWidget *parent)
    : AccessPage({u"teams"_s, tr("Teams"), tr("Access"), u"users-round"_s},
                 {u"/api/teams/search"_s, teamColumns(), tr("Filter by name or e-mail"),
                  tr("No team matches. A team gives all its members the same permissions.")},
                 client, jobs, parent)
{
    addNamingActions();
    destructive(rowActions().forEach<TeamReport>(u"trash-2"_s, tr("Delete…"), u"teams:delete"_s, &teamDeletion));
    addMembersTab();
    addGrantsTab();
    addTab(new PermissionTab(client, *this, u"teams"_s));
    addHistoryTab(u"team"_s);
}

void TeamsPage::load()
{
    loadPages(&TeamPage::teams, &teamRows);
}

void TeamsPage::addNamingActions()
{
    AccessForm *form = addForm(tr("Save"));
    QLineEdit *name = form->addText(tr("Name")), *email = form->addEmail();
    form->require(name, tr("Enter a name."));
    const auto save = [=, this](const std::optional<TeamReport> &team, const Conflicts &conflicts) {
        const QString wanted = name->text().trimmed(), address = email->text().trimmed();
        perform(*form, team ? teamEdit(*team, wanted, address, conflicts) : teamCreation(wanted, address),
                [this, wanted] { showObject(wanted); });
    };
    const auto rename = [=](const TeamReport &team) {
        if (!form->open(tr("Edit the team %1").arg(team.name), [save, team, conflicts = Conflicts()] { save(team, conflicts); }))
            return;
        name->setText(team.name);
        email->setText(team.email);
    };
    const auto add = [form, save] { form->open(tr("New team"), [save] { save({}, {}); }); };
    primary(writing(addListAction(u"plus"_s, tr("Add team…"), add), u"teams:create"_s));
    list().setDefaultAction(
        rowActions().place(writing(rowActions().ofOne<TeamReport>(u"pencil"_s, tr("Edit team…"), rename), u"teams:write"_s)));
}

void TeamsPage::addMembersTab()
{
    RelatedRows *tab = addTab(new RelatedRows(client(), *this, tr("Members"), teamMemberColumns(), tr("This team has no members yet.")));
    tab->readFrom<std::vector<TeamMemberReport>>(u"/api/teams/%1/members"_s, &teamMemberRows);
    link(tab->view(), u"users"_s);
    AccessForm *form = addForm(tr("Add members"));
    QLineEdit *logins = form->addText(tr("Logins"));
    form->require(logins, tr("Enter one or more logins, separated by commas."));
    const auto add = [=, this](const TeamReport &team) {
        AccessChanges changes;
        for (const QString &login : logins->text().trimmed().split(QRegularExpression(u"\\s*[,;\\n]\\s*"_s), Qt::SkipEmptyParts))
            changes.push_back(teamJoining(team, login));
        if (changes.size() == 1)
            return perform(*form, changes.front());
        form->finish();
        plan().setResult(changes);
    };
    const auto open = [form, add](const TeamReport &team) {
        form->open(tr("New members of %1").arg(team.name), [add, team] { add(team); });
    };
    const QString permission = u"teams.permissions:write"_s;
    RowActions &memberActions = tab->rowActions();
    memberActions.place(writing(rowActions().ofOne<TeamReport>(u"user-plus"_s, tr("Add members…"), open), permission));
    const auto selected = [this] { return selectedValue().value<TeamReport>(); };
    memberActions.forEach<TeamMemberReport>(u"shield-check"_s, tr("Make admin"), permission, [selected](const TeamMemberReport &each) {
        return teamRoleChange(selected(), each, teamAdministrator);
    });
    memberActions.forEach<TeamMemberReport>(u"user"_s, tr("Make member"), permission,
                                            [selected](const TeamMemberReport &each) { return teamRoleChange(selected(), each, 0); });
    memberActions.forEach<TeamMemberReport>(u"x"_s, tr("Remove from team"), permission, [selected](const TeamMemberReport &each) {
        return teamLeaving(selected(), each.login, each.userId);
    });
}

void TeamsPage::addGrantsTab()
{
    RelatedRows *tab = addTab(
        new RelatedRows(client(), *this, tr("Content"), teamGrantColumns(), tr("This team has no permissions on folders or dashboards.")));
    tab->readFrom<std::vector<TeamGrant>>(u"/api/teams/%1/grants"_s, &teamGrantRows);
    connect(&tab->view(), &RowsView::activated, this, [this](const QModelIndex &index) {
        if (const auto grant = index.data(KeyedModel::ValueRole).value<TeamGrant>(); grant.kind == "dashboard"_L1)
            Q_EMIT pageRequested(u"dashboards"_s, grant.uid);
    });
}

} // namespace mdash::console

#include "moc_teamspage.cpp"
