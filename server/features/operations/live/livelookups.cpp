// The client commands that query a channel: presence, presence_stats and history.
#include "base/try.h"
#include "base/utf8.h"
#include "features/operations/live/liveclient.h"
#include "features/operations/live/liveservice.h"
#include "model/accessdenied.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

std::string livePresenceJson(const std::vector<LiveEditor> &editors)
{
    std::string text;
    JsonWriter json(text);
    json.beginObject().key("presence").beginObject();
    for (const LiveEditor &one : editors)
        json.rawMember(one.client, one.infoJson());
    json.endObject().endObject();
    return text;
}

std::string livePresenceStatsJson(const std::vector<LiveEditor> &editors)
{
    std::set<qint64> users;
    for (const LiveEditor &one : editors)
        users.insert(one.userId);
    std::string text;
    JsonWriter(text).beginObject().member("num_clients", editors.size()).member("num_users", users.size()).endObject();
    return text;
}

} // namespace

Result<void> LiveService::lookUp(LiveClient &client, const LiveCommand &command)
{
    const auto channel = TRY(LiveChannel::parseName(command.body["channel"].string()));
    if (channel.orgId != client.caller().orgId)
        return tl::unexpected(accessDenied(userText("live.channelOrgMember", u"member of the channel's organisation"_s)));
    if (channel.dashboardUid().empty())
        return fail(ErrorCode::Unprocessable, userText("live.dashboardChannelRequired", u"expected a dashboard channel"_s));
    const auto view = TRY(m_dashboards.get(client.caller(), fromUtf8(channel.dashboardUid())));
    if (command.kind == LiveCommand::Kind::History)
        return history(view.record.entry, command.body).map([&](const std::string &json) {
            client.send(liveReply(command.id, "history", json));
        });
    const std::vector<LiveEditor> editors = m_presence.of(channel);
    client.send(command.kind == LiveCommand::Kind::Presence ? liveReply(command.id, "presence", livePresenceJson(editors))
                                                            : liveReply(command.id, "presence_stats", livePresenceStatsJson(editors)));
    return {};
}

/// Without a limit, returns only the position. A negative limit returns the channel's whole history.
Result<std::string> LiveService::history(const DashboardEntry &dashboard, const JsonValue &request)
{
    const std::string epoch = std::to_string(dashboard.id.value);
    const JsonValue since = request["since"];
    if (!since["epoch"].string().empty() && since["epoch"].string() != epoch)
        return fail(ErrorCode::PreconditionFailed, userText("live.dashboardRecreated", u"the dashboard was deleted and created again"_s));
    const bool isReverse = request["reverse"].boolean();
    const qint64 limit = request["limit"].integer(), from = since["offset"].integer();
    return savesAfter(dashboard, isReverse ? 0 : from).map([&](std::vector<DashboardNews> saves) {
        if (isReverse) {
            std::erase_if(saves, [&](const DashboardNews &one) { return since.exists() && one.version >= from; });
            std::ranges::reverse(saves);
        }
        if (limit >= 0 && limit < std::ssize(saves))
            saves.resize(static_cast<std::size_t>(limit));
        std::string text;
        JsonWriter json(text);
        json.beginObject().member("epoch", epoch).member("offset", dashboard.version).key("publications").beginArray();
        for (const DashboardNews &one : saves)
            json.beginObject().rawMember("data", one.json()).member("offset", one.version).endObject();
        json.endArray().endObject();
        return text;
    });
}

} // namespace mdash
