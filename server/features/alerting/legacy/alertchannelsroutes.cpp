#include "features/alerting/legacy/alertchannelsroutes.h"

#include "api/warnings.h"
#include "base/duration.h"
#include "base/timestamp.h"
#include "base/try.h"
#include "features/alerting/integrations/samplealert.h"
#include "features/alerting/routing/integrationview.h"
#include "platform/work/continuation.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

void writeAlertChannel(JsonWriter &json, const AlertChannel &channel, bool isComplete)
{
    const StoredIntegration &integration = channel.integration;
    json.beginObject().member("id", channel.id).member("uid", integration.uid).member("name", channel.name);
    json.member("type", integration.type).member("isDefault", channel.isDefault);
    if (isComplete) {
        const bool reminds = channel.reminder > Millis(0);
        json.member("sendReminder", reminds).member("frequency", reminds ? formatDuration(channel.reminder) : std::string());
        json.member("disableResolveMessage", !integration.sendResolved)
            .rawMember("settings", shownSettings(integration, SettingsView::Editor));
        json.member("created", formatTimestamp(channel.createdAt)).member("updated", formatTimestamp(channel.updatedAt));
        json.key("secureFields").beginObject();
        for (const std::string &name : secretNamesOf(integration))
            json.member(name, true);
        json.endObject();
        writeWarnings(json, integrationWarnings(integration));
    }
    json.endObject();
}

Response alertChannelResponse(const AlertChannel &channel)
{
    return Response::json(jsonBody([&](JsonWriter &json) { writeAlertChannel(json, channel, true); }));
}

} // namespace

void AlertChannelsRoutes::declare(Router &router)
{
    const auto edits = Access::to("alert.notifications:write");
    const std::string channels = "/api/alert-notifications";
    router.add(
        {Method::Get, channels + "/lookup", Access::to("alert.notifications:read"), 1_KiB, handler(this, &AlertChannelsRoutes::list)});
    router.add({Method::Get, channels, edits, 1_KiB, handler(this, &AlertChannelsRoutes::list)});
    router.add({Method::Post, channels, edits, Effect::writes({"contact-point", "uid id", channels + "/uid/:uid"}), 1_MiB,
                handler(this, &AlertChannelsRoutes::create)});
    router.add({Method::Post, channels + "/test", edits, Effect::reads(), 256_KiB, handler(this, &AlertChannelsRoutes::test)});
    for (const std::string &one : {channels + "/:id", channels + "/uid/:uid"}) {
        const Effect changes = Effect::writes({"contact-point", "uid id", one});
        router.add({Method::Get, one, edits, 1_KiB, handler(this, &AlertChannelsRoutes::get)});
        router.add({Method::Put, one, edits, changes, 1_MiB, handler(this, &AlertChannelsRoutes::update)});
        router.add({Method::Delete, one, edits, changes, 1_KiB, handler(this, &AlertChannelsRoutes::remove)});
    }
}

Result<AlertChannel> AlertChannelsRoutes::requestedChannel(const Request &request, const Principal &caller)
{
    if (const QString uid = request.param("uid"); !uid.isEmpty())
        return m_channels.find(caller.orgId, uid);
    return request.idParam("id").and_then([&](qint64 id) { return m_channels.find(caller.orgId, {}, id); });
}

Result<Response> AlertChannelsRoutes::list(const Request &request, const Principal &caller)
{
    return m_channels.list(caller.orgId).map([&](const std::vector<AlertChannel> &channels) {
        return Response::json(jsonBody([&](JsonWriter &json) {
            json.beginArray();
            for (const AlertChannel &each : channels)
                writeAlertChannel(json, each, !request.path.ends_with("/lookup"));
            json.endArray();
        }));
    });
}

Result<Response> AlertChannelsRoutes::get(const Request &request, const Principal &caller)
{
    return requestedChannel(request, caller).map(alertChannelResponse);
}

Result<Response> AlertChannelsRoutes::save(const Request &request, const Principal &caller, const AlertChannel *previous)
{
    const auto document = TRY(request.json());
    BodyReader body(document.root());
    ChannelDraft draft{body.requiredText("name"), body.boolean("isDefault"), Millis(0), readIntegrationDraft(body, true)};
    if (body.boolean("sendReminder")) {
        draft.reminder = parseDuration(body.text("frequency").toStdString()).value_or(Millis(0));
        if (draft.reminder < std::chrono::seconds(1))
            body.refuse("frequency", u"the time between reminders, such as 15m"_s);
    }
    TRY(body.done());
    return m_channels.save(caller, std::move(draft), previous).map(alertChannelResponse);
}

Result<Response> AlertChannelsRoutes::create(const Request &request, const Principal &caller)
{
    return save(request, caller, nullptr);
}

Result<Response> AlertChannelsRoutes::update(const Request &request, const Principal &caller)
{
    return requestedChannel(request, caller).and_then([&](const AlertChannel &previous) { return save(request, caller, &previous); });
}

Result<Response> AlertChannelsRoutes::remove(const Request &request, const Principal &caller)
{
    const auto channel = TRY(requestedChannel(request, caller));
    TRY(m_channels.remove(caller, channel));
    return Response::json(R"({"message":"Notification deleted","id":)" + std::to_string(channel.id) + '}');
}

/// If the request has a channel id, that channel's stored secrets are used.
Result<QFuture<std::vector<ReceiverTest>>> AlertChannelsRoutes::startTest(const Request &request, const Principal &caller)
{
    const auto document = TRY(request.json());
    BodyReader body(document.root());
    ReceiverTest tried{body.text("name"), readIntegrationDraft(body, true)};
    if (const qint64 id = body.integer("id"); id > 0) {
        const auto stored = TRY(m_channels.find(caller.orgId, {}, id));
        tried.draft.integration.uid = stored.integration.uid;
    }
    const AlertInstance alert = readSampleAlert(body, caller.orgId, m_node);
    TRY(body.done());
    return m_tests.run(caller, alert, {tried});
}

Reply AlertChannelsRoutes::test(const Request &request, const Principal &caller)
{
    auto running = TRY(startTest(request, caller));
    return whenFinished(running, [isServerAdmin = caller.isServerAdmin](const std::vector<ReceiverTest> &done) -> Result<Response> {
        const ReceiverTest &tried = done.at(0);
        if (tried.error().isEmpty())
            return Response::message("Test notification sent");
        // Not 502, which load balancers would count as a failure of this node.
        return fail(tried.message ? ErrorCode::PreconditionFailed : ErrorCode::InvalidInput,
                    u"Failed to send alert notifications: "_s + tried.error(isServerAdmin));
    });
}

} // namespace mdash
