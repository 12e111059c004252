#pragma once

#include "features/operations/live/livehub.h"

#include <map>

namespace mdash {

/// A connection, and therefore a browser tab, that has a dashboard open in the editor.
struct LiveEditor
{
    qint64 orgId = 0, userId = 0;
    std::string uid, client;
    QString title, login, name, node;

    [[nodiscard]] LiveChannel channel() const { return LiveChannel::ofDashboard(OrgId{orgId}, uid); }
    /// The client info in the protocol's format.
    [[nodiscard]] std::string infoJson() const;
};

/// Tracks who edits which dashboard, across the cluster. Each node broadcasts all its editors on every change and every 5 s. A node's
/// editors expire after 15 s without a broadcast. Local subscribers are notified of each join and leave. Thread-safe.
class LivePresence
{
public:
    using Publish = std::function<void(const std::string &text)>;
    /// @p publish must deliver its text to receive() on the other nodes.
    LivePresence(LiveHub &hub, Publish publish);

    /// The editor is present as long as @p client stays subscribed to the dashboard's channel.
    void enter(const LiveClient &client, LiveEditor editor);
    /// Call after subscriptions of @p client have ended.
    void revalidate(const LiveClient &client);
    void receive(const std::string &text);
    /// Call once a second.
    void tick();

    [[nodiscard]] std::vector<LiveEditor> of(const LiveChannel &channel) const;
    [[nodiscard]] qint64 ownCount() const;

private:
    struct PeerState
    {
        std::vector<LiveEditor> editors;
        qint64 at = 0; // ticks
    };
    void replace(std::vector<LiveEditor> &known, std::vector<LiveEditor> present);
    void announce(const LiveEditor &editor, bool hasCome);
    void publishOwn();

    LiveHub &m_hub;
    const Publish m_publish;
    const std::string m_origin; // identifies this process
    mutable std::mutex m_mutex; // guards the members below; lock before the hub's mutex
    std::vector<LiveEditor> m_own;
    std::map<std::string, PeerState> m_others; // by origin
    qint64 m_ticks = 0;
};

} // namespace mdash
