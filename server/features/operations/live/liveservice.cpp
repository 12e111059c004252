#include "features/operations/live/liveservice.h"

#include "base/utf8.h"
#include "features/datasources/queries/queryjson.h"
#include "features/operations/live/liveclient.h"
#include "model/accessdenied.h"
#include "platform/feature/buildinfo.h"
#include "platform/work/continuation.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr qint64 pingSeconds = 25; // see LiveHub::tick()
constexpr qint64 savesRemembered = 20; // by the channel of a dashboard

Error notSupported()
{
    return {ErrorCode::NotFound,
            userText("live.unknownChannel", u"expected a channel grafana/dashboard/uid/…, grafana/broadcast/… or stream/…"_s),
            u"live.unknownChannel"_s,
            {}};
}

std::string introduction(const LiveClient &client, const LiveOptions &options)
{
    std::string text;
    JsonWriter json(text);
    json.beginObject()
        .member("client", client.id())
        .member("version", options.hidesVersion ? std::string() : reportedVersion())
        .member("ping", pingSeconds)
        .member("pong", true);
    json.member("node", options.nodeName).endObject();
    return text;
}

} // namespace

void LiveService::serve(LiveClient &client, std::string_view message)
{
    const auto commands = readLiveCommands(message);
    if (!commands)
        return client.close(LiveEnd::badRequest, "bad request");
    const Turn turn(nullptr, [self = client.shared_from_this()](void *) { self->readNext(); });
    for (const LiveCommand &command : *commands) {
        const auto done = run(client, command, turn);
        if (!done)
            client.send(liveErrorReply(command.id, toLiveError(done.error())));
    }
}

Result<void> LiveService::run(LiveClient &client, const LiveCommand &command, const Turn &turn)
{
    using Kind = LiveCommand::Kind;
    if (command.kind == Kind::Connect) {
        if (!client.introduce())
            return fail(ErrorCode::InvalidInput, u"already connected"_s);
        client.send(liveReply(command.id, "connect", introduction(client, m_hub.options())));
        return {};
    }
    if (!client.isIntroduced())
        return fail(ErrorCode::InvalidInput, u"expected connect first"_s);
    switch (command.kind) {
    case Kind::Subscribe: return subscribe(client, command);
    case Kind::Unsubscribe:
        m_hub.unsubscribe(client, std::string(command.body["channel"].string()));
        client.send(liveReply(command.id, "unsubscribe"));
        return {};
    case Kind::Publish: {
        const auto channel = LiveChannel::parseName(command.body["channel"].string());
        if (!channel)
            return tl::unexpected(channel.error());
        return publish(client.caller(), *channel, command.body["data"]).map([&] { client.send(liveReply(command.id, "publish")); });
    }
    case Kind::Rpc: return call(client, command, turn);
    case Kind::Presence:
    case Kind::PresenceStats:
    case Kind::History: return lookUp(client, command);
    case Kind::Ping: client.send(liveReply(command.id, "ping")); return {};
    case Kind::Pong:
    case Kind::Send: return {}; // without an answer
    case Kind::Connect:
    case Kind::Unknown: break;
    }
    return fail(ErrorCode::NotImplemented,
                u"expected connect, subscribe, unsubscribe, publish, presence, presence_stats, history, rpc or ping"_s);
}

Result<void> LiveService::call(LiveClient &client, const LiveCommand &command, const Turn &turn)
{
    if (command.body["method"].string() != "grafana.query")
        return fail(ErrorCode::NotImplemented, u"method not found"_s);
    auto results = m_queries.run(client.caller(), command.body["data"]);
    if (!results)
        return tl::unexpected(results.error());
    // Data sources answer on a thread that is not to be kept.
    whenFinished(*results, [&hub = m_hub, self = client.shared_from_this(), id = command.id, turn](const QueryResults &done) {
        const bool isTaken = hub.run([self, id, turn, done](LiveService &) {
            const auto memory = chargeOutput(done);
            self->send(memory ? liveReply(id, "rpc", "{\"data\":" + writeQueryResults(done, self->caller().isServerAdmin) + "}")
                              : liveErrorReply(id, toLiveError(memory.error())));
        });
        if (!isTaken)
            self->close(LiveEnd::serverError, "the server is too busy");
    });
    return {};
}

Result<void> LiveService::subscribe(LiveClient &client, const LiveCommand &command)
{
    const auto channel = LiveChannel::parseName(command.body["channel"].string());
    if (!channel)
        return tl::unexpected(channel.error());
    if (channel->orgId != client.caller().orgId)
        return tl::unexpected(accessDenied(userText("live.channelOrgMember", u"member of the channel's organisation"_s)));
    if (!channel->dashboardUid().empty())
        return subscribeDashboard(client, command, *channel);
    const bool isOfAll = *channel == LiveChannel::ofAllSaves(channel->orgId) || *channel == LiveChannel::ofAllEditors(channel->orgId);
    if (isOfAll && client.caller().role != OrgRole::Admin)
        return tl::unexpected(accessDenied(userText("access.orgAdmin", u"organisation administrator"_s)));
    if (isOfAll || *channel == LiveChannel::ofAlertStates(channel->orgId) || channel->isBroadcast() || channel->isStream() ||
        channel->isRandomStream())
        return m_hub.subscribe(client, command.id, *channel, std::nullopt);
    return tl::unexpected(notSupported());
}

