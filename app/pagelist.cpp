#include "pagelist.h"

#include "pages/alerting/hapage.h"
#include "pages/audit/auditlogpage.h"
#include "pages/dashboards/dashboardspage.h"
#include "pages/datasources/datasourcespage.h"
#include "pages/licence/licencepage.h"
#include "pages/overview/overviewpage.h"
#include "pages/users/userspage.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

const std::vector<PageKind> &pageKinds()
{
    static const std::vector<PageKind> kinds{
        {u"overview"_s, [](const PageNeeds &of) -> Page * { return new OverviewPage(of.client, of.news); }},
        {u"users"_s, [](const PageNeeds &of) -> Page * { return new UsersPage(of.client, of.jobs); }},
        {u"dashboards"_s, [](const PageNeeds &of) -> Page * { return new DashboardsPage(of.client, of.jobs); }},
        {u"data-sources"_s, [](const PageNeeds &of) -> Page * { return new DataSourcesPage(of.client, of.jobs); }},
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
