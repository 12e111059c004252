#include "features/alerting/integrations/typesupport.h"
#include "features/alerting/integrations/wecomapi.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

std::vector<IntegrationOption> weComOptions()
{
    using enum IntegrationOption::Kind;
    return {
        secretOption(
            {"url", Url, userText("integrationOptions.webhookUrl", u"Webhook URL"_s), "",
             userText("integrationOptions.weComUrlHelp", u"For a group robot. An application needs the next three settings instead."_s)}),
        {"corp_id", Text, userText("integrationOptions.corporationId", u"Company ID"_s)},
        {"agent_id", Text, userText("integrationOptions.agentId", u"Agent ID"_s)},
        secretOption({"secret", Text, userText("integrationOptions.apiSecret", u"API secret"_s)}),
        {"touser", Text, userText("integrationOptions.recipient", u"Recipient"_s), "@all"},
        {"msgtype", Choice, userText("integrationOptions.messageType", u"Message type"_s), "markdown", {}, "markdown text"},
        titleOption(),
        messageOption(),
        {"endpointUrl", Url, userText("integrationOptions.apiUrl", u"API URL"_s), "https://qyapi.weixin.qq.com"},
    };
}

constexpr std::size_t bytesOfWeComTitle = 300;

UserText weComProblem(const IntegrationSettings &settings)
{
    if (settings.isPresent("url"))
        return {};
    return settings.isPresent("secret") || settings.isSet("corp_id") ? firstMissing(settings, {"corp_id", "agent_id", "secret"})
                                                                     : firstMissing(settings, {"url"});
}

std::string truncatedForWeCom(const IntegrationSettings &settings, std::string_view message)
{
    constexpr std::size_t ofRobotMarkdown = 4'096, ofSeparators = 8;
    const std::size_t limit = settings.isSet("url") && settings.text("msgtype") != "text" ? ofRobotMarkdown : WeComPost::maxContentBytes;
    return truncateToBytes(message, limit - bytesOfWeComTitle - ofSeparators);
}

WeComPost weComPost(const OutgoingNotification &message)
{
    const IntegrationSettings &settings = message.settings;
    const bool isText = settings.text("msgtype") == "text";
    const char *kind = isText ? "text" : "markdown";
    const std::string title = isText ? std::string(message.title()) : escapedForChat(message.title());
    const std::string content = truncateToBytes(title, bytesOfWeComTitle) + '\n' + truncatedForWeCom(settings, message.text());
    WeComPost post{urlWithPath(settings.text("endpointUrl"), "cgi-bin"), settings.text("corp_id"), settings.text("secret")};
    JsonWriter json(post.body);
    json.beginObject()
        .member("msgtype", kind)
        .key(kind)
        .beginObject()
        .member("content", isText ? content : "# " + content + '\n')
        .endObject();
    if (!settings.isSet("url"))
        json.member("agentid", settings.text("agent_id")).member("touser", settings.text("touser"));
    json.endObject();
    return post;
}

ServiceRequests weComRequests(const OutgoingNotification &message)
{
    const WeComPost post = weComPost(message);
    return {message.settings.isSet("url") ? jsonPost(message.settings.text("url"), post.body) : post.firstRequest()};
}

void readWeComResponse(const ServiceResponse &result, SendOutcome &outcome)
{
    if (result.message.settings.isSet("url"))
        readWeComResult(result, outcome);
    else
        weComPost(result.message).readResponse(result, outcome);
}

} // namespace

IntegrationType weComIntegration()
{
    return {
        .type = "wecom",
        .name = "WeCom",
        .description = sendsTo("WeCom"),
        .options = weComOptions(),
        .problem = weComProblem,
        .titleOption = "title",
        .messageOption = "message",
        .isTooLong = [](const IntegrationSettings &settings, std::string_view text) { return truncatedForWeCom(settings, text) != text; },
        .escape = always<escapedForChat>,
        .requests = weComRequests,
        .readResponse = readWeComResponse,
        .terraformNames = {{"msgtype", "msg_type"}, {"touser", "to_user"}, {"endpointUrl", ""}},
    };
}

} // namespace mdash
