#include "pages/dashboards/grantspane.h"

#include "api/accesslists.h"
#include "api/contentdetails.h"
#include "models/dashboardfolders.h"
#include "models/dashboardtext.h"
#include "models/peoplerows.h"
#include "pages/dashboards/audiencepane.h"
#include "widgets/banner.h"
#include "widgets/buttons.h"
#include "widgets/card.h"
#include "widgets/page.h"
#include "widgets/rowsview.h"

#include <QAction>
#include <QComboBox>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QTabWidget>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

/// The row's value is a QStringList: the subject (empty if inherited), its name, and the permission.
Row grantRow(const DashboardGrant &grant, const QString &title, std::size_t number)
{
    const QString name = grant.userId > 0 ? grant.userLogin : grant.teamId > 0 ? grant.team : roleText(grant.role);
    const QString who = grant.userId > 0   ? GrantsPane::tr("User %1")
                        : grant.teamId > 0 ? GrantsPane::tr("Team %1")
                                           : GrantsPane::tr("Role %1");
    const QString subject = grant.userId > 0   ? u"users/%1"_s.arg(grant.userId)
                            : grant.teamId > 0 ? u"teams/%1"_s.arg(grant.teamId)
                                               : QString(u"builtInRoles/"_s + grant.role);
    const auto [permission, right] = grant.permission >= 4   ? std::pair(u"Admin"_s, GrantsPane::tr("Admin"))
                                     : grant.permission >= 2 ? std::pair(u"Edit"_s, GrantsPane::tr("Edit"))
                                                             : std::pair(u"View"_s, GrantsPane::tr("View"));
    return {grant.inherited ? QString::number(number) : subject,
            {{who.arg(name), {}}, {right, grant.permission}, {grant.inherited ? GrantsPane::tr("Parent folder") : title, {}}},
            {},
            QStringList{grant.inherited ? QString() : subject, name, permission}};
}

/// Passes `users/7` or `teams/3` to @p done, or an empty string if @p name is not found.
void findGrantSubject(ClusterClient &client, QObject *context, bool isTeam, const QString &name,
                      const std::function<void(const Result<QString> &)> &done)
{
    const QString encoded = QString::fromLatin1(QUrl::toPercentEncoding(name));
    if (isTeam) {
        return client.fetch<TeamPage>({.path = u"/api/teams/search?name="_s + encoded}, context, [done](const Result<TeamPage> &page) {
            done(page.map(
                [](const TeamPage &found) { return found.teams.empty() ? QString() : u"teams/%1"_s.arg(found.teams.front().id); }));
        });
    }
    using Members = std::vector<MemberHit>;
    client.fetch<Members>({.path = u"/api/org/users/lookup?limit=1000&query="_s + encoded}, context,
                          [done, name](const Result<Members> &members) {
                              done(members.map([&name](const Members &all) {
                                  const auto found = std::ranges::find_if(
                                      all, [&name](const MemberHit &each) { return each.login.compare(name, Qt::CaseInsensitive) == 0; });
                                  return found == all.end() ? QString() : u"users/%1"_s.arg(found->userId);
                              }));
                          });
}

} // namespace

GrantsPane::GrantsPane(ClusterClient &client, Jobs &jobs, QWidget *parent)
    : QWidget(parent), m_client(client), m_jobs(jobs),
      m_grants({{u"who"_s, tr("Granted to")}, {u"permission"_s, tr("Permission")}, {u"source"_s, tr("Granted on")}}),
      m_heading(new Heading({}, this, Heading::Level::Detail)), m_view(new RowsView(m_grants, this)), m_prompt(new Banner(this)),
      m_audience(new AudiencePane(client, this))
{
    m_heading->setTextFormat(Qt::PlainText);
    m_heading->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    m_view->setAccessibleName(tr("Permissions"));
    m_view->setSelectionMode(QAbstractItemView::SingleSelection);
    m_view->setWideColumn(0);
    m_view->setEmptyText(tr("No permissions are granted here."), u"lock"_s);
    auto *granted = new QVBoxLayout(new QWidget(this));
    granted->setContentsMargins(0, 6, 0, 0);
    granted->addWidget(m_view, 1);
    granted->addWidget(
        hintLabel(tr("The Admin role, links, reports and permissions inside a folder give access too. See “Who can see this?”.")));
    granted->addWidget(m_prompt);
    granted->addLayout(createForm());
    auto *tabs = new QTabWidget(this);
    tabs->setDocumentMode(true);
    tabs->setAccessibleName(tr("Access"));
    tabs->addTab(granted->parentWidget(), tr("Granted"));
    tabs->addTab(m_audience, tr("Who can see this?"));
    auto *layout = new QVBoxLayout(this);
    layout->addWidget(m_heading);
    layout->addWidget(tabs, 1);
    connect(m_view, &RowsView::selectionMoved, this, &GrantsPane::onSelection);
    connect(m_prompt, &Banner::actionTriggered, this, [this] { submit(m_object, m_view->selectedKeys().value(0), {}); });
    open({});
}

