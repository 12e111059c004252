#include "features/alerting/integrations/typesupport.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

std::vector<IntegrationOption> webexOptions()
{
    using enum IntegrationOption::Kind;
    return {
        requiredOption(secretOption({"bot_token", Text, userText("integrationOptions.botToken", u"Bot token"_s)})),
        requiredOption({"room_id", Template, userText("integrationOptions.roomId", u"Room ID"_s)}),
        messageOption(),
        {"api_url", UrlTemplate, userText("integrationOptions.apiUrl", u"API URL"_s), "https://webexapis.com/v1/messages"},
    };
}

ServiceRequests webexRequests(const OutgoingNotification &message)
{
    EgressRequest request = jsonPost(message.url(), {});
    request.headers.emplace_back("Authorization", "Bearer " + message.settings.text("bot_token"));
    JsonWriter json(request.body);
    json.beginObject().member("roomId", message.rendered("room_id")).member("markdown", message.truncatedText());
    if (const std::string image = message.imageUrl(); !image.empty() && message.claim.attempt == 0)
        json.key("files").beginArray().value(image).endArray();
    json.endObject();
    return {std::move(request)};
}

/// Webex rejects the whole message if it cannot fetch the image, so the next attempt has none. With 423, a resource is locked for a while.
void readWebexResponse(const ServiceResponse &result, SendOutcome &outcome)
{
    rejectErrorInSuccess(result, outcome);
    if (result.status == 423 || (result.status == 400 && result.message.claim.attempt == 0 && !result.message.imageUrl().empty()))
        outcome.report.result = DeliveryResult::NotDelivered;
}

} // namespace

IntegrationType webexIntegration()
{
    return {
        .type = "webex",
        .name = "Cisco Webex Teams",
        .description = sendsTo("Cisco Webex Teams"),
        .options = webexOptions(),
        .acceptsImportedNames = true,
        .toleratedSettings = {"http_config.authorization.type"},
        .messageOption = "message",
        .maxBytes = 7'439,
        .escape = always<escapedForChat>,
        .requests = webexRequests,
        .readResponse = readWebexResponse,
        .import = {{"webex"},
                   {{"api_url"},
                    {"room_id"},
                    {"message"},
                    {"http_config.authorization.credentials", "bot_token"},
                    {"http_config.bearer_token", "bot_token"}}},
        .terraformNames = {{"bot_token", "token"}},
    };
}

} // namespace mdash
