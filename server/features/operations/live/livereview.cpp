#include "base/try.h"
#include "base/utf8.h"
#include "features/identity/sessions/sessionauthenticator.h"
#include "features/operations/live/liveclient.h"
#include "features/operations/live/liveservice.h"

namespace mdash {
namespace {

LiveCallers callersOf(const std::vector<std::shared_ptr<LiveClient>> &clients)
{
    LiveCallers callers;
    for (const auto &client : clients)
        callers.add(client->caller());
    return callers;
}

} // namespace

Result<void> LiveService::review(bool checksDashboards)
{
    const auto clients = m_hub.clients();
    const auto living = m_callers.living(callersOf(clients), m_lifetimes.absolute, m_lifetimes.idle);
    if (!living)
        return tl::unexpected(living.error());
    for (const auto &client : clients) {
        const Principal &caller = client->caller();
        if (!living->has(caller))
            client->close(LiveEnd::sessionEnded, "the session has ended");
        else if (!living->hasRoleOf(caller))
            client->close(LiveEnd::reconnect, "the role has changed");
    }
    // Otherwise only a request would make the node ask the provider. If that ends the session, its event closes the socket.
    for (const SessionId session : living->dueForRefresh)
        static_cast<void>(m_authenticator.external().refreshTokens(session));
    if (checksDashboards) {
        for (const LiveChannel &channel : m_hub.dashboards())
            TRY(reviewSubscribers(channel));
    }
    return {};
}

Result<void> LiveService::reviewSubscribers(const LiveChannel &channel)
{
    std::set<std::tuple<UserId, OrgRole, bool>> allowed;
    for (const auto &client : m_hub.subscribersOf(channel.name())) {
        const Principal &caller = client->caller();
        const std::tuple key(caller.userId, caller.role, caller.isServerAdmin);
        if (allowed.contains(key))
            continue;
        const auto view = m_dashboards.get(caller, fromUtf8(channel.dashboardUid()));
        if (view)
            allowed.insert(key);
        else if (view.error().code == ErrorCode::Forbidden)
            m_hub.expel(*client, channel.name());
        else if (view.error().code == ErrorCode::Unavailable)
            return tl::unexpected(view.error());
    }
    return {};
}

} // namespace mdash
