#include "pagelist.h"

#include "pages/access/serviceaccountspage.h"
#include "pages/access/sessionspage.h"
#include "pages/access/teamspage.h"
#include "pages/access/userspage.h"
#include "pages/alerting/hapage.h"
#include "pages/audit/auditlogpage.h"
#include "pages/dashboards/dashboardspage.h"
#include "pages/licence/licencepage.h"
#include "pages/overview/overviewpage.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

const std::vector<PageKind> &pageKinds()
{
    static const std::vector<PageKind> kinds{
        {u"overview"_s, [](const PageNeeds &of) -> Page * { return new OverviewPage(of.client, of.news); }},
        {u"users"_s, [](const PageNeeds &of) -> Page * { return new UsersPage(of.client, of.jobs); }},
        {u"teams"_s, [](const PageNeeds &of) -> Page * { return new TeamsPage(of.client, of.jobs); }},
        {u"sessions"_s, [](const PageNeeds &of) -> Page * { return new SessionsPage(of.client, of.jobs); }},
        {u"service-accounts"_s, [](const PageNeeds &of) -> Page * { return new ServiceAccountsPage(of.client, of.jobs); }},
        {u"dashboards"_s, [](const PageNeeds &of) -> Page * { return new DashboardsPage(of.client, of.jobs); }},
        {u"alerting/ha"_s, [](const PageNeeds &of) -> Page * { return new HaPage(of.client, of.news); }},
        {u"licence"_s, [](const PageNeeds &of) -> Page * { return new LicencePage(of.client, of.jobs); }},
        {u"audit"_s, [](const PageNeeds &of) -> Page * { return new AuditLogPage(of.client, of.jobs); }},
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

} // namespace mdash::console
