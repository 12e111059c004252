#include "features/alerting/integrations/httpconfig.h"

namespace mdash {

void setTlsConfig(EgressRequest &request, const IntegrationSettings &settings, const std::string &prefix)
{
    request.tlsSkipVerify = settings.isOn(prefix + "insecureSkipVerify");
    request.tlsCaCert = settings.secret(prefix + "caCertificate");
    request.tlsClientCert = settings.secret(prefix + "clientCertificate");
    request.tlsClientKey = settings.secret(prefix + "clientKey");
}

void setProxyConfig(EgressRequest &request, const IntegrationSettings &settings, const std::string &prefix)
{
    const std::string url = settings.text(prefix + "proxy_url"), exceptions = settings.text(prefix + "no_proxy");
    if (!url.empty())
        request.proxy = OutboundProxy{.forHttp = url,
                                      .forHttps = url,
                                      .exceptions = exceptions,
                                      .exceptsLoopback = !exceptions.empty(), // as in Alertmanager and Grafana
                                      .headers = settings.pairs(prefix + "proxy_connect_header")};
}

void setHttpConfig(EgressRequest &request, const IntegrationSettings &settings)
{
    using enum EgressRequest::Redirects;
    const bool hasSecretInBody = settings.type().hasSecretInBody;
    request.redirects = !settings.isOn("http_config.follow_redirects") ? None : hasSecretInBody ? SameOrigin : AnyOrigin;
    setTlsConfig(request, settings, "tlsConfig.");
    setProxyConfig(request, settings, "http_config.");
}

} // namespace mdash
