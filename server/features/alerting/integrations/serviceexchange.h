#pragma once

#include "features/alerting/integrations/outgoingnotification.h"

namespace mdash {

/// The reason why @p integration cannot send as configured, or empty if it can.
[[nodiscard]] UserText integrationConfigError(const Integration &integration, bool hasMailServer);
/// For every type that uses HTTP.
[[nodiscard]] ServiceRequests serviceRequests(const OutgoingNotification &message);
/// Interprets a response, or its absence. @p hasStarted is true if the request body was released.
[[nodiscard]] SendOutcome serviceOutcome(const OutgoingNotification &message, const Result<EgressResponse> &response, bool hasStarted);

} // namespace mdash
