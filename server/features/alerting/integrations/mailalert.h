#pragma once

#include "features/alerting/integrations/outgoingmessage.h"

namespace mdash {

/// One alert in the words of an e-mail. All strings are plain text.
struct MailedAlert
{
    using Pairs = std::vector<std::pair<QString, QString>>;

    bool isFiring = false;
    QString name, summary, description;
    Pairs facts; // value and times
    Pairs labels, annotations; // without those above
    Pairs actions, links; // caption and http(s) URL
};

[[nodiscard]] std::vector<MailedAlert> mailedAlerts(const OutgoingMessage &message);
/// The page that lists the active alerts of the message's organisation.
[[nodiscard]] QString activeAlertsUrl(const OutgoingMessage &message);

} // namespace mdash
