#include "pages/users/userspage.h"

#include "api/describedjson.h"
#include "pages/users/newuserform.h"
#include "widgets/banner.h"
#include "widgets/filterbar.h"
#include "widgets/icons.h"
#include "widgets/rowsview.h"

#include <QAction>
#include <QMenu>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

QString userPath(const Person &person, const QString &act)
{
    return u"/api/admin/users/%1/%2"_s.arg(person.id).arg(act);
}

} // namespace

UsersPage::UsersPage(ClusterClient &client, Jobs &jobs, QWidget *parent)
    : Page({u"users"_s, tr("Users"), tr("Access"), u"users"_s}, parent), m_client(client), m_jobs(jobs), m_people(peopleColumns()),
      m_view(new RowsView(m_people, this)), m_form(new NewUserForm(this)), m_undo(new Banner(this))
{
    auto *bar = new FilterBar(*m_view, tr("Filter, such as role:admin -state:disabled ana"), this);
    makeActs(*bar);
    m_view->setWideColumn(2);
    m_view->setAccessibleName(tr("Users"));
    m_view->setEmptyText(tr("Nobody matches."));
    body().addWidget(bar);
    body().addWidget(m_undo);
    body().addWidget(m_form);
    body().addWidget(m_view, 1);
    connect(m_view, &RowsView::selectionMoved, this, &UsersPage::enableActs);
    connect(m_form, &NewUserForm::submitted, this, &UsersPage::addUser);
    connect(m_undo, &Banner::acted, this, [this] { switchAll(std::exchange(m_disabled, {}), true); });
    enableActs();
}

QAction *UsersPage::act(const QString &text, const QString &iconName, void (UsersPage::*run)())
{
    auto *action = new QAction(icon(iconName), text, this);
    connect(action, &QAction::triggered, this, run);
    addAction(action);
    return action;
}

void UsersPage::makeActs(FilterBar &bar)
{
    auto *add = new QAction(icon(u"plus"_s), tr("Add user…"), this);
    connect(add, &QAction::triggered, m_form, &NewUserForm::open);
    addAction(add);
    auto *role = new QAction(icon(u"key-round"_s), tr("Set role"), this);
    auto *roles = new QMenu(this);
    for (const QString &each : {u"Viewer"_s, u"Editor"_s, u"Admin"_s})
        connect(roles->addAction(roleText(each)), &QAction::triggered, this, [this, each] { setRole(each); });
    role->setMenu(roles);
    m_disable = act(tr("Disable"), u"pause"_s, &UsersPage::disable);
    m_enable = act(tr("Enable"), u"play"_s, &UsersPage::enable);
    QAction *signOutAct = act(tr("Sign out everywhere"), u"unplug"_s, &UsersPage::signOut);
    m_onSelection = {role, signOutAct};
    for (QAction *action : {add, role, m_disable, m_enable, signOutAct})
        bar.add(action);
}

void UsersPage::refresh()
{
    m_client.ask<std::vector<OrgUserReport>>({.path = u"/api/org/users"_s}, this,
                                             [this](const Result<std::vector<OrgUserReport>> &members) {
                                                 if (!members)
                                                     return setFailed(members.error());
                                                 m_members = *members;
                                                 showPeople();
                                                 setReady();
                                             });
    m_client.ask<std::vector<UserReport>>({.path = u"/api/users?perpage=5000"_s}, this, [this](const Result<std::vector<UserReport>> &all) {
        if (!all)
            return; // only server administrators see everybody
        m_everybody = *all;
        showPeople();
    });
}

void UsersPage::showPeople()
{
    const auto people = peopleOf(m_members, m_everybody);
    m_people.setRows(peopleRows(people));
    Q_EMIT badgeChanged({QString::number(people.size())});
    enableActs();
}

std::vector<Person> UsersPage::selected() const
{
    std::vector<Person> people;
    for (const QVariant &value : m_view->selectedValues())
        people.push_back(value.value<Person>());
    return people;
}

void UsersPage::enableActs()
{
    const auto people = selected();
    const auto isDisabled = [](const Person &person) { return person.isDisabled; };
    for (QAction *action : m_onSelection)
        action->setEnabled(!people.empty());
    m_disable->setEnabled(!std::all_of(people.begin(), people.end(), isDisabled));
    m_enable->setEnabled(std::any_of(people.begin(), people.end(), isDisabled));
}

void UsersPage::addUser(const NewUser &user, const QString &role)
{
    m_client.ask<MadeUser>(ApiCall::order("POST", u"/api/admin/users"_s, jsonOf(user)), this,
                           [this, user, role](const Result<MadeUser> &made) {
                               if (!made)
                                   return m_form->refuse(made.error().detail);
                               m_form->clear();
                               const QString name = user.login.isEmpty() ? user.email : user.login;
                               runOrders(m_client, m_jobs, this, tr("Add user %1 as %2").arg(name, roleText(role)),
                                         {{name, ApiCall::order("PATCH", u"/api/org/users/%1"_s.arg(made->id), jsonOf(RoleChange{role}))}},
                                         [this](const OrderResults &) { refresh(); });
                           });
}

void UsersPage::setRole(const QString &role)
{
    std::vector<Order> orders;
    QStringList names;
    for (const Person &person : selected()) {
        names.append(person.login);
        const std::string change = jsonOf(RoleChange{role});
        orders.push_back({person.login, ApiCall::order("PATCH", u"/api/org/users/%1"_s.arg(person.id), change)});
    }
    runOrders(m_client, m_jobs, this, tr("Give %1 the role %2").arg(names.join(u", "_s), roleText(role)), orders,
              [this](const OrderResults &) { refresh(); });
}

void UsersPage::switchAll(const std::vector<Person> &people, bool isOn)
{
    std::vector<Order> orders;
    QStringList names;
    for (const Person &person : people) {
        if (person.isDisabled != isOn)
            continue;
        names.append(person.login);
        orders.push_back({person.login, ApiCall::order("POST", userPath(person, isOn ? u"enable"_s : u"disable"_s))});
    }
    m_undo->clear();
    const QString title = (isOn ? tr("Enable %1") : tr("Disable %1")).arg(names.join(u", "_s));
    runOrders(m_client, m_jobs, this, title, orders, [this, people, isOn, names](const OrderResults &results) {
        if (!isOn && std::any_of(results.begin(), results.end(), [](const Result<void> &result) { return result.has_value(); })) {
            m_disabled = people;
            for (Person &person : m_disabled)
                person.isDisabled = true;
            m_undo->say(State::Info, {}, tr("%1 cannot sign in any more.").arg(names.join(u", "_s)), tr("Undo"));
        }
        refresh();
    });
}

void UsersPage::disable()
{
    switchAll(selected(), false);
}

void UsersPage::enable()
{
    switchAll(selected(), true);
}

void UsersPage::signOut()
{
    std::vector<Order> orders;
    QStringList names;
    for (const Person &person : selected()) {
        names.append(person.login);
        orders.push_back({person.login, ApiCall::order("POST", userPath(person, u"logout"_s))});
    }
    runOrders(m_client, m_jobs, this, tr("Sign out %1 everywhere").arg(names.join(u", "_s)), orders,
              [this](const OrderResults &) { refresh(); });
}

} // namespace mdash::console

#include "moc_userspage.cpp"
