#include "features/alerting/received/receivedalertsfeature.h"

namespace mdash {

void ReceivedAlertsNode::tick()
{
    constexpr int idleTicks = 15;
    if (!m_isStarted || m_node.health.state() != NodeState::Ready || --m_ticksLeft > 0 || m_isLooking.exchange(true))
        return;
    m_ticksLeft = idleTicks;
    if (!m_post([this](Worker &worker) { look(worker); }))
        m_isLooking = false;
}

/// What ran out while nobody could renew it gets time for that: Prometheus sends again within two minutes.
void ReceivedAlertsNode::look(Worker &worker)
{
    constexpr qint64 timeToRenew = 150'000, firstLookWithin = 3'000;
    const qint64 now = (m_node.clock.now() + m_node.clockOffset()).time_since_epoch().count();
    const qint64 upSince = m_upSince == 0 ? m_upSince = now - firstLookWithin : m_upSince.load();
    const auto watches = worker.service.look(now < upSince + timeToRenew ? upSince : 0);
    if (!watches && watches.error().code != ErrorCode::Unavailable) // the log says once that the database is away
        qWarning().noquote() << "received alerts:" << watches.error().detail;
    else if (watches.value_or(true))
        wake();
    m_isLooking = false;
}

ReceivedAlertsWorker::ReceivedAlertsWorker(WorkerBase &worker, Needs needs)
    : service(worker.database, needs.get<AlertingWorker>().configs, needs.get<AlertingWorker>().rulesStore,
              needs.get<ReceivedAlertsNode>().era),
      routes(service, [&node = needs.get<ReceivedAlertsNode>()] { node.wake(); })
{}

} // namespace mdash
