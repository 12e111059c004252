#include "features/alerting/integrations/typesupport.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

std::vector<IntegrationOption> onCallOptions()
{
    using enum IntegrationOption::Kind;
    return {
        requiredOption({"url", UrlTemplate, u"URL"_s}),
        {"httpMethod", Choice, userText("integrationOptions.httpMethod", u"HTTP method"_s), "POST", {}, "POST PUT"},
        {"username", Text, userText("integrationOptions.user", u"User"_s)},
        secretOption({"password", Text, userText("integrationOptions.password", u"Password"_s)}),
        {"authorization_scheme", Text, userText("integrationOptions.authorizationScheme", u"Authorization scheme"_s), "Bearer"},
        secretOption(
            {"authorization_credentials", Text, userText("integrationOptions.authorizationCredentials", u"Authorization credentials"_s)}),
        {"maxAlerts", Number, userText("integrationOptions.maxAlerts", u"Max alerts"_s), "0",
         userText("integrationOptions.maxAlertsHelp", u"0 means no limit."_s)},
        titleOption(),
        messageOption(),
    };
}

ServiceRequests onCallRequests(const OutgoingNotification &message)
{
    EgressRequest request = jsonPost(message.url(), message.claim.payload);
    request.method = message.settings.text("httpMethod");
    setDeliveryHeaders(request, message.claim);
    setAuthorization(request, message.settings);
    return {std::move(request)};
}

} // namespace

IntegrationType onCallIntegration()
{
    return {
        .type = "oncall",
        .name = "Grafana OnCall",
        .description = sendsTo("Grafana OnCall"),
        .options = onCallOptions(),
        .hasSecretInPath = true,
        .titleOption = "title",
        .messageOption = "message",
        .mayRepeat = false,
        .sendsAlertmanagerGroupKey = true,
        .opensIncidentsByGroupKey = true,
        .requests = onCallRequests,
        .readResponse = rejectErrorInSuccess,
        .terraformNames = {{"username", "basic_auth_user"}, {"password", "basic_auth_password"}},
    };
}

} // namespace mdash
