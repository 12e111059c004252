#include "searchproviders.h"

#include "api/accesslists.h"
#include "api/alerting/alertmanagerresponses.h"
#include "api/alerting/alertrules.h"
#include "api/content.h"
#include "api/people.h"
#include "pages/alerting/common/alertingpaths.h"

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash::console {
namespace {

using SearchResult = SearchProvider::SearchResult;

struct SearchProviderTexts
{
    Q_DECLARE_TR_FUNCTIONS(SearchProviderTexts)
};

/// Requests @p path, with the search text appended if the path ends in `=`. Otherwise the list is filtered locally.
template<class Response, class ListOf, class ResultOf>
auto searchAt(ClusterClient &client, const QString &path, ListOf listOf, ResultOf objectOf)
{
    return [=, &client](const QString &typed, QObject *context, const SearchProvider::Found &found) {
        const bool isSearch = path.endsWith(u'=');
        const ApiCall call{.path = isSearch ? path + QString::fromLatin1(QUrl::toPercentEncoding(typed)) : path, .deadline = 5s};
        client.fetch<Response>(call, context, [=](const Result<Response> &response) {
            if (!response)
                return found(tl::unexpected(response.error()));
            std::vector<SearchResult> objects;
            for (const auto &each : std::invoke(listOf, *response)) {
                if (SearchResult object = objectOf(each); isSearch || object.title.contains(typed, Qt::CaseInsensitive))
                    objects.push_back(std::move(object));
            }
            found(objects);
        });
    };
}

Result<std::vector<SearchResult>> nodesNamed(const ClusterStatusFeed &statusFeed, const QString &typed)
{
    if (!statusFeed.cluster() && statusFeed.error())
        return tl::unexpected(*statusFeed.error());
    std::vector<SearchResult> objects;
    if (!statusFeed.cluster())
        return objects;
    for (const MemberReport &node : statusFeed.cluster()->nodes) {
        if (node.name.contains(typed, Qt::CaseInsensitive) || node.address.contains(typed, Qt::CaseInsensitive))
            objects.push_back({node.name, node.name, node.address});
    }
    return objects;
}

} // namespace

std::vector<SearchProvider> searchProviders(ClusterClient &client, ClusterStatusFeed &statusFeed)
{
    const auto user = [](const OrgUserReport &one) { return SearchResult{one.login, one.login, one.name}; };
    const auto team = [](const TeamReport &one) { return SearchResult{one.name, one.name, {}}; };
    const auto dashboard = [](const ContentHit &one) { return SearchResult{one.uid, one.title, one.folderTitle.value_or(QString())}; };
    const auto rule = [](const auto &one) { return SearchResult{one.uid, one.title, one.folderTitle}; };
    const auto source = [](const DataSourceReport &one) { return SearchResult{one.uid, one.name, one.type}; };
    const auto point = [](const auto &one) { return SearchResult{one.name, one.name, {}}; };
    const auto nodes = [&statusFeed](const QString &typed, QObject *, const SearchProvider::Found &found) {
        found(nodesNamed(statusFeed, typed));
    };
    const std::identity all;
    return {{u'@', u"users"_s, u"user"_s, searchAt<std::vector<OrgUserReport>>(client, u"/api/org/users?limit=20&query="_s, all, user),
             SearchProviderTexts::tr("User")},
            {u'#', u"dashboards"_s, u"layout-dashboard"_s,
             searchAt<std::vector<ContentHit>>(client, u"/api/search?type=dash-db&limit=20&query="_s, all, dashboard),
             SearchProviderTexts::tr("Dashboard")},
            {{},
             u"alerting/rules"_s,
             u"bell"_s,
             searchAt<RuleListPage>(client, u"/api/alerting/rules?limit=20&query="_s, &RuleListPage::rules, rule),
             SearchProviderTexts::tr("Rule")},
            {{},
             u"teams"_s,
             u"users"_s,
             searchAt<TeamPage>(client, u"/api/teams/search?perpage=20&query="_s, &TeamPage::teams, team),
             SearchProviderTexts::tr("Team")},
            {{},
             u"data-sources"_s,
             u"database"_s,
             searchAt<std::vector<DataSourceReport>>(client, u"/api/datasources"_s, all, source),
             SearchProviderTexts::tr("Data source")},
            {{},
             u"alerting/contact-points"_s,
             u"send"_s,
             searchAt<std::vector<ListedDeliveries>>(client, alertRoutingPath + u"/receivers"_s, all, point),
             SearchProviderTexts::tr("Contact point")},
            {u'!', u"nodes"_s, u"server"_s, nodes, SearchProviderTexts::tr("Node")}};
}

} // namespace mdash::console
