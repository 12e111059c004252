#include "features/live/livenews.h"

#include "features/live/livehub.h"
#include "features/live/liveservice.h"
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
            qCWarning(lcLive).noquote() << "live clients were not told:" << done.error().detail;
    });
    if (!isTaken)
        qCWarning(lcLive) << "live clients were not told: all workers are busy";
}

void tellChanges(const LiveHub &hub, const std::vector<LiveChannel> &channels, UserId remover = {})
{
    for (const LiveChannel &channel : channels)
        run(hub, [channel, remover](LiveService &service) { return service.tellChanges(channel, remover); });
}

void review(const LiveHub &hub, bool checksDashboards)
{
    if (hub.clientCount() > 0)
        run(hub, [checksDashboards](LiveService &service) { return service.review(checksDashboards); });
}

} // namespace

void followEvents(EventBus &bus, LiveHub &hub)
{
    bus.subscribe(u"dashboard"_s, [&hub](const ReceivedEvent &event) {
        const std::string uid = event.payload.section(u' ', 0, 0).toStdString();
        tellChanges(hub, hub.dashboards(uid), UserId{event.payload.section(u' ', 1, 1).toLongLong()});
    });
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
