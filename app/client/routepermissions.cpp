#include "client/routepermissions.h"

#include "api/routereport.h"
#include "client/clusterclient.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

RoutePermissions::RoutePermissions(ClusterClient &client) : m_client(client)
{
    connect(&client, &ClusterClient::failedOver, this, &RoutePermissions::load); // also emitted after a sign-in
}

void RoutePermissions::load()
{
    if (!m_byPath.isEmpty() || m_client.state().phase != ConnectionState::Phase::Online)
        return;
    m_client.fetch<std::vector<RouteReport>>({.path = u"/api/routes"_s}, this, [this](const Result<std::vector<RouteReport>> &routes) {
        if (!routes)
            return QTimer::singleShot(std::chrono::seconds(30), this, &RoutePermissions::load);
        for (const RouteReport &route : *routes) {
            // Exactly the server administrators have cluster:read.
            QString who = route.who == "server administrators"_L1 ? u"cluster:read"_s : route.who;
            if (route.method == "GET"_L1 && who.contains(u':'))
                m_byPath.insert(route.path, who.replace(" or "_L1, "|"_L1));
        }
        Q_EMIT loaded();
    });
}

QString RoutePermissions::forAnyOf(const QStringList &paths) const
{
    QStringList permissions;
    for (const QString &path : paths)
        permissions.append(m_byPath.value(path));
    return permissions.contains(QString()) ? QString() : permissions.join(u'|');
}

} // namespace mdash::console

#include "moc_routepermissions.cpp"
