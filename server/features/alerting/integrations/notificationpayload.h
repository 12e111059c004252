#pragma once

#include "features/alerting/outbox/flush.h"

namespace mdash {

/// What a message says besides its instances.
struct MessageSubject
{
    OrgId orgId;
    QString receiver; // name of the contact point
    std::string groupKey; // equal for all messages of a group
    Labels groupLabels;
    std::string rootUrl; // of this installation, ends in '/'
    std::size_t mostAlerts = 0; // that the receiver wants in one message; 0: all
    const NotificationConfig *config = nullptr; // for its templates
    const Integration *integration = nullptr; // that is told
    QStringList notes; // sentences that people read before all else: "In place of ops-mail: …"
    std::function<std::string(const AlertInstance &)> imageUrlOf{}; // none: no pictures
    std::string incidentKey{}; // for a service that has incidents; empty: the id of the group
};

struct MessagePayload
{
    std::string json;
    QString title; // as in it
};

/// The JSON object that webhook receivers know: `receiver`, `status`, `alerts`, what they have in common, `title` and `message` for people.
/// At most 1 MiB: what does not fit is counted in `truncatedAlerts`. Labels and annotations that begin with `__` are ours and stay here.
[[nodiscard]] MessagePayload messagePayload(const MessageSubject &subject, const std::vector<AlertInstance> &instances,
                                            const MessageContent &content);

} // namespace mdash
