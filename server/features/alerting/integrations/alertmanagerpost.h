#pragma once

#include "features/alerting/integrations/outgoingmessage.h"

namespace mdash {

/// An alert as an Alertmanager is given it. Times are RFC 3339.
struct HandedAlert
{
    Labels labels, annotations;
    std::string startsAt, endsAt; // it has no end while it fires
    std::string generatorUrl;
};

/// One that fires gets an end four minutes after @p now: the Alertmanager resolves it then, unless it has heard of it again.
void writeHandedAlert(JsonWriter &json, const HandedAlert &alert, qint64 now);
/// Without a body: one for each address of an integration of the type prometheus-alertmanager.
[[nodiscard]] ServiceRequests alertmanagerPosts(const IntegrationSettings &settings);

} // namespace mdash
