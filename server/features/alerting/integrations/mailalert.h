#pragma once

#include "features/alerting/integrations/outgoingnotification.h"

namespace mdash {

/// One alert formatted for an e-mail. All strings are plain text.
struct MailAlert
{
    using Pairs = std::vector<std::pair<QString, QString>>;

    bool isFiring = false;
    QString state; // "Firing", "Resolved", or why it ended without recovering
    QString name, summary, description;
    Pairs facts; // value and times
    Pairs labels, annotations; // except those shown in the fields above
    Pairs actions, links; // caption and http(s) URL
};

[[nodiscard]] std::vector<MailAlert> toMailAlerts(const OutgoingNotification &message);
/// The `state` that all alerts have in common, or else "Ended".
[[nodiscard]] QString endOfAlerts(const OutgoingNotification &message);
/// The page that lists the active alerts of the notification's organisation.
[[nodiscard]] QString activeAlertsUrl(const OutgoingNotification &message);

} // namespace mdash
