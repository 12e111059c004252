#include "base/asciitext.h"
#include "features/alerting/integrations/alertmanagerformat.h"
#include "features/alerting/integrations/typesupport.h"
#include "features/alerting/integrations/urltemplate.h"
#include "platform/crypto/digest.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

std::vector<IntegrationOption> webhookOptions()
{
    using enum IntegrationOption::Kind;
    return {
        requiredOption({"url", UrlTemplate, u"URL"_s, "", {}, noopUrl}),
        {"httpMethod", Choice, userText("integrationOptions.httpMethod", u"HTTP method"_s), "POST", {}, "POST PUT"},
        {"username", Text, userText("integrationOptions.user", u"User"_s)},
        secretOption({"password", Text, userText("integrationOptions.password", u"Password"_s)}),
        {"authorization_scheme", Text, userText("integrationOptions.authorizationScheme", u"Authorization scheme"_s), "Bearer"},
        secretOption(
            {"authorization_credentials", Text, userText("integrationOptions.authorizationCredentials", u"Authorization credentials"_s)}),
        {"headers", Pairs, userText("integrationOptions.extraHeaders", u"Extra headers"_s), "",
         userText("integrationOptions.headersHelp", u"One name: value per line."_s)},
        {"maxAlerts", Number, userText("integrationOptions.maxAlerts", u"Max alerts"_s), "0",
         userText("integrationOptions.maxAlertsHelp", u"0 means no limit."_s)},
        titleOption(),
        messageOption(),
        {"payloadFormat", Choice, userText("integrationOptions.payloadFormat", u"Payload format"_s), "grafana", {}, "grafana alertmanager"},
        matchReOption(),
        {"payload.template", LongTemplate, userText("integrationOptions.customPayload", u"Custom payload"_s), "",
         userText("integrationOptions.customPayloadHelp", u"Replaces the whole body."_s)},
        {"payload.vars", Pairs, userText("integrationOptions.payloadVariables", u"Payload variables"_s), "",
         userText("integrationOptions.payloadVariablesHelp", u"One name: value per line. Use them in the template as .Vars.name."_s)},
        secretOption({"hmacConfig.secret", Text, userText("integrationOptions.signingSecret", u"Signing secret"_s), "",
                      userText("integrationOptions.signingSecretHelp", u"Signs the body with HMAC-SHA256."_s)}),
        {"hmacConfig.header", Text, userText("integrationOptions.signatureHeader", u"Signature header"_s), "X-Grafana-Alerting-Signature"},
        {"hmacConfig.timestampHeader", Text, userText("integrationOptions.timestampHeader", u"Timestamp header"_s), "",
         userText("integrationOptions.timestampHeaderHelp",
                  u"If set, a timestamp is sent in this header and included in the signature."_s)},
        {"http_config.oauth2.token_url", Url, userText("integrationOptions.oauthTokenUrl", u"OAuth2 token URL"_s)},
        {"http_config.oauth2.client_id", Text, userText("integrationOptions.oauthClientId", u"OAuth2 client ID"_s)},
        secretOption(
            {"http_config.oauth2.client_secret", Text, userText("integrationOptions.oauthClientSecret", u"OAuth2 client secret"_s)}),
        {"http_config.oauth2.scopes", Lines, userText("integrationOptions.oauthScopes", u"OAuth2 scopes"_s), "",
         userText("integrationOptions.scopesHelp", u"Separated by spaces or line breaks."_s)},
        {"http_config.oauth2.endpoint_params", Pairs, userText("integrationOptions.oauthParameters", u"OAuth2 parameters"_s), "",
         userText("integrationOptions.headersHelp", u"One name: value per line."_s)},
        {"http_config.oauth2.tls_config.insecureSkipVerify", Switch,
         userText("integrationOptions.oauthSkipTlsVerify", u"OAuth2: skip TLS verification"_s)},
        secretOption({"http_config.oauth2.tls_config.caCertificate", Lines,
                      userText("integrationOptions.oauthCaCertificate", u"OAuth2 CA certificate"_s)}),
        secretOption({"http_config.oauth2.tls_config.clientCertificate", Lines,
                      userText("integrationOptions.oauthClientCertificate", u"OAuth2 client certificate"_s)}),
        secretOption(
            {"http_config.oauth2.tls_config.clientKey", Lines, userText("integrationOptions.oauthClientKey", u"OAuth2 client key"_s)}),
        {"http_config.oauth2.proxy_config.proxy_url", Url, userText("integrationOptions.oauthProxyUrl", u"OAuth2 proxy URL"_s), "",
         userText("integrationOptions.proxyUrlHelp", u"Only administrators may set a proxy."_s)},
        {"http_config.oauth2.proxy_config.no_proxy", Text, userText("integrationOptions.oauthNoProxy", u"OAuth2: no proxy for"_s), "",
         userText("integrationOptions.commaSeparated", u"Separated by commas."_s)},
        {"http_config.oauth2.proxy_config.proxy_connect_header", Pairs,
         userText("integrationOptions.oauthProxyHeaders", u"OAuth2 proxy headers"_s), "",
         userText("integrationOptions.headersHelp", u"One name: value per line."_s)},
        {"http_config.oauth2.proxy_config.proxy_from_environment", Switch,
         userText("integrationOptions.oauthProxyFromEnvironment", u"OAuth2: use the node's proxy"_s)},
    };
}

