#pragma once

#include "features/alerting/integrations/serviceexchange.h"

namespace mdash {

/// A message of a WeCom application, which needs an access token. The process caches the tokens, because requests for them are limited.
struct WeComPost
{
    static constexpr std::size_t maxContentBytes = 2'048;

    /// The message if a token is known, otherwise the request for one.
    [[nodiscard]] EgressRequest firstRequest() const;
    /// Reads the response to firstRequest().
    void readResponse(const ServiceResponse &result, SendOutcome &outcome) const;

    std::string apiUrl, corporationId, secret, body;
};

/// Errors come with status 200, also for a group robot.
void readWeComResult(const ServiceResponse &result, SendOutcome &outcome);

} // namespace mdash
