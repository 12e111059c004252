#pragma once

#include "features/alerting/routing/integrationsettings.h"
#include "platform/net/egress.h"

namespace mdash {

/// Sends the requests of integrations, with an OAuth2 access token if their settings require one (client credentials, RFC 6749 4.4). Tokens
/// are cached in memory until shortly before they expire. Thread-safe; copies share their tokens.
class ServiceClient
{
public:
    using Done = std::function<void(const Result<EgressResponse> &)>;

    /// @p egress must outlive every request.
    explicit ServiceClient(Egress &egress);

    /// Calls @p done once, on any thread. If the token request fails, the error is BadGateway and @p request is not sent.
    void send(EgressRequest request, const IntegrationSettings &settings, Done done) const;

private:
    class Tokens;
    struct Exchange;

    Egress &m_egress;
    std::shared_ptr<Tokens> m_tokens;
};

} // namespace mdash
