#pragma once

#include "features/alerting/integrations/outgoingnotification.h"

namespace mdash {

struct ServiceResponse
{
    const OutgoingNotification &message;
    std::string_view body;
    JsonValue json; // the parsed body, if it is JSON
    int status = 0;
    bool hasStarted = false; // the request was no lookup, and its body was released
    const EgressResponse &whole;

    /// By its name in lower case. Empty if there is none.
    [[nodiscard]] QString header(std::string_view name) const;
};
/// Corrects the outcome that follows from the status. A failure without a detail gets an excerpt of the response.
using ResponseReader = std::function<void(const ServiceResponse &, SendOutcome &)>;

/// Part of a response for an error message: short, on one line and without secrets.
[[nodiscard]] QString responseExcerpt(const OutgoingNotification &message, std::string_view text);
/// A request that continues the attempt, and whose response @p read interprets.
[[nodiscard]] FollowUpRequest nextRequest(const OutgoingNotification &message, EgressRequest request, ResponseReader read);
/// For every type but e-mail.
[[nodiscard]] ServiceRequests serviceRequests(const OutgoingNotification &message);
/// Interprets a response, or its absence. @p hasStarted is true if the request body was released.
[[nodiscard]] SendOutcome serviceOutcome(const OutgoingNotification &message, const Result<EgressResponse> &response, bool hasStarted);
/// Identifies the URL and credential to which a service's rate limit applies, as 64 hexadecimal digits. Empty for e-mail.
[[nodiscard]] std::string rateLimitKey(const OutgoingNotification &message);
/// The same without a notification. Also empty if the URL is a template.
[[nodiscard]] std::string rateLimitKey(const Integration &integration);

} // namespace mdash
