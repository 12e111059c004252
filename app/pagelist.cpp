#include "pagelist.h"

#include "pages/alerting/hapage.h"
#include "pages/audit/auditlogpage.h"
#include "pages/dashboards/dashboardspage.h"
#include "pages/licence/licencepage.h"
#include "pages/overview/overviewpage.h"
#include "pages/settings/settingspage.h"
#include "pages/users/userspage.h"
#include "things.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

const std::vector<PageKind> &pageKinds()
{
    static const std::vector<PageKind> kinds{
        {u"overview"_s, [](const PageNeeds &of) -> Page * { return new OverviewPage(of.client, of.news); }},
        {u"users"_s, [](const PageNeeds &of) -> Page * { return new UsersPage(of.client, of.jobs); }},
        {u"dashboards"_s, [](const PageNeeds &of) -> Page * { return new DashboardsPage(of.client, of.jobs); }},
        {u"alerting/ha"_s, [](const PageNeeds &of) -> Page * { return new HaPage(of.client, of.news); }},
        {u"licence"_s, [](const PageNeeds &of) -> Page * { return new LicencePage(of.client, of.jobs); }},
        {u"audit"_s, [](const PageNeeds &of) -> Page * { return new AuditLogPage(of.client, of.jobs); }},
        {u"settings"_s, [](const PageNeeds &of) -> Page * { return new SettingsPage(of.client, of.news, of.preferences, of.keychain); }},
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

PageSource pageSource(const PageNeeds &needs)
{
    const auto make = [needs](const QString &id) { return pageKinds().at(static_cast<std::size_t>(pageIds().indexOf(id))).make(needs); };
    return {pageIds(), make, thingKinds(needs.client, needs.news)};
}

} // namespace mdash::console
