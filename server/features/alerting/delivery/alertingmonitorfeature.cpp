#include "features/alerting/delivery/alertingmonitorfeature.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

AlertingMonitorNode::AlertingMonitorNode(NodeBase &node)
    : m_health(node.health), m_monitor({.alerting = AlertingSwitches::of(*node.settings),
                                        .evaluationTimeout = node.settings->duration(u"unified_alerting"_s, u"evaluation_timeout"_s)},
                                       node.warnings, *node.registry, node.boot)
{}

Result<void> AlertingMonitorNode::start()
{
    m_isStarted = true;
    return {};
}

void AlertingMonitorNode::tick()
{
    constexpr int ticksBetweenChecks = 5;
    if (!m_isStarted || --m_ticksLeft > 0 || m_isChecking.exchange(true))
        return;
    m_ticksLeft = ticksBetweenChecks;
    const bool isReachable = m_health.isDatabaseFine();
    if (!isReachable)
        m_monitor.skip();
    const bool isPosted =
        isReachable && m_post([this](Worker &worker) {
            const auto checked = contained([&] { return m_monitor.check(worker.database); });
            if (!checked && checked.error().code != ErrorCode::Unavailable) // an unavailable database is logged once elsewhere
                qWarning().noquote() << "failed to check for overdue alerting work:" << checked.error().detail;
            m_isChecking = false;
        });
    if (!isPosted)
        m_isChecking = false;
}

} // namespace mdash
