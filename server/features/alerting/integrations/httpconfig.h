#pragma once

#include "features/alerting/routing/integrationsettings.h"
#include "platform/net/egress.h"

namespace mdash {

// Transport settings of an integration. Reads the settings whose names start with @p prefix.

void setTlsConfig(EgressRequest &request, const IntegrationSettings &settings, const std::string &prefix);
/// Leaves the request unchanged unless the settings have a `proxy_url`.
void setProxyConfig(EgressRequest &request, const IntegrationSettings &settings, const std::string &prefix);
/// Applies the integration's TLS, proxy and redirect settings.
void setHttpConfig(EgressRequest &request, const IntegrationSettings &settings);

} // namespace mdash
