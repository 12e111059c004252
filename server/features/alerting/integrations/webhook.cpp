#include "features/alerting/integrations/servicerequests.h"

#include "base/asciitext.h"
#include "features/alerting/integrations/alertmanagerformat.h"
#include "platform/crypto/digest.h"

namespace mdash {

namespace {

/// Replaces a header with the same name. Headers that frame the request cannot be overridden.
void setWebhookHeader(EgressRequest &request, const std::string &name, std::string value)
{
    constexpr std::string_view framing[] = {"host", "content-length", "transfer-encoding", "connection", "expect", "upgrade"};
    if (std::ranges::count(framing, lowered(name)) > 0)
        return;
    std::erase_if(request.headers, [&](const auto &each) { return lowered(each.first) == lowered(name); });
    request.headers.emplace_back(name, std::move(value));
}

void signWebhook(EgressRequest &request, const OutgoingNotification &message)
{
    const IntegrationSettings &settings = message.settings;
    std::string covered = request.body;
    if (settings.isSet("hmacConfig.timestampHeader")) {
        const std::string seconds = std::to_string(epochMillisOf(message.claim.claimedAt) / 1'000);
        setWebhookHeader(request, settings.text("hmacConfig.timestampHeader"), seconds);
        covered = seconds + ':' + covered;
    }
    setWebhookHeader(request, settings.text("hmacConfig.header"),
                     HmacKey(settings.secret("hmacConfig.secret")).sign(covered).toHex().toStdString());
}

std::string webhookBody(const OutgoingNotification &message)
{
    if (const std::string_view custom = message.rendered("payload.template"); !custom.empty())
        return std::string(custom);
    return hasAlertmanagerFormat(message.settings) ? alertmanagerWebhookBody(message.payload()) : message.claim.payload;
}

} // namespace

ServiceRequests webhookRequests(const OutgoingNotification &message)
{
    const IntegrationSettings &settings = message.settings;
    const ClaimedNotification &claim = message.claim;
    if (message.url() == noopUrl)
        return {};
    EgressRequest request = jsonPost(message.url(), webhookBody(message));
    request.publicHeaders = {"Content-Type", "Idempotency-Key", "X-MD-Sequence", "X-MD-Attempt", "X-MD-Repeat-Possible"};
    request.method = settings.text("httpMethod");
    for (const auto &[name, value] : settings.pairs("headers"))
        setWebhookHeader(request, name, value);
    setWebhookHeader(request, "Idempotency-Key", claim.idempotencyKey);
    setWebhookHeader(request, "X-MD-Sequence", std::to_string(claim.seq));
    setWebhookHeader(request, "X-MD-Attempt", std::to_string(claim.attempt + 1));
    setWebhookHeader(request, "X-MD-Repeat-Possible", claim.ambiguousAttempts > 0 || claim.isInOutage ? "true" : "false");

    request.basicUser = settings.text("username");
    request.basicPassword = settings.secret("password");
    if (settings.isSet("authorization_credentials"))
        setWebhookHeader(request, "Authorization",
                         settings.text("authorization_scheme") + ' ' + settings.text("authorization_credentials"));
    if (settings.isSet("hmacConfig.secret"))
        signWebhook(request, message);
    return {std::move(request)};
}

} // namespace mdash
