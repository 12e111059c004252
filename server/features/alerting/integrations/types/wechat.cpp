#include "api/codec/jsonmembers.h"
#include "features/alerting/integrations/typesupport.h"
#include "features/alerting/integrations/wecomapi.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

std::vector<IntegrationOption> weChatOptions()
{
    using enum IntegrationOption::Kind;
    return {
        requiredOption({"corp_id", Template, userText("integrationOptions.corporationId", u"Company ID"_s)}),
        requiredOption({"agent_id", Template, userText("integrationOptions.agentId", u"Agent ID"_s)}),
        requiredOption(secretOption({"api_secret", Text, userText("integrationOptions.apiSecret", u"API secret"_s)})),
        {"to_user", Template, userText("integrationOptions.recipient", u"Recipient"_s)},
        {"to_party", Template, userText("integrationOptions.departments", u"Departments"_s)},
        {"to_tag", Template, userText("integrationOptions.tags", u"Tags"_s)},
        {"message_type", Choice, userText("integrationOptions.messageType", u"Message type"_s), "text", {}, "text markdown"},
        messageOption(),
        {"api_url", Url, userText("integrationOptions.apiUrl", u"API URL"_s), "https://qyapi.weixin.qq.com/cgi-bin/"},
    };
}

WeComPost weChatPost(const OutgoingNotification &message)
{
    const IntegrationSettings &settings = message.settings;
    const char *kind = settings.text("message_type") == "markdown" ? "markdown" : "text";
    WeComPost post{settings.text("api_url"), std::string(message.rendered("corp_id")), settings.text("api_secret")};
    JsonWriter json(post.body);
    json.beginObject().member("msgtype", kind).key(kind).beginObject().member("content", message.truncatedText()).endObject();
    for (const std::string recipients : {"user", "party", "tag"})
        writeText(json, "to" + recipients, std::string(message.rendered("to_" + recipients)));
    json.member("agentid", message.rendered("agent_id")).member("safe", "0").endObject();
    return post;
}

} // namespace

IntegrationType weChatIntegration()
{
    return {
        .type = "wechat",
        .name = "WeChat",
        .description = sendsTo("WeChat"),
        .options = weChatOptions(),
        .acceptsImportedNames = true,
        .messageOption = "message",
        .maxBytes = WeComPost::maxContentBytes,
        .escape = always<escapedForChat>,
        .requests = [](const OutgoingNotification &message) { return ServiceRequests{weChatPost(message).firstRequest()}; },
        .readResponse = [](const ServiceResponse &result,
                           SendOutcome &outcome) { weChatPost(result.message).readResponse(result, outcome); },
        .import = {{"wechat"},
                   {{"api_url"},
                    {"api_secret"},
                    {"api_corp_id", "corp_id"},
                    {"corp_id"},
                    {"agent_id"},
                    {"to_user"},
                    {"to_party"},
                    {"to_tag"},
                    {"message"}},
                   false},
        .terraformNames = {{"wechat", ""}},
    };
}

} // namespace mdash
