#pragma once

#include "features/alerting/integrations/outgoingnotification.h"
#include "features/alerting/integrations/receivertimeouts.h"

namespace mdash {

class AccessTokenCache;

/// Sends the requests of integrations, with an OAuth2 access token if their settings require one (client credentials, RFC 6749 4.4). Tokens
/// are cached in memory until shortly before they expire. Thread-safe; copies share their tokens.
class ServiceClient
{
public:
    /// @p egress must outlive every request.
    explicit ServiceClient(Egress &egress, const ReceiverTimeouts &timeouts = {});

    /// Makes one attempt with @p requests, which must not be empty, and with any follow-up requests. @p hasStarted returns whether the body
    /// of the first request that is no lookup was released. Calls @p done once, on any thread.
    void deliver(std::shared_ptr<const OutgoingNotification> message, ServiceRequests requests, std::function<bool()> hasStarted,
                 std::function<void(SendOutcome)> done) const;

private:
    using Done = std::function<void(const Result<EgressResponse> &)>;
    struct Attempt;
    struct Exchange;

    /// Calls @p done once, on any thread. If the token request fails, the error is BadGateway and @p request is not sent.
    void send(EgressRequest request, const IntegrationSettings &settings, Done done) const;

    Egress &m_egress;
    ReceiverTimeouts m_timeouts;
    std::shared_ptr<AccessTokenCache> m_tokens; // by a hash of the whole token request
};

} // namespace mdash
