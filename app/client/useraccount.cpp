#include "client/useraccount.h"

#include "api/frontendsession.h"

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash::console {

UserAccount::UserAccount(ClusterClient &client, QObject *parent) : QObject(parent), m_client(client)
{
    m_next.setSingleShot(true);
    connect(&m_next, &QTimer::timeout, this, &UserAccount::refresh);
    connect(&client, &ClusterClient::signedIn, this, &UserAccount::onSignedIn);
    connect(&client, &ClusterClient::writeSent, this, [this] { m_next.start(500ms); }); // the write may have changed a name or a role
}

void UserAccount::onSignedIn()
{
    if (std::exchange(m_user, m_client.state().user) != m_client.state().user) {
        m_client.setOrganisation(0);
        m_hasMemberships = false;
        m_permissions.reset();
    }
    loadMemberships(); // in parallel with the session, so that the name is ready for the first page
    refresh();
}

void UserAccount::refresh()
{
    m_next.start(m_client.organisation() == 0 ? 3s : 30s);
    if (m_client.state().phase != ConnectionState::Phase::Online)
        return;
    const auto take = [this, requested = m_client.organisation()](const Result<FrontendSession> &session) {
        if (!session || requested != m_client.organisation())
            return;
        if (requested == 0)
            switchTo(session->orgId);
        QStringList permissions;
        for (const std::string &action : session->actions)
            permissions.append(QString::fromStdString(action));
        if (std::exchange(m_permissions, permissions) != permissions)
            Q_EMIT permissionsChanged(permissions);
        m_next.start(30s);
        loadMemberships();
    };
    m_client.fetch<FrontendSession>({.path = u"/api/frontend/session"_s}, this, take);
}

void UserAccount::loadMemberships()
{
    using Memberships = std::vector<MembershipReport>;
    m_client.fetch<Memberships>({.path = u"/api/user/orgs"_s}, this, [this](const Result<Memberships> &memberships) {
        if (!memberships)
            return;
        m_memberships = *memberships;
        m_hasMemberships = m_permissions.has_value(); // until then, the organisation is unknown
        for (const MembershipReport &each : m_memberships)
            m_names.insert(each.orgId, each.name);
        Q_EMIT changed();
    });
}

void UserAccount::switchTo(qint64 orgId)
{
    m_client.setOrganisation(orgId);
    if (const qint64 before = std::exchange(m_shownOrgId, orgId); before != orgId && (before != 0 || m_hasMemberships))
        Q_EMIT switched();
    m_next.start(0ms);
    Q_EMIT changed();
}

bool UserAccount::hasLostAccess() const
{
    return m_hasMemberships && m_client.hasSession() &&
           std::ranges::find(m_memberships, m_client.organisation(), &MembershipReport::orgId) == m_memberships.end();
}

} // namespace mdash::console

#include "moc_useraccount.cpp"
