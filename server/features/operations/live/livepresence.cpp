#include "features/operations/live/livepresence.h"

#include "api/codec/describedjson.h"
#include "base/utf8.h"
#include "features/operations/live/dashboardnews.h"
#include "features/operations/live/liveclient.h"

#include <QUuid>

namespace mdash {

template<>
inline constexpr auto members<LiveEditor> =
    MemberList{member("orgId", &LiveEditor::orgId),   member("userId", &LiveEditor::userId), member("uid", &LiveEditor::uid),
               member("client", &LiveEditor::client), member("title", &LiveEditor::title),   member("login", &LiveEditor::login),
               member("name", &LiveEditor::name),     member("node", &LiveEditor::node)};

namespace {

std::vector<LiveEditor> editorsNotIn(const std::vector<LiveEditor> &others, std::vector<LiveEditor> editors)
{
    std::set<std::pair<std::string_view, std::string_view>> known;
    for (const LiveEditor &one : others)
        known.emplace(one.client, one.uid);
    std::erase_if(editors, [&](const LiveEditor &one) { return known.contains({one.client, one.uid}); });
    return editors;
}

} // namespace

std::string LiveEditor::infoJson() const
{
    std::string text;
    JsonWriter json(text);
    json.beginObject().member("client", client).member("user", std::to_string(userId));
    json.key("conn_info").beginObject().member("login", login).member("name", name).endObject().endObject();
    return text;
}

LivePresence::LivePresence(LiveHub &hub, Publish publish)
    : m_hub(hub), m_publish(std::move(publish)), m_origin(QUuid::createUuid().toString(QUuid::Id128).toStdString())
{}

void LivePresence::enter(const LiveClient &client, LiveEditor editor)
{
    const std::lock_guard lock(m_mutex);
    if (!m_hub.isSubscribed(client, editor.channel().name()))
        return; // unsubscribed in the meantime
    announce(editor, true);
    m_own.push_back(std::move(editor));
    publishOwn();
}

void LivePresence::revalidate(const LiveClient &client)
{
    const auto hasLeft = [&](const LiveEditor &one) {
        return one.client == client.id() && !m_hub.isSubscribed(client, one.channel().name());
    };
    const std::lock_guard lock(m_mutex);
    if (std::ranges::none_of(m_own, hasLeft))
        return;
    std::vector<LiveEditor> staying = m_own;
    std::erase_if(staying, hasLeft);
    replace(m_own, std::move(staying));
    publishOwn();
}

void LivePresence::publishOwn()
{
    m_publish(m_origin + ' ' + jsonOf(m_own));
}

void LivePresence::receive(const std::string &text)
{
    const std::size_t space = text.find(' ');
    auto editors = readResponse<std::vector<LiveEditor>>(std::string_view(text).substr(space + 1));
    if (!editors)
        return;
    const std::lock_guard lock(m_mutex);
    PeerState &peers = m_others[text.substr(0, space)];
    peers.at = m_ticks;
    replace(peers.editors, *std::move(editors));
}

void LivePresence::tick()
{
    constexpr qint64 notifyInterval = 5, goneAfter = 15;
    const std::lock_guard lock(m_mutex);
    if (++m_ticks % notifyInterval == 0 && !m_own.empty())
        publishOwn();
    for (auto &[origin, peers] : m_others) {
        if (m_ticks - peers.at > goneAfter)
            replace(peers.editors, {});
    }
    std::erase_if(m_others, [](const auto &other) { return other.second.editors.empty(); });
}

void LivePresence::replace(std::vector<LiveEditor> &known, std::vector<LiveEditor> present)
{
    for (const LiveEditor &one : editorsNotIn(present, known))
        announce(one, false);
    for (const LiveEditor &one : editorsNotIn(known, present))
        announce(one, true);
    known = std::move(present);
}

void LivePresence::announce(const LiveEditor &editor, bool hasCome)
{
    const std::string channel = editor.channel().name();
    m_hub.push(channel, liveJoinOrLeave(channel, hasCome, editor.infoJson()));
    DashboardNews event{fromUtf8(editor.uid), hasCome ? DashboardNews::Action::EditingStarted : DashboardNews::Action::EditingEnded};
    event.user = User{.id = UserId{editor.userId}, .login = editor.login, .email = {}, .name = editor.name};
    event.sessionId = fromUtf8(editor.client);
    event.title = editor.title;
    event.node = editor.node;
    m_hub.deliver(LiveChannel::ofAllEditors(OrgId{editor.orgId}).name(), event.json());
}

std::vector<LiveEditor> LivePresence::of(const LiveChannel &channel) const
{
    std::vector<LiveEditor> found;
    const auto exists = [&](const LiveEditor &one) { return one.orgId == channel.orgId.value && one.uid == channel.dashboardUid(); };
    const std::lock_guard lock(m_mutex);
    std::ranges::copy_if(m_own, std::back_inserter(found), exists);
    for (const auto &[origin, peers] : m_others)
        std::ranges::copy_if(peers.editors, std::back_inserter(found), exists);
    return found;
}

qint64 LivePresence::ownCount() const
{
    const std::lock_guard lock(m_mutex);
    return std::ssize(m_own);
}

} // namespace mdash
