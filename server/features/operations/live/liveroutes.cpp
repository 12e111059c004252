#include "features/operations/live/liveroutes.h"

#include "features/operations/live/liveclient.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

void LiveRoutes::declare(Router &router)
{
    router.add({Method::Get, "/api/live/ws", Access::member(), 0, handler(this, &LiveRoutes::connect)}, OnCopy::Never);
    router.add(
        {Method::Post, "/api/live/publish", Access::member(), Effect::writesUnrecorded(), 1_MiB, handler(this, &LiveRoutes::publish)});
    router.add({Method::Post, "/api/live/push/:streamId", Access::to("live:publish"), Effect::writesUnrecorded(), 1_MiB,
                handler(this, &LiveRoutes::push)});
    router.add({Method::Get, "/api/live/push/:streamId", Access::to("live:publish"), 0, handler(this, &LiveRoutes::push)}, OnCopy::Never);
    router.add({Method::Get, "/api/live/list", Access::member(), 0, handler(this, &LiveRoutes::list)}, OnCopy::Never);
    router.add({Method::Get, "/api/live/info/*channel", Access::member(), 0, handler(this, &LiveRoutes::info)}, OnCopy::Never);
}

Result<Response> LiveRoutes::connect(const Request &request, const Principal &caller)
{
    return open(request, caller, std::nullopt);
}

Result<Response> LiveRoutes::open(const Request &request, const Principal &caller, std::optional<LivePush> push)
{
    if (m_hub.options().mostClients == 0)
        return fail(ErrorCode::NotFound, userText("live.disabled", u"Live is disabled: [live] max_connections is 0"_s), u"live.off"_s);
    return upgradeToWebSocket(request, std::make_shared<LiveClient>(m_hub, caller, std::move(push)));
}

Result<Response> LiveRoutes::publish(const Request &request, const Principal &caller)
{
    const auto document = request.json();
    if (!document)
        return tl::unexpected(document.error());
    return LiveChannel::parse(caller.orgId, document->root().member("channel").string())
        .and_then([&](const LiveChannel &channel) { return m_live.publish(caller, channel, document->root().member("data")); })
        .map([] { return Response::json("{}"); });
}

/// The measurements are the body of a POST, or the messages of the WebSocket that a GET opens.
Result<Response> LiveRoutes::push(const Request &request, const Principal &caller)
{
    const QString form = request.query("gf_live_frame_format").value_or(u"labels_column"_s);
    if (form != "labels_column"_L1 && form != "wide"_L1)
        return fail(ErrorCode::InvalidInput,
                    userText("live.invalidFrameFormat", u"gf_live_frame_format is \"%1\": expected labels_column or wide"_s, form));
    const LivePush push{caller.orgId, request.param("streamId").toStdString(), form == "wide"_L1 ? LineForm::Wide : LineForm::LabelsColumn};
    if (request.method != Method::Post)
        return open(request, caller, push);
    return push.publish(m_hub, request.body).map([] { return Response::text({}); });
}

Result<Response> LiveRoutes::list(const Request &, const Principal &caller)
{
    return Response::json(jsonBody([&](JsonWriter &json) {
        json.beginObject().key("channels").beginArray();
        for (const LastMessages::Entry &entry : m_hub.streams(caller.orgId)) {
            const std::string_view address = std::string_view(entry.channel).substr(entry.channel.find('/') + 1);
            json.beginObject().member("channel", address).member("minute_rate", entry.perMinute).rawMember("data", entry.dataJson).endObject();
        }
        json.endArray().endObject();
    }));
}

Result<Response> LiveRoutes::info(const Request &, const Principal &)
{
    return fail(ErrorCode::NotFound, userText("live.infoUnsupported", u"Info is not supported for this channel"_s));
}

} // namespace mdash
