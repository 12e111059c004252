#pragma once

#include "features/alerting/routing/integrationsettings.h"
#include "platform/net/egress.h"

namespace mdash {

// Settings of an integration that say how a request travels. The names of those that are read begin with @p prefix.

void setTlsConfig(EgressRequest &request, const IntegrationSettings &settings, const std::string &prefix);
/// Leaves the request as it is unless the settings have a `proxy_url`.
void setProxyConfig(EgressRequest &request, const IntegrationSettings &settings, const std::string &prefix);
/// The integration's proxy, and which redirects it follows.
void setHttpConfig(EgressRequest &request, const IntegrationSettings &settings);

} // namespace mdash
