#pragma once

#include "features/alerting/outbox/flush.h"

namespace mdash {

/// The data of a notification other than its instances.
struct NotificationSubject
{
    OrgId orgId;
    QString receiver; // name of the contact point
    std::string groupKey; // the same for all notifications of a group
    Labels groupLabels;
    std::string rootUrl; // of this installation, ends in '/'
    std::size_t maxAlerts = 0; // per notification, as set for the integration; 0: all
    const NotificationConfig *config = nullptr; // for its templates
    const Integration *integration = nullptr; // the integration to notify
    QStringList notes; // sentences shown before everything else, such as a fallback notice
    std::function<std::string(const AlertInstance &)> imageUrlOf{}; // empty: no images
    std::string incidentKey{}; // for a service that has incidents; empty: the group id
    bool usesDefaultText = false; // in place of the user's templates, except those that choose a recipient
};

struct NotificationPayload
{
    std::string json;
    QString title; // the same as in the JSON
};

/// The JSON object that webhook receivers expect: `receiver`, `status`, `alerts`, their common data, and a readable `title` and `message`.
/// At most 1 MiB; alerts that do not fit are counted in `truncatedAlerts`. Labels and annotations that start with `__` are internal and are
/// omitted.
[[nodiscard]] NotificationPayload notificationPayload(const NotificationSubject &subject, const std::vector<AlertInstance> &instances,
                                                      const NotificationContent &content);

/// @p payload, a result of notificationPayload(), with its texts rendered again as for NotificationSubject::usesDefaultText.
[[nodiscard]] std::string payloadWithDefaultText(const std::string &payload, const NotificationConfig &config,
                                                 const Integration &integration);

} // namespace mdash
