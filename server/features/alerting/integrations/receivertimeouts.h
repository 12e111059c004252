#pragma once

#include "features/alerting/routing/integrationsettings.h"
#include "platform/net/egress.h"

namespace mdash {

class Settings;

/// The node's timeouts for the HTTP requests of integrations.
struct ReceiverTimeouts
{
    [[nodiscard]] static ReceiverTimeouts of(const Settings &settings);
    /// The integration's own `timeout` takes precedence over `total`. A shorter timeout that @p request already has is kept.
    void applyTo(EgressRequest &request, const IntegrationSettings &settings) const;

    Millis connect = std::chrono::seconds(30), total = std::chrono::minutes(2);
};

} // namespace mdash
