#pragma once

#include "features/live/livehub.h"

#include <map>

namespace mdash {

/// One connection, and so one tab, that has a dashboard open in the editor.
struct LiveEditor
{
    qint64 orgId = 0, userId = 0;
    std::string uid, client;
    QString title, login, name, node;

    [[nodiscard]] LiveChannel channel() const { return LiveChannel::ofDashboard(OrgId{orgId}, uid); }
    /// As the protocol describes a client.
    [[nodiscard]] std::string infoJson() const;
};

/// Who edits which dashboard, in the whole cluster. Each node tells the others all its editors when they change, and each 5 s; those of a
/// node that is silent for 15 s are gone. Subscribers of this node learn of each who comes or goes. Thread-safe.
class LivePresence
{
public:
    using Tell = std::function<void(const std::string &text)>;
    /// What @p tell is given is for hear() of the other nodes.
    LivePresence(LiveHub &hub, Tell tell);

    /// He is there while @p client stays subscribed to the dashboard's channel.
    void enter(const LiveClient &client, LiveEditor editor);
    /// After subscriptions of @p client have ended.
    void review(const LiveClient &client);
    void hear(const std::string &text);
    /// Each second.
    void tick();

    [[nodiscard]] std::vector<LiveEditor> of(const LiveChannel &channel) const;
    [[nodiscard]] qint64 ownCount() const;

private:
    struct Heard
    {
        std::vector<LiveEditor> editors;
        qint64 at = 0; // ticks
    };
    void replace(std::vector<LiveEditor> &known, std::vector<LiveEditor> present);
    void announce(const LiveEditor &editor, bool hasCome);
    void tellOwn();

    LiveHub &m_hub;
    const Tell m_tell;
    const std::string m_origin; // of this process
    mutable std::mutex m_mutex; // guards what follows; taken before the hub's
    std::vector<LiveEditor> m_own;
    std::map<std::string, Heard> m_others; // by origin
    qint64 m_ticks = 0;
};

} // namespace mdash