/// The history of the channel is that of the dashboard's versions, which all nodes know: a client goes on from the version that it
/// has seen, wherever it comes from.
Result<void> LiveService::subscribeDashboard(LiveClient &client, const LiveCommand &command, const LiveChannel &channel)
{
    const auto view = m_dashboards.get(client.caller(), fromUtf8(channel.dashboardUid()));
    if (!view)
        return tl::unexpected(view.error());
    LivePosition position{std::to_string(view->record.entry.id.value), view->record.entry.version};
    const std::string_view epoch = command.body["epoch"].string(); // a page that was just loaded knows the version only
    position.wasRecovering = command.body["recover"].boolean();
    if (position.wasRecovering && (epoch.empty() || epoch == position.epoch)) {
        position.offset = std::clamp<qint64>(command.body["offset"].integer(), 0, position.offset);
        position.isRecovered = view->record.entry.version - position.offset <= savesRemembered;
    }
    auto subscribed = m_hub.subscribe(client, command.id, channel, position);
    if (!subscribed)
        return subscribed;
    if (command.body["data"]["editing"].boolean() && view->right >= Right::Edit) {
        const Principal &caller = client.caller();
        m_presence.enter(client, {caller.orgId.value, caller.userId.value, std::string(channel.dashboardUid()), client.id(),
                                  view->record.entry.title, caller.login, caller.name, fromUtf8(m_hub.options().nodeName)});
    }
    static_cast<void>(tellChanges(channel)); // also what was saved since we looked; if that fails, the next save tells it
    return {};
}

Result<void> LiveService::publish(const Principal &caller, const LiveChannel &channel, const JsonValue &data)
{
    if (channel.orgId != caller.orgId)
        return tl::unexpected(accessDenied(userText("live.channelOrgMember", u"member of the channel's organisation"_s)));
    if (!channel.dashboardUid().empty())
        return editingStarted(caller, channel, data).map([&](const std::string &news) { m_hub.publish(channel, news); });
    if (!channel.isBroadcast() && !channel.isStream())
        return tl::unexpected(notSupported());
    const OrgRole least = channel.isStream() ? OrgRole::Admin : OrgRole::Editor;
    if (caller.role < least && !caller.isServerAdmin)
        return tl::unexpected(accessDenied(u"live:publish"_s));
    m_hub.publish(channel, data.json());
    return {};
}

/// What an editor's browser says to the others; who he is says the server.
Result<std::string> LiveService::editingStarted(const Principal &caller, const LiveChannel &channel, const JsonValue &data)
{
    const QString uid = fromUtf8(channel.dashboardUid());
    const auto view = m_dashboards.get(caller, uid);
    if (!view)
        return tl::unexpected(view.error());
    if (view->right < Right::Edit)
        return tl::unexpected(accessDenied(u"dashboards:write"_s));
    if (data["action"].string() != "editing-started" || (data["uid"].exists() && data["uid"].text() != uid))
        return fail(ErrorCode::InvalidInput, u"data.action: expected \"editing-started\" and the channel's uid"_s);
    DashboardNews news{uid, DashboardNews::Action::EditingStarted};
    news.user = User{.id = caller.userId, .login = caller.login, .email = caller.email, .name = caller.name};
    news.sessionId = data["sessionId"].text();
    return news.json();
}

Result<void> LiveService::tellChanges(const LiveChannel &channel, UserId remover)
{
    DashboardNews news{fromUtf8(channel.dashboardUid())};
    const auto record = m_versions.find(channel.orgId, news.uid, UserId{});
    if (!record)
        return tl::unexpected(record.error());
    const qint64 seen = m_hub.lowestOffset(channel.name());
    if (!*record) {
        if (seen == 0)
            return {}; // they know
        news.action = DashboardNews::Action::Deleted;
        return m_users.find(remover).map([&](const std::optional<User> &user) {
            news.user = user.value_or(User{});
            m_hub.deliverAt(channel.name(), news.json(), 0);
        });
    }
    return savesAfter((*record)->entry, seen).map([&](const std::vector<DashboardNews> &saves) {
        for (const DashboardNews &one : saves)
            m_hub.deliverAt(channel.name(), one.json(), one.version);
    });
}

Result<void> LiveService::tellAdministrators(OrgId orgId, const QString &uid, int version, UserId remover)
{
    const std::string channel = LiveChannel::ofAllSaves(orgId).name();
    if (version == 0) {
        return m_users.find(remover).map([&](const std::optional<User> &user) {
            m_hub.deliver(channel, DashboardNews{uid, DashboardNews::Action::Deleted, user.value_or(User{})}.json());
        });
    }
    const auto record = m_versions.find(orgId, uid, UserId{});
    if (!record || !*record)
        return record.map([](const auto &) {});
    return savesAfter((*record)->entry, version - 1).map([&](std::vector<DashboardNews> saves) {
        if (saves.empty() || saves.front().version != version)
            return;
        saves.front().title = (*record)->entry.title;
        m_hub.deliver(channel, saves.front().json());
    });
}

Result<std::vector<DashboardNews>> LiveService::savesAfter(const DashboardEntry &dashboard, qint64 seen)
{
    std::vector<DashboardNews> saves;
    if (seen >= dashboard.version)
        return saves;
    auto versions = m_versions.versions(dashboard.id, savesRemembered, 0);
    if (!versions)
        return tl::unexpected(versions.error());
    std::erase_if(*versions, [&](const DashboardVersion &one) { return one.version <= seen; });
    for (auto one = versions->rbegin(); one != versions->rend(); ++one) {
        const auto user = m_users.find(one->createdById);
        if (!user)
            return tl::unexpected(user.error());
        saves.push_back({.uid = dashboard.uid,
                         .user = user->value_or(User{}),
                         .message = one->message,
                         .version = one->version,
                         .timestamp = one->createdAt});
    }
    return saves;
}

} // namespace mdash
