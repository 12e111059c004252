#include "features/alerting/received/receivedalertsfeature.h"

#include "features/alerting/delivery/alertdeliveryfeature.h"
#include "features/alerting/editing/ruleeditorfeature.h"

namespace mdash {

namespace {

const QString passwordWarningKind = QStringLiteral("alerts-posted-with-password");

} // namespace

void ReceivedAlertsNode::warnOfPassword(const QString &login)
{
    constexpr int hour = 3'600;
    if (!m_node.outage.isEnabled)
        return;
    m_warningTicksLeft = hour;
    m_node.warnings.raise(
        {.kind = passwordWarningKind,
         .text = userText("cluster.postedWithPassword",
                          QStringLiteral("%1 posts alerts with a password, which fails during a database outage."), login),
         .advice = userText("cluster.postedWithPasswordAdvice",
                            QStringLiteral("Give the sender a service account token. This warning ends an hour later."))});
}

void ReceivedAlertsNode::tick()
{
    if (m_warningTicksLeft > 0 && --m_warningTicksLeft == 0)
        m_node.warnings.clear(passwordWarningKind);
    if (m_node.outage.mayMissPostedAlerts) {
        m_upSince = TimePoint();
        return;
    }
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
    constexpr std::chrono::seconds timeToRenew{150}, firstCheckWithin{3};
    const TimePoint now = m_node.clock.now() + m_node.clockOffset();
    const TimePoint upSince = m_upSince.load() == TimePoint() ? m_upSince = now - firstCheckWithin : m_upSince.load();
    const auto watches = contained([&] { return worker.service.check(now < upSince + timeToRenew ? upSince : TimePoint()); });
    if (!watches && watches.error().code != ErrorCode::Unavailable) // an unavailable database is logged once elsewhere
        qWarning().noquote() << "received alerts:" << watches.error().detail;
    else if (watches.value_or(true))
        wake();
    m_isPolling = false;
}

ReceivedAlertsWorker::ReceivedAlertsWorker(WorkerBase &worker, Dependencies deps)
    : service(worker.database, deps.get<AlertingWorker>().configs, deps.get<RuleEditorNode>().catalogue,
              deps.get<ReceivedAlertsNode>().generation),
      routes(
          service,
          [&node = deps.get<ReceivedAlertsNode>(), &delivery = deps.get<AlertDeliveryNode>()] {
              node.wake();
              delivery.wake();
          },
          std::bind_front(&ReceivedAlertsNode::warnOfPassword, &deps.get<ReceivedAlertsNode>()))
{}

} // namespace mdash
