#pragma once

#include "features/dashboards/dashboards/dashboardsservice.h"
#include "features/identity/people/usersstore.h"
#include "features/identity/sessions/sessionrules.h"
#include "features/operations/live/dashboardnews.h"
#include "features/operations/live/livecallersstore.h"
#include "features/operations/live/livepresence.h"
#include "features/operations/live/livequeries.h"

namespace mdash {

class SessionAuthenticator;

/// What live clients ask for and needs the database: who may see and send what. One per worker; the clients are the node's.
class LiveService
{
public:
    LiveService(LiveHub &hub, LivePresence &presence, DashboardsService &dashboards, DashboardsStore &versions, UsersStore &users,
                LiveCallersStore &callers, const SessionLifetimes &lifetimes, const SessionAuthenticator &authenticator,
                LiveQueries queries)
        : m_hub(hub), m_presence(presence), m_dashboards(dashboards), m_versions(versions), m_users(users), m_callers(callers),
          m_lifetimes(lifetimes), m_authenticator(authenticator), m_queries(std::move(queries))
    {
    }

    /// Runs the commands of one message. Once all are answered the client may send the next.
    void serve(LiveClient &client, std::string_view message);
    /// Fails with NotFound for a channel that nobody can publish to, with Forbidden, and with InvalidInput for data that does not
    /// fit the channel.
    Result<void> publish(const Principal &caller, const LiveChannel &channel, const JsonValue &data);

    /// Tells the subscribers of a dashboard what they have not seen: new versions, or that it is gone, by @p remover.
    Result<void> tellChanges(const LiveChannel &channel, UserId remover = {});
    /// Tells those who follow all dashboards of an organisation that @p version of one was saved; if that is 0, that @p remover deleted it.
    Result<void> tellAdministrators(OrgId orgId, const QString &uid, int version, UserId remover);
    /// Ends the sockets of those whose session, token or account has ended, and sends those away to come anew whose role has
    /// changed. With @p checksDashboards also ends subscriptions of dashboards that their subscribers may not see any more.
    Result<void> review(bool checksDashboards); // livereview.cpp
    /// The latter for one dashboard.
    Result<void> reviewSubscribers(const LiveChannel &channel);

private:
    using Turn = std::shared_ptr<void>; // the client's next message waits for its end
    Result<void> run(LiveClient &client, const LiveCommand &command, const Turn &turn);
    Result<void> call(LiveClient &client, const LiveCommand &command, const Turn &turn);
    Result<void> subscribe(LiveClient &client, const LiveCommand &command);
    Result<void> subscribeDashboard(LiveClient &client, const LiveCommand &command, const LiveChannel &channel);
    /// Oldest first; of the newest 20.
    Result<std::vector<DashboardNews>> savesAfter(const DashboardEntry &dashboard, qint64 seen);
    Result<void> lookUp(LiveClient &client, const LiveCommand &command); // livelookups.cpp
    Result<std::string> history(const DashboardEntry &dashboard, const JsonValue &question); // livelookups.cpp
    Result<std::string> editingStarted(const Principal &caller, const LiveChannel &channel, const JsonValue &data);

    LiveHub &m_hub;
    LivePresence &m_presence;
    DashboardsService &m_dashboards;
    DashboardsStore &m_versions;
    UsersStore &m_users;
    LiveCallersStore &m_callers;
    const SessionLifetimes m_lifetimes;
    const SessionAuthenticator &m_authenticator;
    LiveQueries m_queries;
};

} // namespace mdash
