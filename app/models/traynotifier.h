#pragma once

#include "client/clustermonitor.h"
#include "models/keyedmodel.h"

#include <map>

namespace mdash::console {

struct DesktopNotification
{
    State state = State::Down; // State::Ok means that the problem is resolved
    QString title, text;
};

/// Returns a short description, such as "No node is responding".
[[nodiscard]] QString problemText(HealthProblem problem);

/// Decides when to show a desktop notification: once when two consecutive polls find the same problem, and once when it is resolved. If
/// several clusters are monitored and all become unreachable at once, a single notification reports a local network problem.
class TrayNotifier
{
    Q_DECLARE_TR_FUNCTIONS(TrayNotifier)

public:
    /// Takes the probe results of all monitored clusters, and returns the notifications to show.
    [[nodiscard]] std::vector<DesktopNotification> update(const std::vector<ProbeResult> &probes);
    /// The notifications whose problems are not resolved yet.
    [[nodiscard]] std::vector<DesktopNotification> activeNotifications() const;

private:
    struct Known
    {
        HealthProblem seen = HealthProblem::None, notified = HealthProblem::None;
        DesktopNotification notification;
    };

    [[nodiscard]] bool isNetworkLost(const std::vector<ProbeResult> &probes);
    [[nodiscard]] static DesktopNotification networkNotification();

    std::map<QString, Known> m_known; // by profile id
    bool m_isNetworkLost = false;
};

} // namespace mdash::console