QLayout *GrantsPane::createForm()
{
    m_who = new QComboBox(this);
    m_who->setAccessibleName(tr("Granted to"));
    m_who->addItem(tr("User"), u"users"_s);
    m_who->addItem(tr("Team"), u"teams"_s);
    for (const QString &role : {u"Viewer"_s, u"Editor"_s})
        m_who->addItem(tr("Role %1").arg(roleText(role)), QString(u"builtInRoles/"_s + role));
    m_name = new QLineEdit(this);
    m_name->setAccessibleName(tr("Login or team name"));
    m_name->setPlaceholderText(m_name->accessibleName());
    m_right = new QComboBox(this);
    m_right->setAccessibleName(tr("Permission"));
    m_right->addItem(tr("View"), u"View"_s);
    m_right->addItem(tr("Edit"), u"Edit"_s);
    m_right->addItem(tr("Admin"), u"Admin"_s);
    m_grant = needsPermission(changesCluster(new QPushButton(tr("Grant"), this)), u"dashboards.permissions:write"_s);
    m_remove = changesCluster(new QPushButton(tr("Revoke…"), this));
    auto *row = new QHBoxLayout;
    for (QWidget *part : std::initializer_list<QWidget *>{m_who, m_name, m_right, primary(m_grant), destructive(m_remove)})
        row->addWidget(part, part == m_name ? 1 : 0);
    connect(m_who, &QComboBox::currentIndexChanged, this, [this] { m_name->setEnabled(!m_who->currentData().toString().contains(u'/')); });
    connect(m_name, &QLineEdit::returnPressed, m_grant, &QPushButton::click);
    connect(m_grant, &QPushButton::clicked, this, &GrantsPane::grant);
    m_revoke = destructive(changesCluster(new QAction(m_remove->text(), this)));
    m_view->addRowAction(m_revoke);
    connect(m_revoke, &QAction::triggered, m_remove, &QPushButton::click);
    connect(m_remove, &QPushButton::clicked, this, [this] {
        const QString name = m_view->selectedValues().value(0).toStringList().value(1);
        m_prompt->confirmDestructive(tr("Revoke the permission of %1 on %2?").arg(name, m_object.title),
                                     tr("Permissions from other entries and from parent folders remain."), tr("Revoke"), {});
    });
    return row;
}

void GrantsPane::open(const ContentHit &object)
{
    const bool isAnother = object.uid != m_object.uid;
    m_object = object;
    m_audience->open(object);
    m_heading->setText(tr("Permissions of the folder %1").arg(object.title));
    m_heading->setVisible(isFolderHit(object));
    m_grant->setEnabled(!object.uid.isEmpty());
    if (!isAnother && !object.uid.isEmpty())
        return;
    m_view->clearSelection();
    m_grants.setRows({});
    setFreshness(*this, Freshness::Loading);
    onSelection();
}

void GrantsPane::refresh()
{
    const auto take = [this, uid = m_object.uid](const Result<std::vector<DashboardGrant>> &grants) {
        if (uid != m_object.uid)
            return;
        showOutcome(*this, grants);
        if (!grants)
            return;
        std::vector<Row> rows;
        for (const DashboardGrant &grant : *grants)
            rows.push_back(grantRow(grant, m_object.title, rows.size()));
        m_grants.setRows(rows);
    };
    if (!m_object.uid.isEmpty())
        m_client.fetch<std::vector<DashboardGrant>>({.path = contentPath(m_object) + "/permissions"_L1}, this, take);
}

void GrantsPane::keyPressEvent(QKeyEvent *event)
{
    event->matches(QKeySequence::Cancel) ? m_prompt->clear() : QWidget::keyPressEvent(event);
}

void GrantsPane::onSelection()
{
    const QStringList chosen = m_view->selectedValues().value(0).toStringList();
    const QString subject = chosen.value(0);
    m_prompt->clear();
    m_remove->setEnabled(!subject.isEmpty());
    m_revoke->setEnabled(!subject.isEmpty());
    if (subject.isEmpty() || m_name->isModified())
        return;
    const bool isRole = subject.startsWith("builtIn"_L1);
    m_who->setCurrentIndex(std::max(0, m_who->findData(isRole ? subject : subject.section(u'/', 0, 0))));
    m_name->setText(isRole ? QString() : chosen.value(1));
    m_right->setCurrentIndex(m_right->findData(chosen.value(2)));
}

void GrantsPane::grant()
{
    const QString who = m_who->currentData().toString(), name = m_name->text().trimmed(), permission = m_right->currentData().toString();
    if (who.contains(u'/'))
        return submit(m_object, who, permission);
    if (name.isEmpty()) {
        m_prompt->showMessage(State::Down, {}, tr("Enter a login or a team name."));
        return m_name->setFocus();
    }
    findGrantSubject(m_client, this, who == "teams"_L1, name, [this, name, permission, object = m_object](const Result<QString> &subject) {
        if (subject && !subject->isEmpty())
            return submit(object, *subject, permission);
        m_prompt->showMessage(State::Down, {},
                              subject ? UserText(tr("%1 was not found in this organisation.").arg(name)) : subject.error().detail);
    });
}

void GrantsPane::submit(const ContentHit &object, const QString &subject, const QString &permission)
{
    m_prompt->clear();
    const QString path = accessControlPath(object) + u'/' + subject;
    const WriteRequest change{.subject = object.title,
                              .call = ApiCall::submit("POST", path, R"({"permission":)" + jsonText(permission) + '}'),
                              .idempotency = WriteRequest::Idempotency::Idempotent};
    runBatch(m_client, m_jobs, this, tr("Change the permissions of %1").arg(object.title), {change}, [this](const BatchResults &results) {
        if (!results.empty() && !results.front())
            return m_prompt->showMessage(State::Down, {}, results.front().error().detail);
        m_name->setModified(false);
        refresh();
    });
}

} // namespace mdash::console

#include "moc_grantspane.cpp"