/// Examples have such a placeholder as their URL, and Grafana stores it.
bool isBareHostName(std::string_view url)
{
    return url.find('.') != url.npos && std::ranges::all_of(url, [](char c) { return isWord(c) || c == '.' || c == '-'; });
}

Result<void> checkWebhookSettings(const IntegrationSettings &settings, bool isChanged)
{
    const std::string url = settings.text("url");
    if (isChanged && url != noopUrl && !isBareHostName(url) && !hasTemplatedHost(url) && !isHttpUrl(url.substr(0, url.find("{{"))))
        return invalidSetting("url", userText("expected.webhookUrl", u"a URL such as https://example.org/hook"_s), url);
    return {};
}

Result<void> adaptWebhookImport(ReceiverImport::Texts &settings)
{
    settings.insert(u"payloadFormat"_s, u"alertmanager"_s);
    return {};
}

void signWebhook(EgressRequest &request, const OutgoingNotification &message)
{
    const IntegrationSettings &settings = message.settings;
    std::string covered = request.body;
    if (settings.isSet("hmacConfig.timestampHeader")) {
        const std::string seconds = std::to_string(epochMillisOf(message.claim.claimedAt) / 1'000);
        setRequestHeader(request, settings.text("hmacConfig.timestampHeader"), seconds);
        covered = seconds + ':' + covered;
    }
    setRequestHeader(request, settings.text("hmacConfig.header"),
                     HmacKey(settings.secret("hmacConfig.secret")).sign(covered).toHex().toStdString());
}

std::string webhookBody(const OutgoingNotification &message)
{
    if (const std::string_view custom = message.rendered("payload.template"); !custom.empty())
        return std::string(custom);
    return hasAlertmanagerFormat(message.settings) ? alertmanagerWebhookBody(message.payload()) : message.claim.payload;
}

ServiceRequests webhookRequests(const OutgoingNotification &message)
{
    const IntegrationSettings &settings = message.settings;
    if (message.url() == noopUrl)
        return {};
    EgressRequest request = jsonPost(message.url(), webhookBody(message));
    request.method = settings.text("httpMethod");
    for (const auto &[name, value] : settings.pairs("headers"))
        setRequestHeader(request, name, value);
    setDeliveryHeaders(request, message.claim);
    setAuthorization(request, settings);
    if (settings.isSet("hmacConfig.secret"))
        signWebhook(request, message);
    return {std::move(request)};
}

} // namespace

IntegrationType webhookIntegration()
{
    return {
        .type = "webhook",
        .name = "Webhook",
        .description = userText("integrationTypes.webhook", u"Sends notifications to a URL as JSON"_s),
        .options = webhookOptions(),
        .check = checkWebhookSettings,
        .titleOption = "title",
        .messageOption = "message",
        .allowsEmptyTexts = true,
        .mayRepeat = false,
        .hasAlertmanagerFormat = [](const IntegrationSettings &settings) { return settings.text("payloadFormat") == "alertmanager"; },
        .requests = webhookRequests,
        .import = {{"webhook"},
                   {{"url"},
                    {"max_alerts", "maxAlerts"},
                    {"http_config.basic_auth.username", "username"},
                    {"http_config.basic_auth.password", "password"},
                    {"http_config.bearer_token", "authorization_credentials"},
                    {"http_config.authorization.type", "authorization_scheme"},
                    {"http_config.authorization.credentials", "authorization_credentials"},
                    {"http_config.oauth2.client_id"},
                    {"http_config.oauth2.client_secret"},
                    {"http_config.oauth2.token_url"},
                    {"http_config.oauth2.scopes"},
                    {"http_config.oauth2.endpoint_params"},
                    {"http_config.oauth2.tls_config.insecure_skip_verify", "http_config.oauth2.tls_config.insecureSkipVerify"},
                    {"http_config.oauth2.tls_config.ca", "http_config.oauth2.tls_config.caCertificate"},
                    {"http_config.oauth2.tls_config.cert", "http_config.oauth2.tls_config.clientCertificate"},
                    {"http_config.oauth2.tls_config.key", "http_config.oauth2.tls_config.clientKey"},
                    {"http_config.oauth2.proxy_url", "http_config.oauth2.proxy_config.proxy_url"},
                    {"http_config.oauth2.no_proxy", "http_config.oauth2.proxy_config.no_proxy"},
                    {"http_config.oauth2.proxy_connect_header", "http_config.oauth2.proxy_config.proxy_connect_header"},
                    {"http_config.oauth2.proxy_from_environment", "http_config.oauth2.proxy_config.proxy_from_environment"}},
                   true,
                   adaptWebhookImport},
        .terraformNames = {{"username", "basic_auth_user"},
                           {"password", "basic_auth_password"},
                           {"payloadFormat", ""},
                           {"http_config", "http_config"}},
    };
}

} // namespace mdash
