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
#include "pages/overview/hastatuspage.h"
#include "pages/overview/overviewpage.h"
#include "pages/reports/reportspage.h"
#include "pages/settings/settingspage.h"
#include "searchproviders.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

template<class Kind>
static Page *createPage(const PageNeeds &of)
{
    if constexpr (std::is_constructible_v<Kind, ClusterClient &, Jobs &>)
        return new Kind(of.client, of.jobs);
    else
        return new Kind(of.client, of.statusFeed, of.jobs);
}

const std::vector<PageKind> &pageKinds()
{
    static const std::vector<PageKind> kinds{
        {u"overview"_s, {u"/api/cluster"_s}, createPage<OverviewPage>},
        {u"nodes"_s, {u"/api/cluster"_s}, createPage<NodesPage>},
        {u"users"_s, {u"/api/users/search"_s, u"/api/org/users/search"_s}, createPage<UsersPage>},
        {u"teams"_s, {u"/api/teams/search"_s}, createPage<TeamsPage>},
        {u"sessions"_s, {u"/api/admin/sessions"_s}, createPage<SessionsPage>},
        {u"service-accounts"_s, {u"/api/serviceaccounts/search"_s}, createPage<ServiceAccountsPage>},
        {u"organisations"_s, {u"/api/orgs/search"_s}, createPage<OrganisationsPage>},
        {u"dashboards"_s,
         {u"/api/search"_s},
         [](const PageNeeds &of) -> Page * { return new DashboardsPage(of.client, of.jobs, of.draftsFolder); }},
        {u"data-sources"_s, {u"/api/datasources"_s}, createPage<DataSourcesPage>},
        {u"reports"_s, {u"/api/reports"_s}, createPage<ReportsPage>},
        {u"alerting/rules"_s, {u"/api/alerting/rules"_s}, createPage<AlertRulesPage>},
        {u"alerting/instances"_s, {u"/api/prometheus/grafana/api/v1/rules"_s}, createPage<InstancesPage>},
        {u"alerting/silences"_s, {u"/api/alertmanager/grafana/api/v2/silences"_s}, createPage<SilencesPage>},
        {u"alerting/contact-points"_s, {u"/api/alertmanager/grafana/config/api/v1/alerts"_s}, createPage<ContactPointsPage>},
        {u"alerting/policies"_s, {u"/api/alertmanager/grafana/config/api/v1/alerts"_s}, createPage<PoliciesPage>},
        {u"alerting/ha"_s, {u"/api/alerting/notifications"_s}, createPage<HaPage>},
        {u"alerting/status"_s, {u"/api/alerting/ha-status"_s}, createPage<HaStatusPage>},
        {u"authentication"_s, {u"/api/admin/sign-in"_s}, createPage<AuthenticationPage>},
        {u"licence"_s, {u"/api/licensing/token"_s}, createPage<LicencePage>},
        {u"live"_s, {u"/api/cluster/live"_s}, createPage<LivePage>},
        {u"audit"_s, {u"/api/audit"_s}, createPage<AuditLogPage>},
        {u"database"_s, {u"/api/admin/database"_s}, createPage<DatabasePage>},
        {u"maintenance"_s, {u"/api/cluster/tasks"_s}, createPage<MaintenancePage>},
        {u"settings"_s,
         {},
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

PageSource pageSource(const PageNeeds &deps)
{
    const auto create = [deps](const QString &id) {
        PageNeeds own = deps;
        if (deps.client.hasSwitchedOrganisation() && !own.draftsFolder.isEmpty()) // UIDs are unique only within an organisation
            own.draftsFolder += u"-org-%1"_s.arg(deps.client.organisation());
        return pageKinds().at(static_cast<std::size_t>(pageIds().indexOf(id))).create(own);
    };
    const QStringList urgent{u"alerting/rules"_s, u"alerting/contact-points"_s, u"alerting/ha"_s};
    QHash<QString, QStringList> routes;
    for (const PageKind &kind : pageKinds())
        routes.insert(kind.id, kind.routes);
    return {pageIds(), create, searchProviders(deps.client, deps.statusFeed), urgent, routes, u"dashboards"_s};
}

} // namespace mdash::console
