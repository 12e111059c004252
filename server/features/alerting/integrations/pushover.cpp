#include "features/alerting/integrations/servicerequests.h"

#include "base/utf8.h"
#include "features/alerting/integrations/servicetext.h"
#include "features/queries/datasourcehttp.h"

namespace mdash {

ServiceRequests pushoverRequests(const OutgoingMessage &message)
{
    constexpr qsizetype mostOfTitle = 250, mostOfMessage = 1'024, mostOfLink = 512;
    constexpr int emergency = 2;
    constexpr qint64 shortestRetry = 30, longestExpiry = 10'800;
    const IntegrationSettings &settings = message.settings;
    const int priority =
        std::clamp(fromUtf8(message.rendered(message.isFiring() ? "priority" : "okPriority")).toInt(), -emergency, emergency);
    FormText form;
    form.add("token", settings.text("apiToken")).add("user", settings.text("userKey")).add("priority", std::to_string(priority));
    form.add("title", cutToLength(message.title(), mostOfTitle)).add("message", cutToLength(message.text(), mostOfMessage));
    if (std::ssize(message.link()) <= mostOfLink)
        form.add("url", message.link()).add("url_title", "Show alerts");
    if (priority == emergency) {
        form.add("retry", std::to_string(std::max(settings.number("retry"), shortestRetry)));
        form.add("expire", std::to_string(std::clamp(settings.number("expire"), shortestRetry, longestExpiry)));
    }
    if (const std::string_view device = message.rendered("device"); !device.empty())
        form.add("device", device);
    if (const std::string_view sound = message.rendered(message.isFiring() ? "sound" : "okSound"); !sound.empty() && sound != "default")
        form.add("sound", sound);
    if (settings.isOnUnlessSet("html", false))
        form.add("html", "1");
    if (!message.picture.empty())
        form.add("attachment_base64", QByteArray::fromStdString(message.picture).toBase64().toStdString())
            .add("attachment_type", "image/png");
    EgressRequest request = jsonPost(settings.text("apiUrl"), form.text());
    request.headers = {{"Content-Type", "application/x-www-form-urlencoded"}};
    return {std::move(request)};
}

void readPushoverAnswer(const ServiceAnswer &answer, SendOutcome &outcome)
{
    outcome.report.retryAfter = std::chrono::seconds(5); // the least that it asks for
    if (outcome.report.result == DeliveryResult::Delivered && answer.json["status"].integer(1) != 1)
        outcome.report.result = DeliveryResult::Rejected;
}

} // namespace mdash
