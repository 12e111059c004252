#pragma once

#include "base/json.h"
#include "features/alerting/received/receivedalertsstore.h"

namespace mdash {

/// The valid alerts of a list are accepted even if others are invalid, because Prometheus sends the alerts of all its rules together and
/// does not retry.
struct PostedAlerts
{
    std::vector<ReceivedAlert> alerts;
    UserText problem; // describes the first invalid alert
};

/// Reads `[{labels, annotations, startsAt, endsAt, generatorURL}]`.
[[nodiscard]] PostedAlerts readPostedAlerts(const JsonValue &list);

} // namespace mdash
