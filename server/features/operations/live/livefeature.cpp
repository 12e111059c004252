#include "features/operations/live/livefeature.h"

#include "api/livereports.h"
#include "features/identity/people/versionvisibility.h"
#include "features/operations/live/livenews.h"
#include "platform/feature/registeredmetrics.h"

#include <limits>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr int ticksBetweenRevalidations = 30;
constexpr auto liveEditorsTopic = "editors";

LiveOptions liveOptions(const NodeBase &node)
{
    const qint64 connections = node.settings->integer(u"live"_s, u"max_connections"_s);
    return {connections < 0 ? std::numeric_limits<int>::max() : static_cast<int>(connections),
            VersionVisibility(*node.settings).isHiddenFrom({}), node.name().toStdString()};
}

} // namespace

LiveNode::LiveNode(NodeBase &node)
    : hub(node.clock, liveOptions(node)), presence(hub, [this](const std::string &text) { publishToPeers(liveEditorsTopic, text); }),
      m_node(node), m_clients(registeredGauge(*node.registry, "md_live_clients", "Open Live (WebSocket) connections.")),
      m_lost(registeredCounter(*node.registry, "md_live_lost_messages_total",
                               "Live messages not relayed to other nodes, because the rate was too high or the database was unavailable."))
{
    hub.onLeft([this](const LiveClient &client) { presence.revalidate(client); });
    listen(liveEditorsTopic, [this](const std::string &text) { presence.receive(text); });
}

void LiveNode::follow(EventBus &bus)
{
    followEvents(bus, hub);
    if (m_node.database.kind != DatabaseKind::Sqlite)
        m_relay = std::make_unique<MessageRelay>(
            m_node.database, m_node.redis, [this](const std::string &topic, const std::string &text) { receive(topic, text); },
            [this] { return hub.clientCount() > 0; });
}

void LiveNode::attach(PostTo<Worker> post)
{
    hub.attach(
        [post = std::move(post)](LiveHub::Task task) { return post([task = std::move(task)](Worker &worker) { task(worker.service); }); },
        [this](const std::string &channel, const std::string &data) { publishToPeers(channel, data); });
}

Result<void> LiveNode::start()
{
    if (m_relay)
        m_relay->start();
    return {};
}

void LiveNode::stop()
{
    if (m_relay)
        m_relay->stop();
}

void LiveNode::publishToPeers(const std::string &topic, const std::string &text)
{
    if (m_relay)
        m_relay->send(topic, text);
}

void LiveNode::receive(const std::string &topic, const std::string &text)
{
    if (const auto listener = m_listeners.find(topic); listener != m_listeners.end())
        listener->second(text);
    else
        hub.deliver(topic, text);
}

LiveStats LiveNode::stats() const
{
    LiveStats all = hub.figures();
    all.editors = presence.ownCount();
    return all;
}

void LiveNode::tick()
{
    hub.tick();
    presence.tick();
    if (m_node.health.drainingFor() > m_node.drainDelay)
        hub.moveSome();
    const bool isUnavailable = m_node.database.gate && !m_node.database.gate->isOpen();
    const bool isBack = std::exchange(m_wasUnavailable, isUnavailable) && !isUnavailable;
    const bool isDue = !isUnavailable && hub.isReviewDue.exchange(false);
    if (++m_ticks % ticksBetweenRevalidations == 0 || isBack || isDue)
        reviewClients(hub, isDue);
    m_clients.Set(hub.clientCount());
    if (m_relay)
        moveTo(m_lost, static_cast<double>(m_relay->lostCount()));
}

void LiveNode::onPoll(const NodeLook &snapshot)
{
    if (m_relay)
        m_relay->tell(snapshot.newestMessage);
}

} // namespace mdash
