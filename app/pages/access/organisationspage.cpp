#include "pages/access/organisationspage.h"

#include "pages/access/accessform.h"
#include "pages/access/accessrows.h"
#include "pages/access/accesstexts.h"
#include "pages/access/relatedrows.h"
#include "pages/access/rowactions.h"
#include "pages/access/userchanges.h"
#include "widgets/buttons.h"
#include "widgets/rowsview.h"

#include <QAction>
#include <QComboBox>
#include <QLineEdit>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

QString organisationPath(const OrganisationHit &organisation)
{
    return u"/api/orgs/%1"_s.arg(organisation.id);
}

AccessChange organisationCreation(const QString &name)
{
    using Found = std::vector<OrganisationHit>;
    const QString search = u"/api/orgs?name="_s + queryValueOf(name);
    const ExistenceCheck existenceCheck = existenceCheckBy<Found>(search, [](const Found &found) { return !found.empty(); });
    return {
        search, name, AccessTexts::tr("Add organisation"), {stepOf(creationRequest(u"/api/orgs"_s, {{u"name"_s, name}}, existenceCheck))}};
}

AccessChange organisationRenaming(const OrganisationHit &organisation, const QString &name, const Conflicts &conflicts)
{
    const QString path = organisationPath(organisation);
    const auto compare = lookupStep<OrganisationHit>(path, [=](const OrganisationHit &stored) {
        return conflicts.check({{AccessTexts::tr("Name"), organisation.name, name, stored.name}});
    });
    return {path + u" name"_s,
            organisation.name,
            AccessTexts::tr("Rename to %1").arg(name),
            {compare, stepOf(updateRequest("PUT", path, {{u"name"_s, name}}))}};
}

AccessChange organisationDeletion(const OrganisationHit &organisation)
{
    const QString path = organisationPath(organisation);
    return {path,
            organisation.name,
            AccessTexts::tr("Delete organisation"),
            {stepOf(removalRequest("DELETE", path))},
            AccessTexts::tr("Everything in it is deleted permanently. The accounts of its users are kept."),
            path + u"/usage"_s,
            true};
}

} // namespace

OrganisationsPage::OrganisationsPage(ClusterClient &client, Jobs &jobs, QWidget *parent)
    : AccessPage({u"organisations"_s, tr("Organisations"), tr("Access"), u"building-2"_s},
                 {u"/api/orgs/search"_s, organisationColumns(), tr("Filter by name"), tr("No organisation matches.")}, client, jobs, parent)
{
    addNamingActions();
    const auto remove = [&client](const OrganisationHit &each) {
        return each.id == client.organisation() ? MaybeChange() : organisationDeletion(each);
    };
    destructive(rowActions().forEach<OrganisationHit>(u"trash-2"_s, tr("Delete…"), u"orgs:delete"_s, remove))
        ->setToolTip(tr("To delete the current organisation, switch to another one first."));
    addMembersTab();
    addHistoryTab(u"organisation"_s);
}

void OrganisationsPage::load()
{
    fetchAllPages(client(), this, u"/api/orgs/search"_s, &OrganisationPage::orgs, [this](const Result<std::vector<OrganisationHit>> &all) {
        if (!all)
            return loadFailed(all.error());
        showRows([all, current = client().organisation()] { return organisationRows(*all, current); });
    });
}

void OrganisationsPage::addNamingActions()
{
    AccessForm *form = addForm(tr("Save"));
    QLineEdit *name = form->addText(tr("Name"));
    form->require(name, tr("Enter a name."));
    const auto save = [=, this](const OrganisationHit &known, const Conflicts &conflicts) {
        const QString wanted = name->text().trimmed();
        perform(*form,
                known.id == 0
                    ? organisationCreation(wanted)
                    : organisationRenaming(known, wanted, conflicts).undoneBy(organisationRenaming({known.id, wanted}, known.name, {})),
                [this, wanted] { showObject(wanted); });
    };
    const auto add = [form, save] { form->open(tr("New organisation"), [save] { save({}, {}); }); };
    const auto rename = [=](const OrganisationHit &known) {
        if (form->open(tr("Rename the organisation %1").arg(known.name),
                       [save, known, conflicts = Conflicts()] { save(known, conflicts); }))
            name->setText(known.name);
    };
    primary(writing(addListAction(u"plus"_s, tr("Add organisation…"), add), u"orgs:create"_s));
    list().setDefaultAction(
        rowActions().place(writing(rowActions().ofOne<OrganisationHit>(u"pencil"_s, tr("Rename…"), rename), u"orgs:write"_s)));
}

void OrganisationsPage::addMembersTab()
{
    RelatedRows *tab = addTab(new RelatedRows(client(), *this, tr("Members"), organisationMemberColumns(), tr("No members.")));
    tab->readFrom<std::vector<OrgUserReport>>(u"/api/orgs/%1/users"_s, &organisationMemberRows);
    link(tab->view(), u"users"_s);
    AccessForm *form = addForm(tr("Add member"));
    QLineEdit *login = form->addText(tr("E-mail or login"));
    QComboBox *role = form->addRole();
    form->require(login, tr("Enter a login or an e-mail address."));
    const auto open = [=, this](const OrganisationHit &organisation) {
        form->open(tr("New member of %1").arg(organisation.name), [=, this] {
            const MembershipReport none{organisation.id, organisation.name, {}};
            if (const MaybeChange change = membershipChange({.login = login->text().trimmed()}, none, role->currentData().toString()))
                perform(*form, *change);
        });
    };
    const auto giveRole = [this](const OrgUserReport &member, const QString &wanted) {
        return membershipChange({.id = member.userId, .login = member.login}, {selected().id, selected().name, member.role}, wanted);
    };
    tab->rowActions().place(writing(rowActions().ofOne<OrganisationHit>(u"user-plus"_s, tr("Add member…"), open), u"org.users:add"_s));
    tab->rowActions().forEachWithRole<OrgUserReport>(tr("Set role"), u"org.users:write"_s, giveRole);
    destructive(tab->rowActions().forEach<OrgUserReport>(u"user-x"_s, tr("Remove…"), u"org.users:remove"_s,
                                                         [giveRole](const OrgUserReport &member) { return giveRole(member, {}); }));
}

} // namespace mdash::console

#include "moc_organisationspage.cpp"
