#include "features/alerting/integrations/servicerequests.h"

#include "base/utf8.h"
#include "features/alerting/integrations/servicetext.h"
#include "features/datasources/queries/datasourcehttp.h"

namespace mdash {

ServiceRequests pushoverRequests(const OutgoingNotification &message)
{
    constexpr qsizetype maxTitleLength = 250, maxLinkLength = 512;
    constexpr int emergency = 2;
    constexpr qint64 minRetry = 30, maxExpiry = 10'800;
    const IntegrationSettings &settings = message.settings;
    const int priority =
        std::clamp(fromUtf8(message.rendered(message.isFiring() ? "priority" : "okPriority")).toInt(), -emergency, emergency);
    FormText form;
    form.add("token", settings.text("apiToken")).add("user", settings.text("userKey")).add("priority", std::to_string(priority));
    form.add("title", truncateToLength(message.title(), maxTitleLength)).add("message", message.truncatedText());
    if (std::ssize(message.link()) <= maxLinkLength)
        form.add("url", message.link()).add("url_title", "Show alerts");
    if (priority == emergency) {
        form.add("retry", std::to_string(std::max(settings.number("retry"), minRetry)));
        form.add("expire", std::to_string(std::clamp(settings.number("expire"), minRetry, maxExpiry)));
    }
    if (const std::string_view device = message.rendered("device"); !device.empty())
        form.add("device", device);
    if (const std::string_view sound = message.rendered(message.isFiring() ? "sound" : "okSound"); !sound.empty() && sound != "default")
        form.add("sound", sound);
    if (settings.isOnUnlessSet("html", false))
        form.add("html", "1");
    if (!message.image.empty())
        form.add("attachment_base64", QByteArray::fromStdString(message.image).toBase64().toStdString())
            .add("attachment_type", "image/png");
    EgressRequest request = jsonPost(settings.text("apiUrl"), form.text());
    request.headers = {{"Content-Type", "application/x-www-form-urlencoded"}};
    return {std::move(request)};
}

void readPushoverResponse(const ServiceResponse &result, SendOutcome &outcome)
{
    outcome.report.retryAfter = std::chrono::seconds(5); // the minimum that Pushover requires
    if (outcome.report.result == DeliveryResult::Delivered && result.json["status"].integer(1) != 1)
        outcome.report.result = DeliveryResult::Rejected;
}

} // namespace mdash
