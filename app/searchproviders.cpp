#include "things.h"

#include "api/accesslists.h"
#include "api/alertmanageranswers.h"
#include "api/alertrules.h"
#include "api/content.h"
#include "api/people.h"
#include "pages/alerting/common/alertingpaths.h"

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash::console {
namespace {

using Thing = ThingKind::Thing;

struct ThingTexts
{
    Q_DECLARE_TR_FUNCTIONS(ThingTexts)
};

/// Requests @p path, with the search text appended if it ends in `=`. Otherwise the list is filtered here.
template<class Response, class ListOf, class ThingOf>
auto searchAt(ClusterClient &client, const QString &path, ListOf listOf, ThingOf thingOf)
{
    return [=, &client](const QString &typed, QObject *context, const ThingKind::Found &found) {
        const bool isSearch = path.endsWith(u'=');
        const ApiCall call{.path = isSearch ? path + QString::fromLatin1(QUrl::toPercentEncoding(typed)) : path, .deadline = 5s};
        client.ask<Response>(call, context, [=](const Result<Response> &response) {
            if (!response)
                return found(tl::unexpected(response.error()));
            std::vector<Thing> things;
            for (const auto &each : std::invoke(listOf, *response)) {
                if (Thing thing = thingOf(each); isSearch || thing.title.contains(typed, Qt::CaseInsensitive))
                    things.push_back(std::move(thing));
            }
            found(things);
        });
    };
}

Result<std::vector<Thing>> nodesCalled(const ClusterNews &news, const QString &typed)
{
    if (!news.cluster() && news.error())
        return tl::unexpected(*news.error());
    std::vector<Thing> things;
    if (!news.cluster())
        return things;
    for (const MemberReport &node : news.cluster()->nodes) {
        if (node.name.contains(typed, Qt::CaseInsensitive) || node.address.contains(typed, Qt::CaseInsensitive))
            things.push_back({node.name, node.name, node.address});
    }
    return things;
}

} // namespace

std::vector<ThingKind> thingKinds(ClusterClient &client, ClusterNews &news)
{
    const auto user = [](const OrgUserReport &one) { return Thing{one.login, one.login, one.name}; };
    const auto team = [](const TeamReport &one) { return Thing{one.name, one.name, {}}; };
    const auto dashboard = [](const ContentHit &one) { return Thing{one.uid, one.title, one.folderTitle.value_or(QString())}; };
    const auto rule = [](const auto &one) { return Thing{one.uid, one.title, one.folderTitle}; };
    const auto source = [](const DataSourceReport &one) { return Thing{one.uid, one.name, one.type}; };
    const auto point = [](const auto &one) { return Thing{one.name, one.name, {}}; };
    const auto nodes = [&news](const QString &typed, QObject *, const ThingKind::Found &found) { found(nodesCalled(news, typed)); };
    const std::identity all;
    return {{u'@', u"users"_s, u"user"_s, searchAt<std::vector<OrgUserReport>>(client, u"/api/org/users?limit=20&query="_s, all, user),
             ThingTexts::tr("User")},
            {u'#', u"dashboards"_s, u"layout-dashboard"_s,
             searchAt<std::vector<ContentHit>>(client, u"/api/search?type=dash-db&limit=20&query="_s, all, dashboard),
             ThingTexts::tr("Dashboard")},
            {{},
             u"alerting/rules"_s,
             u"bell"_s,
             searchAt<RuleListPage>(client, u"/api/alerting/rules?limit=20&query="_s, &RuleListPage::rules, rule),
             ThingTexts::tr("Rule")},
            {{},
             u"teams"_s,
             u"users"_s,
             searchAt<TeamPage>(client, u"/api/teams/search?perpage=20&query="_s, &TeamPage::teams, team),
             ThingTexts::tr("Team")},
            {{},
             u"data-sources"_s,
             u"database"_s,
             searchAt<std::vector<DataSourceReport>>(client, u"/api/datasources"_s, all, source),
             ThingTexts::tr("Data source")},
            {{},
             u"alerting/contact-points"_s,
             u"send"_s,
             searchAt<std::vector<ListedDeliveries>>(client, alertRoutingPath + u"/receivers"_s, all, point),
             ThingTexts::tr("Contact point")},
            {u'!', u"nodes"_s, u"server"_s, nodes, ThingTexts::tr("Node")}};
}

} // namespace mdash::console
