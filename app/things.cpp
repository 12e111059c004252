#include "things.h"

#include "api/content.h"
#include "api/people.h"

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash::console {
namespace {

using Thing = ThingKind::Thing;

/// Asks @p path, which ends in the name of its query, for a list of Type.
template<class Type>
auto searchAt(ClusterClient &client, const QString &path, Thing (*thingOf)(const Type &))
{
    return [&client, path, thingOf](const QString &typed, QObject *context, const ThingKind::Found &found) {
        const ApiCall call{.path = path + QString::fromLatin1(QUrl::toPercentEncoding(typed)), .deadline = 5s};
        client.ask<std::vector<Type>>(call, context, [thingOf, found](const Result<std::vector<Type>> &hits) {
            found(hits.map([thingOf](const std::vector<Type> &all) {
                std::vector<Thing> things;
                std::ranges::transform(all, std::back_inserter(things), thingOf);
                return things;
            }));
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
    const auto dashboard = [](const ContentHit &one) { return Thing{one.uid, one.title, one.folderTitle.value_or(QString())}; };
    const auto nodes = [&news](const QString &typed, QObject *, const ThingKind::Found &found) { found(nodesCalled(news, typed)); };
    return {{u'@', u"users"_s, u"users"_s, searchAt<OrgUserReport>(client, u"/api/org/users?limit=20&query="_s, user)},
            {u'#', u"dashboards"_s, u"layout-dashboard"_s,
             searchAt<ContentHit>(client, u"/api/search?type=dash-db&limit=20&query="_s, dashboard)},
            {u'!', u"nodes"_s, u"server"_s, nodes}};
}

} // namespace mdash::console
