#include "features/operations/live/livenews.h"

#include "features/identity/sessions/signedoutuser.h"
#include "features/operations/live/liveclient.h"
#include "features/operations/live/livehub.h"
#include "features/operations/live/liveservice.h"
#include "platform/cluster/eventbus.h"
#include "platform/work/work.h"

#include <QLoggingCategory>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Q_LOGGING_CATEGORY(lcLive, "mdash.live", QtInfoMsg)

namespace {

bool run(const LiveHub &hub, std::function<Result<void>(LiveService &)> task)
{
    const bool isTaken = hub.run([task = std::move(task)](LiveService &service) {
        if (const auto done = task(service); !done)
            qCWarning(lcLive).noquote() << "failed to publish to Live clients:" << done.error().detail;
    });
    if (!isTaken)
        qCWarning(lcLive) << "failed to publish to Live clients: all workers are busy";
    return isTaken;
}

/// A check of access must not be lost because the workers are busy or the database fails.
void runReview(LiveHub &hub, std::function<Result<void>(LiveService &)> task)
{
    const bool isTaken = run(hub, [&hub, task = std::move(task)](LiveService &service) {
        return contained([&] { return task(service); }).or_else([&hub](const Error &) { hub.isReviewDue = true; });
    });
    if (!isTaken)
        hub.isReviewDue = true;
}

void tellChanges(const LiveHub &hub, const std::vector<LiveChannel> &channels)
{
    for (const LiveChannel &channel : channels)
        run(hub, [channel](LiveService &service) { return service.tellChanges(channel); });
}

/// @p words: uid, who deleted it, organisation, version that was saved; not each event has all.
void tellOfDashboard(LiveHub &hub, const QStringList &words)
{
    const UserId remover{words.value(1).toLongLong()};
    const OrgId orgId{words.value(2).toLongLong()};
    for (const LiveChannel &channel : hub.dashboards(words.value(0).toStdString())) {
        runReview(hub, [channel, remover](LiveService &service) { // it may have moved to a folder with other permissions
            return service.reviewSubscribers(channel).and_then([&] { return service.tellChanges(channel, remover); });
        });
    }
    if (hub.hasSubscribers(LiveChannel::ofAllSaves(orgId).name()))
        run(hub, [=](LiveService &service) { return service.tellAdministrators(orgId, words.value(0), words.value(3).toInt(), remover); });
}

/// Checks again at the next tick, for a client that was authenticated before the change and is still connecting.
void review(LiveHub &hub, bool checksDashboards)
{
    hub.isReviewDue = true;
    reviewClients(hub, checksDashboards);
}

/// Sockets that were opened with a password, a JWT or through an auth proxy have no session that could end.
void reconnectWithoutSession(const LiveHub &hub, UserId user)
{
    for (const auto &client : hub.clients()) {
        if (client->caller().isWithoutSession(user))
            client->close(LiveEnd::reconnect, "the user was signed out");
    }
}

} // namespace

void followEvents(EventBus &bus, LiveHub &hub)
{
    bus.subscribe(u"dashboard"_s, [&hub](const ReceivedEvent &event) { tellOfDashboard(hub, event.payload.split(u' ')); });
    bus.subscribe(u"folder"_s, [&hub](const ReceivedEvent &) { tellChanges(hub, hub.dashboards()); }); // it may be gone with them
    bus.subscribe(u"library"_s, [&hub](const ReceivedEvent &event) {
        const QStringList words = event.payload.split(u' '); // organisation, dashboard uid
        const LiveChannel channel = LiveChannel::ofDashboard(OrgId{words.value(0).toLongLong()}, words.value(1).toStdString());
        hub.deliver(channel.name(), R"({"action":"library-panel-saved"})");
    });
    bus.subscribe(u"session"_s, [&hub](const ReceivedEvent &event) {
        reconnectWithoutSession(hub, signedOutUser(event.payload));
        review(hub, false);
    });
    for (const QString &topic : {u"team"_s, u"org"_s, u"permission"_s, u"folder"_s})
        bus.subscribe(topic, [&hub](const ReceivedEvent &) { review(hub, true); });
    bus.onResync([&hub] {
        tellChanges(hub, hub.dashboards());
        review(hub, true);
    });
}

void reviewClients(LiveHub &hub, bool checksDashboards)
{
    if (hub.clientCount() > 0)
        runReview(hub, [checksDashboards](LiveService &service) { return service.review(checksDashboards); });
}

} // namespace mdash
