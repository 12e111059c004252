#include "models/traynotifier.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

QString problemText(HealthProblem problem)
{
    switch (problem) {
    case HealthProblem::None: break;
    case HealthProblem::NoNode: return TrayNotifier::tr("No node is responding");
    case HealthProblem::NoDatabase: return TrayNotifier::tr("The database is unavailable");
    case HealthProblem::NoBalancer: return TrayNotifier::tr("The load balancer is unavailable");
    case HealthProblem::NotReady: return TrayNotifier::tr("No node is ready");
    case HealthProblem::Untrusted: return TrayNotifier::tr("Certificate not trusted");
    case HealthProblem::LateMessage: return TrayNotifier::tr("Notifications are not delivered");
    }
    return TrayNotifier::tr("Up");
}

DesktopNotification TrayNotifier::networkNotification()
{
    return {State::Warning, tr("Local network problem"),
            tr("All clusters became unreachable at once, so this computer has probably lost its network connection.")};
}

/// Requires at least two newly unreachable clusters. Clusters already reported as unreachable do not count.
bool TrayNotifier::isNetworkLost(const std::vector<ProbeResult> &probes)
{
    if (probes.size() < 2 || std::ranges::any_of(probes, [](const ProbeResult &each) { return each.problem != HealthProblem::NoNode; }))
        return false;
    int vanished = 0, confirmed = 0;
    for (const ProbeResult &each : probes) {
        const Known &known = m_known[each.id];
        vanished += known.notified != HealthProblem::NoNode;
        confirmed += known.notified != HealthProblem::NoNode && known.seen == HealthProblem::NoNode;
    }
    return m_isNetworkLost || (vanished >= 2 && confirmed > 0);
}

std::vector<DesktopNotification> TrayNotifier::update(const std::vector<ProbeResult> &probes)
{
    std::erase_if(m_known, [&](const auto &known) { return std::ranges::count(probes, known.first, &ProbeResult::id) == 0; });
    std::vector<DesktopNotification> notifications;
    const bool wasLost = std::exchange(m_isNetworkLost, isNetworkLost(probes));
    if (m_isNetworkLost)
        return wasLost ? notifications : std::vector{networkNotification()};
    if (wasLost && std::ranges::any_of(probes, [](const ProbeResult &each) { return each.problem != HealthProblem::NoNode; }))
        notifications.push_back({State::Ok, tr("Local network problem"), tr("The connection is restored.")});
    for (const ProbeResult &each : probes) {
        Known &known = m_known[each.id];
        const bool isConfirmed = std::exchange(known.seen, each.problem) == each.problem && !wasLost;
        if (!isConfirmed || known.notified == each.problem)
            continue;
        known.notified = each.problem;
        known.notification =
            each.problem == HealthProblem::None
                ? DesktopNotification{State::Ok, each.name, tr("The problem is resolved.")}
                : DesktopNotification{State::Down, each.name, tr("%1. %2").arg(problemText(each.problem), each.detail).trimmed()};
        notifications.push_back(known.notification);
    }
    return notifications;
}

std::vector<DesktopNotification> TrayNotifier::activeNotifications() const
{
    if (m_isNetworkLost)
        return {networkNotification()};
    std::vector<DesktopNotification> notifications;
    for (const auto &[id, known] : m_known) {
        if (known.notified != HealthProblem::None)
            notifications.push_back(known.notification);
    }
    return notifications;
}

} // namespace mdash::console
