#pragma once

#include "base/epochtime.h"
#include "features/alerting/integrations/outgoingnotification.h"

namespace mdash {

/// An alert as it is posted to an Alertmanager. Times are RFC 3339.
struct PostableAlert
{
    Labels labels, annotations;
    std::string startsAt, endsAt; // no end while the alert fires
    std::string generatorUrl;
};

/// A firing alert gets an end time four minutes after @p now. The Alertmanager resolves it then, unless it is resent.
void writePostableAlert(JsonWriter &json, const PostableAlert &alert, TimePoint now);
/// One request without a body for each URL of a prometheus-alertmanager integration.
[[nodiscard]] ServiceRequests alertmanagerPosts(const IntegrationSettings &settings);

} // namespace mdash
