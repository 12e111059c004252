#include "base/utf8.h"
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
        else if (checksDashboards)
            reviewDashboards(*client);
    }
    return {};
}

void LiveService::reviewDashboards(LiveClient &client)
{
    for (const std::string &name : m_hub.channelsOf(client)) {
        const auto channel = LiveChannel::parseName(name);
        if (!channel || channel->dashboardUid().empty())
            continue;
        const auto view = m_dashboards.get(client.caller(), fromUtf8(channel->dashboardUid()));
        if (!view && view.error().code == ErrorCode::Forbidden)
            m_hub.expel(client, name);
    }
}

} // namespace mdash
