#include "features/outage/outageservice.h"

#include "features/outage/peers/peerclient.h"

namespace mdash {

OutageService::OutageService(NodeBase &node, OutageHost host, StatusBoard &board, PeerEvaluation &evaluation, RunOnWorker workers)
    : m_coordinator({.host = std::move(host),
                     .settings = OutageSettings::of(*node.settings),
                     .clock = node.clock,
                     .boot = node.boot,
                     .control = node.outage,
                     .evaluation = evaluation,
                     .health = node.health,
                     .warnings = node.warnings,
                     .workers = std::move(workers),
                     .copy =
                         [this] {
                             const auto local = copy();
                             return local ? local->header() : nullptr;
                         },
                     .openNetwork = [&node] { return std::make_unique<PeerClient>(node.secretKey); },
                     .secretKey = node.secretKey},
                    board)
{
    const OutageContext &context = m_coordinator.context();
    const std::lock_guard lock(m_mutex);
    const LocalCopy::Source source{context.host.nodeId, context.host.databases, [this] { return m_coordinator.readableCluster(); },
                                   [this](Database &database) { return lacksRows(database); }};
    m_copy = std::make_shared<LocalCopy>(node, context.files, source);
    m_thread = std::make_unique<RepeatingThread>(timers::outageRound, [this] { m_coordinator.run(); }, [this] { m_coordinator.stop(); });
}

std::shared_ptr<LocalCopy> OutageService::copy() const
{
    const std::lock_guard lock(m_mutex);
    return m_copy;
}

void OutageService::wake()
{
    const std::lock_guard lock(m_mutex);
    if (m_thread)
        m_thread->wake();
}

void OutageService::stop()
{
    const auto take = [this](auto &part) {
        const std::lock_guard lock(m_mutex);
        return std::move(part);
    };
    take(m_thread).reset();
    for (const auto local = take(m_copy); local.use_count() > 1;) // its thread must have ended when this returns
        std::this_thread::yield();
}

void OutageService::onEvent(const ReceivedEvent &event)
{
    m_coordinator.onEvent(event);
    if (const auto local = copy())
        local->updateSoon();
}

OutageHeartbeat OutageService::heartbeat() const
{
    OutageHeartbeat heartbeat = m_coordinator.heartbeat();
    const auto local = copy();
    heartbeat.lacksRoom = local && local->lacksRoom();
    return heartbeat;
}

bool OutageService::hasUsableCopy()
{
    if (const auto local = copy())
        local->waitUntilLoaded();
    return m_coordinator.usableCopy() != nullptr;
}

Result<void> OutageService::requireJoinable(Database &database)
{
    if (const auto local = copy())
        local->waitUntilLoaded();
    return m_coordinator.admission().requireJoinable(database);
}

} // namespace mdash
