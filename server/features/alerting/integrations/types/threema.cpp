#include "features/alerting/integrations/typesupport.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

std::vector<IntegrationOption> threemaOptions()
{
    using enum IntegrationOption::Kind;
    return {
        requiredOption({"gateway_id", Text, userText("integrationOptions.gatewayId", u"Gateway ID"_s)}),
        requiredOption({"recipient_id", Text, userText("integrationOptions.recipient", u"Recipient"_s)}),
        requiredOption(secretOption({"api_secret", Text, userText("integrationOptions.apiSecret", u"API secret"_s)})),
        titleOption(),
        descriptionOption(),
        {"apiUrl", Url, userText("integrationOptions.apiUrl", u"API URL"_s), "https://msgapi.threema.ch/send_simple"},
    };
}

UserText threemaProblem(const IntegrationSettings &settings)
{
    constexpr std::size_t idLength = 8;
    if (const std::string id = settings.text("gateway_id"); id.size() != idLength || !id.starts_with('*'))
        return invalidSetting("gateway_id", userText("expected.threemaGateway", u"8 characters that start with *"_s), id).value().detail;
    if (const std::string id = settings.text("recipient_id"); id.size() != idLength)
        return invalidSetting("recipient_id", userText("expected.threemaId", u"8 characters"_s), id).value().detail;
    return {};
}

ServiceRequests threemaRequests(const OutgoingNotification &message)
{
    constexpr std::size_t bytesOfTitle = 300, bytesOfText = 3'500;
    const IntegrationSettings &settings = message.settings;
    std::string text = (message.isFiring() ? "⚠️ " : "✅ ") + truncateToBytes(message.title(), bytesOfTitle);
    text += "\n\n*Message:*\n" + message.truncatedText() + "\n*URL:* " + message.link() + '\n';
    if (const std::string image = message.imageUrl(); !image.empty())
        text += "*Image:* " + image + '\n';
    return {formPost(settings.text("apiUrl"), {{"from", settings.text("gateway_id")},
                                               {"to", settings.text("recipient_id")},
                                               {"secret", settings.text("api_secret")},
                                               {"text", truncateToBytes(text, bytesOfText)}})};
}

} // namespace

IntegrationType threemaIntegration()
{
    return {
        .type = "threema",
        .name = "Threema Gateway",
        .description = sendsTo("Threema Gateway"),
        .options = threemaOptions(),
        .hasSecretInBody = true,
        .problem = threemaProblem,
        .titleOption = "title",
        .messageOption = "description",
        .maxBytes = 2'800,
        .requests = threemaRequests,
        .readResponse = rejectErrorInSuccess,
        .terraformNames = {{"apiUrl", ""}},
    };
}

} // namespace mdash
