#include "features/alerting/received/receivedalertsfeature.h"

namespace mdash {

void ReceivedAlertsNode::tick()
{
    constexpr int idleTicks = 15;
    if (!m_isStarted || m_node.health.state() != NodeState::Ready || --m_ticksLeft > 0 || m_isPolling.exchange(true))
        return;
    m_ticksLeft = idleTicks;
    if (!m_post([this](Worker &worker) { check(worker); }))
        m_isPolling = false;
}

/// Alerts that expired while they could not be renewed get a grace period. Prometheus resends within two minutes.
void ReceivedAlertsNode::check(Worker &worker)
{
    constexpr qint64 timeToRenew = 150'000, firstCheckWithin = 3'000;
    const qint64 now = (m_node.clock.now() + m_node.clockOffset()).time_since_epoch().count();
    const qint64 upSince = m_upSince == 0 ? m_upSince = now - firstCheckWithin : m_upSince.load();
    const auto watches = worker.service.check(now < upSince + timeToRenew ? upSince : 0);
    if (!watches && watches.error().code != ErrorCode::Unavailable) // an unavailable database is logged once elsewhere
        qWarning().noquote() << "received alerts:" << watches.error().detail;
    else if (watches.value_or(true))
        wake();
    m_isPolling = false;
}

ReceivedAlertsWorker::ReceivedAlertsWorker(WorkerBase &worker, Dependencies deps)
    : service(worker.database, deps.get<AlertingWorker>().configs, deps.get<AlertingWorker>().rulesStore,
              deps.get<ReceivedAlertsNode>().generation),
      routes(service, [&node = deps.get<ReceivedAlertsNode>()] { node.wake(); })
{}

} // namespace mdash
