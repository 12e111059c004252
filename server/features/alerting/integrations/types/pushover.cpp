#include "features/alerting/integrations/typesupport.h"
#include "features/alerting/templates/templatefunctions.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

std::vector<IntegrationOption> pushoverOptions()
{
    using enum IntegrationOption::Kind;
    return {
        requiredOption(secretOption({"apiToken", Text, userText("integrationOptions.apiToken", u"API token"_s)})),
        requiredOption(secretOption({"userKey", Text, userText("integrationOptions.userKey", u"User key"_s)})),
        {"device", Template, userText("integrationOptions.devices", u"Devices"_s), "",
         userText("integrationOptions.commaSeparated", u"Separated by commas."_s)},
        {"priority", Template, userText("integrationOptions.firingPriority", u"Priority while firing"_s), "0",
         userText("integrationOptions.pushoverPriorityHelp", u"From -2 to 2. Priority 2 repeats until it is acknowledged."_s),
         "-2 -1 0 1 2"},
        {"okPriority", Template, userText("integrationOptions.resolvedPriority", u"Priority when resolved"_s), "0", {}, "-2 -1 0 1 2"},
        {"retry", Number, userText("integrationOptions.retry", u"Retry interval (seconds)"_s), "60",
         userText("integrationOptions.retryHelp", u"For priority 2. At least 30."_s)},
        {"expire", Number, userText("integrationOptions.expire", u"Expire after (seconds)"_s), "3600",
         userText("integrationOptions.expireHelp", u"For priority 2. At most 10800."_s)},
        {"sound", Template, userText("integrationOptions.firingSound", u"Sound while firing"_s)},
        {"okSound", Template, userText("integrationOptions.resolvedSound", u"Sound when resolved"_s)},
        titleOption(),
        messageOption(),
        {"html", Choice, userText("integrationOptions.messageAsHtml", u"Show the message as HTML"_s), "true", {}, "true false"},
        {"uploadImage", Switch, userText("integrationOptions.attachImage", u"Attach the image"_s), "true"},
        {"apiUrl", Url, userText("integrationOptions.apiUrl", u"API URL"_s), "https://api.pushover.net/1/messages.json"},
    };
}

Result<void> adaptPushoverImport(ReceiverImport::Texts &settings)
{
    settings.insert(u"html"_s, settings.value(u"html"_s, u"false"_s));
    settings.insert(u"okPriority"_s, settings.value(u"priority"_s, u"0"_s));
    settings.insert(u"priority"_s, settings.value(u"priority"_s, u"2"_s));
    return {};
}

ServiceRequests pushoverRequests(const OutgoingNotification &message)
{
    constexpr qsizetype maxTitleLength = 250, maxLinkLength = 512;
    constexpr int emergency = 2;
    constexpr qint64 minRetry = 30, maxExpiry = 10'800;
    const IntegrationSettings &settings = message.settings;
    const int priority =
        std::clamp(fromUtf8(message.rendered(message.isFiring() ? "priority" : "okPriority")).toInt(), -emergency, emergency);
    SettingPairs form;
    form.emplace_back("token", settings.text("apiToken"));
    form.emplace_back("user", settings.text("userKey"));
    form.emplace_back("priority", std::to_string(priority));
    form.emplace_back("title", truncateToLength(message.title(), maxTitleLength));
    form.emplace_back("message", message.truncatedText());
    if (std::ssize(message.link()) <= maxLinkLength) {
        form.emplace_back("url", message.link());
        form.emplace_back("url_title", "Show alerts");
    }
    if (priority == emergency) {
        form.emplace_back("retry", std::to_string(std::max(settings.number("retry"), minRetry)));
        form.emplace_back("expire", std::to_string(std::clamp(settings.number("expire"), minRetry, maxExpiry)));
    }
    if (const std::string_view device = message.rendered("device"); !device.empty())
        form.emplace_back("device", device);
    if (const std::string_view sound = message.rendered(message.isFiring() ? "sound" : "okSound"); !sound.empty() && sound != "default")
        form.emplace_back("sound", sound);
    if (settings.isOn("html"))
        form.emplace_back("html", "1");
    if (constexpr std::size_t maxImageBytes = 5u << 20; !message.image.empty() && message.image.size() <= maxImageBytes) {
        form.emplace_back("attachment_base64", QByteArray::fromStdString(message.image).toBase64().toStdString());
        form.emplace_back("attachment_type", "image/png");
    }
    return {formPost(settings.text("apiUrl"), form)};
}

void readPushoverResponse(const ServiceResponse &result, SendOutcome &outcome)
{
    outcome.report.retryAfter = std::chrono::seconds(5); // the minimum that Pushover requires
    if (result.status == 429) // the month's quota is used up, and Pushover blocks an address that keeps trying
        outcome.pause = std::chrono::minutes(10);
    if (outcome.report.result == DeliveryResult::Delivered && result.json["status"].integer(1) != 1)
        outcome.report.result = DeliveryResult::Rejected;
}

} // namespace

IntegrationType pushoverIntegration()
{
    return {
        .type = "pushover",
        .name = "Pushover",
        .description = userText("integrationTypes.pushover", u"Sends notifications through Pushover"_s),
        .options = pushoverOptions(),
        .hasSecretInBody = true,
        .titleOption = "title",
        .messageOption = "message",
        .maxLength = 1'024,
        .escape = [](const IntegrationSettings &settings) { return settings.isOn("html") ? tmpl::escapedHtml : nullptr; },
        .uploadsImage = [](const IntegrationSettings &settings) { return settings.isOn("uploadImage"); },
        .requests = pushoverRequests,
        .readResponse = readPushoverResponse,
        .import = {{"pushover"},
                   {{"token", "apiToken"},
                    {"user_key", "userKey"},
                    {"title"},
                    {"message"},
                    {"device"},
                    {"sound"},
                    {"priority"},
                    {"retry"},
                    {"expire"},
                    {"html"}},
                   true,
                   adaptPushoverImport},
        .terraformNames = {{"apiUrl", ""}, {"html", ""}},
    };
}

} // namespace mdash
