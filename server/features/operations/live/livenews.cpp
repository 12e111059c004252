#include "features/operations/live/livenews.h"

#include "features/operations/live/livehub.h"
#include "features/operations/live/liveservice.h"
#include "platform/cluster/eventbus.h"

#include <QLoggingCategory>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Q_LOGGING_CATEGORY(lcLive, "mdash.live", QtInfoMsg)

namespace {

void run(const LiveHub &hub, std::function<Result<void>(LiveService &)> task)
{
    const bool isTaken = hub.run([task = std::move(task)](LiveService &service) {
        if (const auto done = task(service); !done)
            qCWarning(lcLive).noquote() << "failed to publish to Live clients:" << done.error().detail;
    });
    if (!isTaken)
        qCWarning(lcLive) << "failed to publish to Live clients: all workers are busy";
}

void tellChanges(const LiveHub &hub, const std::vector<LiveChannel> &channels, UserId remover = {})
{
    for (const LiveChannel &channel : channels)
        run(hub, [channel, remover](LiveService &service) { return service.tellChanges(channel, remover); });
}

/// @p words: uid, who deleted it, organisation, version that was saved; not each event has all.
void tellOfDashboard(const LiveHub &hub, const QStringList &words)
{
    const UserId remover{words.value(1).toLongLong()};
    const OrgId orgId{words.value(2).toLongLong()};
    tellChanges(hub, hub.dashboards(words.value(0).toStdString()), remover);
    if (hub.hasSubscribers(LiveChannel::ofAllSaves(orgId).name()))
        run(hub, [=](LiveService &service) { return service.tellAdministrators(orgId, words.value(0), words.value(3).toInt(), remover); });
}

void review(const LiveHub &hub, bool checksDashboards)
{
    if (hub.clientCount() > 0)
        run(hub, [checksDashboards](LiveService &service) { return service.review(checksDashboards); });
}

} // namespace

void followEvents(EventBus &bus, LiveHub &hub)
{
    bus.subscribe(u"dashboard"_s, [&hub](const ReceivedEvent &event) { tellOfDashboard(hub, event.payload.split(u' ')); });
    bus.subscribe(u"folder"_s, [&hub](const ReceivedEvent &) { tellChanges(hub, hub.dashboards()); }); // it may be gone with them
    bus.subscribe(u"session"_s, [&hub](const ReceivedEvent &) { review(hub, false); });
    for (const QString &topic : {u"team"_s, u"org"_s, u"permission"_s, u"folder"_s})
        bus.subscribe(topic, [&hub](const ReceivedEvent &) { review(hub, true); });
    bus.onResync([&hub] {
        tellChanges(hub, hub.dashboards());
        review(hub, true);
    });
}

void reviewClients(LiveHub &hub)
{
    review(hub, false);
}

} // namespace mdash
