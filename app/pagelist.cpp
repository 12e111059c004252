#include "pagelist.h"

#include "pages/access/organisationspage.h"
#include "pages/access/serviceaccountspage.h"
#include "pages/access/sessionspage.h"
#include "pages/access/teamspage.h"
#include "pages/access/userspage.h"
#include "pages/alerting/contactpoints/contactpointspage.h"
#include "pages/alerting/ha/hapage.h"
#include "pages/alerting/instances/instancespage.h"
#include "pages/alerting/policies/policiespage.h"
#include "pages/alerting/rules/alertrulespage.h"
#include "pages/alerting/silences/silencespage.h"
#include "pages/audit/auditlogpage.h"
#include "pages/authentication/authenticationpage.h"
#include "pages/dashboards/dashboardspage.h"
#include "pages/database/databasepage.h"
#include "pages/datasources/datasourcespage.h"
#include "pages/licence/licencepage.h"
#include "pages/live/livepage.h"
#include "pages/maintenance/maintenancepage.h"
#include "pages/nodes/nodespage.h"
#include "pages/overview/overviewpage.h"
#include "pages/reports/reportspage.h"
#include "pages/settings/settingspage.h"
#include "searchproviders.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

const std::vector<PageKind> &pageKinds()
{
    static const std::vector<PageKind> kinds{
        {u"overview"_s, [](const PageNeeds &of) -> Page * { return new OverviewPage(of.client, of.statusFeed, of.jobs); }},
        {u"nodes"_s, [](const PageNeeds &of) -> Page * { return new NodesPage(of.client, of.statusFeed, of.jobs); }},
        {u"users"_s, [](const PageNeeds &of) -> Page * { return new UsersPage(of.client, of.jobs); }},
        {u"teams"_s, [](const PageNeeds &of) -> Page * { return new TeamsPage(of.client, of.jobs); }},
        {u"sessions"_s, [](const PageNeeds &of) -> Page * { return new SessionsPage(of.client, of.jobs); }},
        {u"service-accounts"_s, [](const PageNeeds &of) -> Page * { return new ServiceAccountsPage(of.client, of.jobs); }},
        {u"organisations"_s, [](const PageNeeds &of) -> Page * { return new OrganisationsPage(of.client, of.jobs); }},
        {u"dashboards"_s, [](const PageNeeds &of) -> Page * { return new DashboardsPage(of.client, of.jobs, of.draftsFolder); }},
        {u"data-sources"_s, [](const PageNeeds &of) -> Page * { return new DataSourcesPage(of.client, of.jobs); }},
        {u"reports"_s, [](const PageNeeds &of) -> Page * { return new ReportsPage(of.client, of.jobs); }},
        {u"alerting/rules"_s, [](const PageNeeds &of) -> Page * { return new AlertRulesPage(of.client, of.jobs); }},
        {u"alerting/instances"_s, [](const PageNeeds &of) -> Page * { return new InstancesPage(of.client, of.jobs); }},
        {u"alerting/silences"_s, [](const PageNeeds &of) -> Page * { return new SilencesPage(of.client, of.jobs); }},
        {u"alerting/contact-points"_s, [](const PageNeeds &of) -> Page * { return new ContactPointsPage(of.client, of.jobs); }},
        {u"alerting/policies"_s, [](const PageNeeds &of) -> Page * { return new PoliciesPage(of.client, of.jobs); }},
        {u"alerting/ha"_s, [](const PageNeeds &of) -> Page * { return new HaPage(of.client, of.statusFeed, of.jobs); }},
        {u"authentication"_s, [](const PageNeeds &of) -> Page * { return new AuthenticationPage(of.client, of.jobs); }},
        {u"licence"_s, [](const PageNeeds &of) -> Page * { return new LicencePage(of.client, of.jobs); }},
        {u"live"_s, [](const PageNeeds &of) -> Page * { return new LivePage(of.client, of.jobs); }},
        {u"audit"_s, [](const PageNeeds &of) -> Page * { return new AuditLogPage(of.client, of.jobs); }},
        {u"database"_s, [](const PageNeeds &of) -> Page * { return new DatabasePage(of.client, of.statusFeed, of.jobs); }},
        {u"maintenance"_s, [](const PageNeeds &of) -> Page * { return new MaintenancePage(of.client, of.statusFeed, of.jobs); }},
        {u"settings"_s,
         [](const PageNeeds &of) -> Page * { return new SettingsPage(of.client, of.statusFeed, of.preferences, of.keychain); }},
    };
    return kinds;
}

QStringList pageIds()
{
    QStringList ids;
    for (const PageKind &kind : pageKinds())
        ids.append(kind.id);
    return ids;
}

/// Server admin pages whose routes have no named permission are listed under cluster:read, which only server admins have.
static QHash<QString, QString> pagePermissions()
{
    return {{u"overview"_s, u"cluster:read"_s},
            {u"nodes"_s, u"cluster:read"_s},
            {u"users"_s, u"users:read|org.users:read"_s},
            {u"teams"_s, u"teams:read"_s},
            {u"sessions"_s, u"users.authtoken:read"_s},
            {u"service-accounts"_s, u"serviceaccounts:read"_s},
            {u"organisations"_s, u"cluster:read"_s},
            {u"data-sources"_s, u"datasources:read"_s},
            {u"alerting/rules"_s, u"alert.rules:read"_s},
            {u"alerting/instances"_s, u"alert.rules:read"_s},
            {u"alerting/silences"_s, u"alert.instances:read"_s},
            {u"alerting/contact-points"_s, u"alert.notifications:read"_s},
            {u"alerting/policies"_s, u"alert.notifications:read"_s},
            {u"alerting/ha"_s, u"alert.rules:read"_s},
            {u"authentication"_s, u"settings:write"_s},
            {u"licence"_s, u"licensing:read"_s},
            {u"reports"_s, u"reports:read"_s},
            {u"live"_s, u"cluster:read"_s},
            {u"audit"_s, u"cluster:read"_s},
            {u"database"_s, u"cluster:read"_s},
            {u"maintenance"_s, u"cluster:read"_s}};
}

PageSource pageSource(const PageNeeds &deps)
{
    const auto create = [deps](const QString &id) {
        PageNeeds own = deps;
        if (deps.client.hasSwitchedOrganisation() && !own.draftsFolder.isEmpty()) // UIDs are unique only within an organisation
            own.draftsFolder += u"-org-%1"_s.arg(deps.client.organisation());
        return pageKinds().at(static_cast<std::size_t>(pageIds().indexOf(id))).create(own);
    };
    const QStringList urgent{u"alerting/rules"_s, u"alerting/contact-points"_s, u"alerting/ha"_s};
    return {pageIds(), create, searchProviders(deps.client, deps.statusFeed), urgent, pagePermissions(), u"dashboards"_s};
}

} // namespace mdash::console
