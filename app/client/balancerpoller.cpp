#include "client/balancerpoller.h"

#include "client/nodeerror.h"
#include "client/readiness.h"

namespace mdash::console {

void BalancerPoller::followAddress()
{
    const QUrl url = m_client.addresses().balancer();
    if (url == m_status.url)
        return;
    m_status = {.url = url};
    m_hasFailed = false;
    poll();
}

void BalancerPoller::poll()
{
    if (m_isPolling || m_status.url.isEmpty())
        return;
    m_isPolling = m_client.probe(m_status.url.toString(), this, [this, url = m_status.url](const NodeOutcome &outcome) {
        m_isPolling = false;
        url == m_status.url ? record(outcome) : poll();
    });
}

void BalancerPoller::record(const NodeOutcome &outcome)
{
    using enum BalancerStatus::State;
    const auto readiness = readinessIn(outcome);
    if (!std::exchange(m_hasFailed, !readiness) && !readiness)
        return poll(); // a single request may have been passed to a node that hangs
    const bool shouldRespond = m_status.state != Unknown || m_client.addresses().entered().contains(m_status.url);
    const BalancerStatus status{m_status.url,
                                readiness                  ? Up
                                : isBalancerError(outcome) ? NoNode
                                : shouldRespond            ? Down
                                                           : Unknown,
                                readiness ? QString() : readinessProblemIn(outcome)};
    if (std::exchange(m_status, status) != status)
        Q_EMIT changed();
    if (readiness && readiness->isReady)
        m_client.returnToBalancer();
}

} // namespace mdash::console

#include "moc_balancerpoller.cpp"
