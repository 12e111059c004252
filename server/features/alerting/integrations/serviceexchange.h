#pragma once

#include "features/alerting/integrations/outgoingnotification.h"

namespace mdash {

/// The reason why @p integration cannot send as configured, or empty if it can.
[[nodiscard]] UserText integrationConfigError(const Integration &integration, bool hasMailServer);
/// For every type that uses HTTP.
[[nodiscard]] ServiceRequests serviceRequests(const OutgoingNotification &message);
/// Interprets a response, or its absence. @p hasStarted is true if the request body was released.
[[nodiscard]] SendOutcome serviceOutcome(const OutgoingNotification &message, const Result<EgressResponse> &response, bool hasStarted);
/// Identifies the URL and credential to which a service's rate limit applies, as 64 hexadecimal digits. Empty for e-mail.
[[nodiscard]] std::string rateLimitKey(const OutgoingNotification &message);
/// The same without a notification. Also empty if the URL is a template.
[[nodiscard]] std::string rateLimitKey(const Integration &integration);

} // namespace mdash
